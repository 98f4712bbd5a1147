---
- name: Install Weft
  ansible.builtin.include_tasks: "{{ 'tarball.yml' if weft_tarball else 'package.yml' }}"

- name: Ask which network this host is in
  ansible.builtin.import_tasks: ask.yml

- name: Write the settings
  ansible.builtin.include_tasks: settings.yml
  when:
    - weft_all_settings | length > 0
    - weft_is_installed

- name: Found the network
  ansible.builtin.include_tasks: found.yml
  when:
    - inventory_hostname == weft_founder
    - not weft_me.inNetwork

- name: Run the agent
  ansible.builtin.include_tasks: run.yml
  when: weft_me.inNetwork or (inventory_hostname == weft_founder and not ansible_check_mode)

- name: Fetch the recovery phrase
  ansible.builtin.include_tasks: phrase.yml
  when:
    - inventory_hostname == weft_founder
    - weft_recovery_file | length > 0

- name: Forget an invite that no member accepts any more
  ansible.builtin.include_tasks: forget.yml
  when: weft_me.standing | default(none) == 'joining'

- name: Join the network
  ansible.builtin.include_tasks: join.yml
  when:
    - inventory_hostname != weft_founder
    - not weft_me.inNetwork or (weft_me.standing == 'revoked' and weft_replace | bool)

- name: Stop when the host is no member
  ansible.builtin.assert:
    that: weft_me.standing == 'member'
    fail_msg: >-
      {{ weft_no_member[weft_me.standing] | default(weft_no_member.joining) }}
    quiet: true
  when: not ansible_check_mode
  vars:
    weft_no_member:
      revoked: >-
        {{ inventory_hostname }} was revoked. To let it join again with new keys, run with weft_replace=true.
      joining: >-
        No member answers {{ inventory_hostname }}. Its UDP ports 51820 and 51821 have to be open to the others, and theirs to
        it. What it has tried: journalctl -u {{ weft_unit }}

- name: Throw out what this host was before
  ansible.builtin.include_tasks: replace.yml
  when:
    - weft_replace | bool
    - weft_me.inNetwork

- name: Set up routes and exits
  ansible.builtin.include_tasks: routes.yml
  when:
    - weft_routes | length > 0 or weft_offers_exit | bool or weft_exit | length > 0
    - not ansible_check_mode

- name: Set up the chat
  ansible.builtin.import_tasks: chat.yml
  when: weft_chat | bool
