---
# Before anything is changed on any host, since the stray one may be the founder.
- name: Stop when the host is in another network
  ansible.builtin.assert:
    that: not (weft_me.inNetwork and weft_me.networkId | default('') and weft_founder_me.inNetwork | default(false))
      or weft_me.networkId == weft_founder_me.networkId | default(weft_me.networkId)
    fail_msg: >-
      {{ inventory_hostname }} is in another network than {{ weft_founder }}. Take the stray one out of its network, with
      --limit HOST -e weft_state=absent, and run again.
    quiet: true
  any_errors_fatal: true
  when: weft_state == 'present'

- name: Fetch Weft
  ansible.builtin.include_tasks: "{{ 'tarball.yml' if weft_tarball else 'package.yml' }}"
  when: weft_state == 'present'

# Ansible runs the includes of different items one after the other. A host whose agent does not run has nothing to lose.
- name: Keep the inventory's order
  throttle: 1
  block:
    - name: Change the hosts in turn
      ansible.builtin.include_tasks:
        file: turn.yml
        apply:
          throttle: 0
      loop: "{{ [ansible_play_batch.index(inventory_hostname) // weft_at_once | int + 1 if weft_me.agentRunning | default(false) else 0] }}"
      loop_control:
        loop_var: weft_turn
      when: weft_is_outdated or weft_me.changed | default(true) or weft_me.differences | length > 0

- name: Stop when its Weft cannot do what the inventory says
  ansible.builtin.assert:
    that: not (weft_all_settings or weft_routes or weft_exit or weft_offers_exit is defined or weft_prune | bool)
    fail_msg: >-
      {{ inventory_hostname }} has a Weft before version 0.7, which can neither change nor compare settings, routes and exits
      for this role. They are as they were. Upgrade it, or use the role of its version.
    quiet: true
  when: weft_state == 'present' and weft_is_older and not (ansible_check_mode and weft_is_outdated)

- name: Found the network
  ansible.builtin.include_tasks: found.yml
  when: weft_state == 'present' and not weft_me.inNetwork and inventory_hostname == weft_founder

- name: Join the network
  ansible.builtin.include_tasks: join.yml
  when: weft_state == 'present' and weft_needs_invite and inventory_hostname != weft_founder

- name: Do what only a member can
  ansible.builtin.include_tasks: match.yml
  when: weft_state == 'present' and weft_needs_invite and not ansible_check_mode

- name: Fetch the recovery phrase
  ansible.builtin.include_tasks: phrase.yml
  when: weft_state == 'present' and inventory_hostname == weft_founder and weft_recovery_file | length > 0

- name: Set up the chat
  ansible.builtin.import_tasks: chat.yml
  when: weft_state == 'present' and weft_chat is defined
