---
- name: Read the tarball's version
  ansible.builtin.command: # noqa: command-instead-of-module
    argv: [tar, -xzOf, "{{ weft_tarball_file }}", --wildcards, --no-wildcards-match-slash, "*/version"]
  delegate_to: localhost
  become: false
  vars:
    ansible_become: false # an inventory's value would win over the keyword
  register: weft_offered
  changed_when: false
  check_mode: false

- name: Read the installed version
  ansible.builtin.command: cat /usr/lib/weft/version
  register: weft_installed
  changed_when: false
  failed_when: false
  check_mode: false

- name: Say that the tarball would be installed
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }} would get Weft {{ weft_offered.stdout }}."
  changed_when: true
  when: ansible_check_mode and weft_installed.stdout != weft_offered.stdout

- name: Install the tarball
  when: not ansible_check_mode and weft_installed.stdout != weft_offered.stdout
  block:
    - name: Make a folder for it
      ansible.builtin.tempfile:
        path: /var/lib # /tmp may forbid programs
        state: directory
      register: weft_unpacked

    - name: Unpack it
      ansible.builtin.unarchive:
        src: "{{ weft_tarball_file }}"
        dest: "{{ weft_unpacked.path }}"
        extra_opts: [--strip-components=1]

    - name: Run its installer
      ansible.builtin.command: "{{ weft_unpacked.path }}/install"
      changed_when: true
  always:
    - name: Remove the folder
      ansible.builtin.file:
        path: "{{ weft_unpacked.path }}"
        state: absent
      when: weft_unpacked.path is defined
