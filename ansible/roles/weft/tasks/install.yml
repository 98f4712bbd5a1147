---
- name: Install the packages
  ansible.builtin.command:
    argv: "{{ ['sh', '-s', 'install', weft_package_state] + weft_apt_names | from_yaml }}"
    stdin: "{{ lookup('ansible.builtin.file', 'install-packages') }}"
  changed_when: true
  when: not weft_tarball

- name: Install the tarball
  when: weft_tarball | length > 0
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
