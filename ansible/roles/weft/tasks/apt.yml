---
- name: Make the folder for the key of the apt source
  ansible.builtin.file:
    path: /etc/apt/keyrings
    state: directory
    mode: "0755"
  when: weft_apt_key | length > 0

- name: Add the key of the apt source
  ansible.builtin.copy:
    src: "{{ weft_apt_key }}"
    dest: /etc/apt/keyrings/weft.asc
    mode: "0644"
  when: weft_apt_key | length > 0

# Not apt_repository: it needs gpg, which a minimal Debian lacks.
- name: Add the apt source
  ansible.builtin.copy:
    content: "{{ weft_apt_source }}\n"
    dest: /etc/apt/sources.list.d/weft.list
    mode: "0644"
  register: weft_source
  when: weft_apt_source | length > 0

- name: Learn what can be installed # noqa: no-handler
  ansible.builtin.import_tasks: lists.yml
  when: weft_is_new or weft_source is changed or weft_package_state == 'latest'

- name: Install the package
  ansible.builtin.apt:
    name: weft
    install_recommends: false # wireguard-tools recommends a whole kernel where the host's is none of Debian's
    state: "{{ weft_package_state }}"
    lock_timeout: 300
  when: not (ansible_check_mode and (weft_is_new or weft_source is changed)) # apt may not know it yet
