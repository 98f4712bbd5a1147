---
- name: Check the names
  ansible.builtin.assert:
    that:
      - weft_group in groups
      - weft_founder in groups[weft_group]
      - weft_instance is match('[a-z0-9][a-z0-9-]{0,30}$')
    fail_msg: >-
      weft_founder ({{ weft_founder }}) has to be a host of the inventory's group {{ weft_group }}, and weft_instance
      ({{ weft_instance }}) 1 to 31 lower-case letters, digits and '-'.
    quiet: true

- name: Check that each package is one file
  ansible.builtin.assert:
    that: query('ansible.builtin.fileglob', item) | length == 1
    fail_msg: "{{ item }} has to match one file on the controller. In Weft's sources, ./run package makes the packages."
    quiet: true
  loop: "{{ [weft_tarball] if weft_tarball else weft_packages.values() | select | list }}"
  when: weft_state == 'present'

- name: Bring the host to its state
  ansible.builtin.include_tasks: "{{ weft_state }}.yml"

# Once, and after the last host of the last batch, because aliases and rules can name only those that have joined.
- name: Bring the names to their state
  ansible.builtin.include_tasks: names.yml
  when:
    - "[weft_domain, weft_aliases, weft_dns] is any"
    - inventory_hostname == ansible_play_hosts | last
    - not ansible_check_mode or weft_have_all_joined | bool

- name: Bring the rules to their state
  ansible.builtin.include_tasks: rules.yml
  when:
    - weft_rules_file | length > 0
    - inventory_hostname == ansible_play_hosts | last
    - not ansible_check_mode or weft_have_all_joined | bool
