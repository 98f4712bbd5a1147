---
- name: Check that there is one package
  ansible.builtin.assert:
    that: weft_package_files | length == 1
    fail_msg: >-
      weft_package ({{ weft_package }}) has to match one file on the controller, and matches {{ weft_package_files | length }}.
      In Weft's sources, ./run package makes it.
    quiet: true
  vars:
    weft_package_files: "{{ query('ansible.builtin.fileglob', weft_package) }}"

- name: Copy the package
  ansible.builtin.copy:
    src: "{{ query('ansible.builtin.fileglob', weft_package) | first }}"
    dest: /var/cache/apt/weft.deb
    mode: "0644"
  register: weft_copied

# A host that reaches no mirror may already have all that the package needs. If not, the next task names what is missing.
- name: Learn what can be installed # noqa: no-handler ignore-errors
  ansible.builtin.import_tasks: lists.yml
  ignore_errors: true
  when: weft_is_new or weft_copied is changed

- name: Install the package
  ansible.builtin.apt:
    deb: /var/cache/apt/weft.deb
    install_recommends: false # wireguard-tools recommends a whole kernel where the host's is none of Debian's
    lock_timeout: 300
  when: not (ansible_check_mode and (weft_is_new or weft_copied is changed)) # it, or what it needs, is not there yet
