---
- name: Find what this host was before
  ansible.builtin.include_tasks: predecessor.yml
  when: weft_replace | bool and not ansible_check_mode

# The token is in no argument, log, fact or file: it goes from one command's output to the next one's input, and the second
# task's result takes its place in the variable.
- name: Get an invite
  ansible.builtin.command:
    argv: "{{ weft_invite + (['--replace', weft_predecessor] if weft_predecessor | default('') else []) }}"
    stdin: "no terminal" # on one, --replace would ask; an older weft knows no --yes
  delegate_to: "{{ weft_founder }}"
  register: weft_joined
  changed_when: false
  failed_when: false
  ignore_unreachable: true
  no_log: true
  throttle: 10 # each is a Java process on one host
  when: not ansible_check_mode

# An admin cannot replace, nor can an owner while old agents are members.
- name: Join as a new member where the place cannot be handed over
  when: weft_predecessor | default('') | length > 0 and weft_joined.rc | default(0) != 0
  block:
    - name: Say why the host gets new addresses
      ansible.builtin.debug:
        msg: "{{ inventory_hostname }} joins as a new member, with other addresses: {{ weft_joined.stderr }}"

    - name: Get a plain invite
      ansible.builtin.include_tasks: plain_invite.yml

- name: Stop without an invite
  ansible.builtin.assert:
    that: weft_joined.rc | default(1) == 0
    fail_msg: >-
      {{ weft_founder }} gave no invite: {{ weft_joined.stderr | default(weft_joined.msg, true) }}.
      Any member who may invite can take its place as weft_founder.
    quiet: true
  when: not ansible_check_mode

- name: Join
  ansible.builtin.command:
    argv: [weft, --instance, "{{ weft_instance }}", join, "-"]
    stdin: "{{ weft_joined.stdout }}"
  register: weft_joined
  changed_when: true
  failed_when: false
  no_log: true
  when: not ansible_check_mode
  vars:
    ansible_pipelining: true # else the task and its input would be a file on the host for a moment

- name: Stop when it could not join
  ansible.builtin.assert:
    that: weft_joined.rc == 0
    fail_msg: "{{ weft_joined.stderr | default('weft join failed', true) }}"
    quiet: true
  when: not ansible_check_mode

- name: Say that the host would join
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }} would join with an invite from {{ weft_founder }}."
  changed_when: true
  when: ansible_check_mode

- name: Run the agent
  ansible.builtin.include_tasks: run.yml
  when: not ansible_check_mode
