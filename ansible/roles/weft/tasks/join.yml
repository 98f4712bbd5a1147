---
- name: Stop when the host was revoked
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }} was revoked. To let it join again with new keys, run with weft_replace=true."
  failed_when: true
  when: weft_me.standing | default('') == 'revoked' and not weft_replace | bool

# The token is in no argument, log, fact or file: it goes from one command's output to the next one's input, and the second
# task's result takes its place in the variable.
- name: Get an invite
  when: not ansible_check_mode or weft_plan.isFounded
  vars:
    weft_invite: "{{ weft_joined.stdout | default('{}', true) | from_json }}"
  block:
    - name: Ask the founder for an invite
      ansible.builtin.command:
        argv: "{{ weft_inventory + ['invite', '--json', '--valid', weft_invite_valid] + weft_waiting + weft_dry_run }}"
        stdin: "{{ weft_host | to_json }}"
      delegate_to: "{{ weft_founder }}"
      register: weft_joined
      changed_when: false
      check_mode: false
      failed_when: false
      ignore_unreachable: true
      no_log: true
      throttle: 10 # each is a Java process on one host

    - name: Stop without an invite
      ansible.builtin.debug:
        msg: >-
          {{ weft_founder }} gave no invite:
          {{ weft_invite.differences | default([]) | join('; ') or weft_joined.stderr | default(weft_joined.msg, true) }}
      failed_when: true
      when: weft_joined.rc | default(1) != 0

    - name: Tell of the invite
      ansible.builtin.debug:
        msg: "{{ weft_invite.changes + weft_invite.warnings }}"

- name: Join
  ansible.builtin.command:
    argv: "{{ weft_argv + ['join', '-'] }}"
    stdin: "{{ (weft_joined.stdout | from_json).token }}"
  register: weft_joined
  changed_when: true
  failed_when: false
  no_log: true
  when: not ansible_check_mode
  vars:
    ansible_pipelining: true # else the task and its input would be a file on the host for a moment

- name: Stop when it could not join
  ansible.builtin.debug:
    msg: "{{ weft_joined.stderr_lines | default('weft join failed', true) }}"
  failed_when: true
  when: not ansible_check_mode and weft_joined.rc != 0

- name: Say that the host would join
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }} would join with an invite from {{ weft_founder }}."
  changed_when: true
  when: ansible_check_mode
