---
- name: Make the folder of the settings
  ansible.builtin.file:
    path: /etc/weft
    state: directory
    mode: "0755"

- name: Look for settings
  ansible.builtin.stat:
    path: "{{ weft_settings_file }}"
    get_checksum: false
  register: weft_has_settings

- name: Read them
  ansible.builtin.slurp:
    src: "{{ weft_settings_file }}"
  register: weft_present
  when: weft_has_settings.stat.exists

- name: Write the settings
  ansible.builtin.template:
    src: settings.toml.j2
    dest: "{{ weft_settings_file }}"
    mode: "0644"
    validate: weft config check %s
  register: weft_written
