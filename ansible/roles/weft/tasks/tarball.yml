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
