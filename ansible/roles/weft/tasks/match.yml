---
- name: Match the settings, the agent and the offers
  ansible.builtin.command:
    argv: "{{ weft_ask + weft_dry_run }}"
    stdin: "{{ ({} if weft_leaves_last else weft_host) | to_json }}"
  register: weft_answer
  changed_when: weft_me.changed | default(false)
  check_mode: false

- name: Tell what changes # noqa: no-handler
  ansible.builtin.debug:
    msg: "{{ weft_me.changes + weft_me.warnings }}"
  when: weft_me.changed | default(false)

- name: Stop when the host differs from the inventory
  ansible.builtin.assert:
    that:
      - weft_me.differences | default([]) | length == 0
      - weft_is_installed or (weft_state == 'absent' and not weft_me.inNetwork)
    fail_msg: >-
      {{ weft_me.differences | default(['no weft command runs that could read /var/lib/weft, so install the package first: '
      ~ weft_answer.stderr]) }}
    quiet: true
  when: not (ansible_check_mode and weft_is_outdated) # the new version may know more

# A Weft before version 0.7 has no weft inventory. Without --yes, it refuses to leave as more than a plain member.
- name: Leave the network with an older Weft
  ansible.builtin.command:
    argv: "{{ weft_argv + ['leave'] + weft_dry_run }}"
    stdin: no terminal
  changed_when: true
  check_mode: false
  when: weft_is_older and weft_state == 'absent' and weft_me.inNetwork and weft_me.standing != 'revoked'

- name: Switch an older agent on or off
  ansible.builtin.systemd:
    name: weft@{{ weft_instance }}.service
    enabled: "{{ weft_state == 'present' }}"
    state: "{{ 'started' if weft_state == 'present' else 'stopped' }}"
  when: weft_is_older and (weft_me.inNetwork or weft_state == 'absent')
