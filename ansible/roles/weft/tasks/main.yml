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

# A host that is off must not keep the others from their state, so the run fails for it only at its end.
- name: Ask what differs on this host
  ansible.builtin.command:
    argv: "{{ weft_ask + ['--dry-run'] }}"
    stdin: "{{ ({} if weft_leaves_last else weft_host) | to_json }}"
  register: weft_answer
  changed_when: false
  check_mode: false
  ignore_unreachable: true

# Not run_once, with which a founder that is off would end the run without a word.
- name: Ask which network the founder is in
  ansible.builtin.command:
    argv: "{{ weft_ask + ['--dry-run'] }}"
    stdin: "{{ {} | to_json }}"
  delegate_to: "{{ weft_founder }}"
  register: weft_founder_answer
  changed_when: false
  check_mode: false
  ignore_unreachable: true
  when: weft_founder not in ansible_play_batch and inventory_hostname == ansible_play_batch | first

- name: Bring the host to its state
  ansible.builtin.include_tasks: host.yml
  when: weft_answer is reachable

- name: Note the outcome
  ansible.builtin.set_fact:
    weft_outcome: >-
      {{ {'host': weft_host, 'argv': weft_argv, 'unlisted': weft_me.unlisted | default([]),
      'is_unfinished': weft_me.pending | default([]) | length > 0 or (weft_leaves_last and 'changes' in weft_me)} }}

# Once, and after the last host of the last batch, because a decision can name only those that have joined.
- name: Bring the network to its state
  ansible.builtin.include_tasks: network.yml
  when: inventory_hostname == ansible_play_hosts | last
