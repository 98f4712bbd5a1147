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

- name: Make the folder for the key of the apt source
  ansible.builtin.file:
    path: /etc/apt/keyrings
    state: directory
    mode: "0755"
  when: weft_apt_key | length > 0 and not weft_package

- name: Add the key of the apt source
  ansible.builtin.copy:
    src: "{{ weft_apt_key }}"
    dest: /etc/apt/keyrings/weft.asc
    mode: "0644"
  when: weft_apt_key | length > 0 and not weft_package

# Not apt_repository: it needs gpg, which a minimal Debian lacks.
- name: Add the apt source
  ansible.builtin.copy:
    content: "{{ weft_apt_source }}\n"
    dest: /etc/apt/sources.list.d/weft.list
    mode: "0644"
  when: weft_apt_source | length > 0 and not weft_package

- name: Install the packages
  ansible.builtin.command:
    argv: "{{ ['sh', '-s', 'check' if ansible_check_mode else 'install', weft_package_state] + weft_wanted | from_yaml }}"
    stdin: "{{ lookup('ansible.builtin.file', 'install-packages') }}"
  vars:
    weft_wanted: |
      {% for name, file in weft_packages.items() %}
      - {{ '/var/cache/apt/' ~ name ~ '.deb' if file else name ~ ('=' ~ weft_version if weft_version else '') }}
      {% endfor %}
  register: weft_installation
  check_mode: false
  changed_when: "'weft-changed: ' in weft_installation.stdout"
  when: not (ansible_check_mode and weft_copied is changed) # the file is not there yet
