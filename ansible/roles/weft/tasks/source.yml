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
  when: weft_apt_source | length > 0
