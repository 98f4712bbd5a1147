---
- name: Copy the packages
  ansible.builtin.copy:
    src: "{{ query('ansible.builtin.fileglob', item.value) | first }}"
    dest: /var/cache/apt/{{ item.key }}.deb
    mode: "0644"
  loop: "{{ weft_packages | dict2items | selectattr('value') }}"
  loop_control:
    label: "{{ item.key }}"
  register: weft_copied

- name: Add the apt source
  ansible.builtin.include_tasks: source.yml
  when: (weft_apt_source | length > 0 or weft_apt_key | length > 0) and not weft_package

- name: Ask which packages are missing
  ansible.builtin.command:
    argv: "{{ ['sh', '-s', 'check', weft_package_state] + weft_apt_names | from_yaml }}"
    stdin: "{{ lookup('ansible.builtin.file', 'install-packages') }}"
  register: weft_missing
  changed_when: false
  check_mode: false
  when:
    - weft_is_installed
    - not (ansible_check_mode and weft_copied is changed)
