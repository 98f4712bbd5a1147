---
- name: List the domain, the aliases and the DNS servers
  ansible.builtin.command:
    argv: "{{ weft_argv + [item, '--json'] }}"
  delegate_to: "{{ weft_founder }}"
  loop: [domain, name, dns]
  register: weft_names_listed
  changed_when: false
  check_mode: false

# All of them first, so that a mistake in one stops the run before any is signed.
- name: Ask which of them would change
  ansible.builtin.command:
    argv: "{{ weft_argv + item + ['--dry-run', '--json'] }}"
  delegate_to: "{{ weft_founder }}"
  loop: "{{ lookup('ansible.builtin.template', 'name_commands.j2') | from_yaml | default([], true) }}"
  register: weft_names_previewed
  changed_when: ansible_check_mode and weft_names_previewed.rc == 0 and (weft_names_previewed.stdout | from_json).changes | length > 0
  check_mode: false
  # The name of a host that has just joined has to reach the founder first.
  until: weft_names_previewed.rc == 0
  retries: 3
  delay: 2

- name: Change them
  ansible.builtin.command:
    argv: "{{ weft_argv + item.item }}"
  delegate_to: "{{ weft_founder }}"
  loop: "{{ weft_names_previewed.results | default([]) }}"
  loop_control:
    label: "{{ item.item | join(' ') }}"
  changed_when: true
  when:
    - not ansible_check_mode
    - (item.stdout | from_json).changes | length > 0
