---
- name: Stop when the file of rules is empty
  ansible.builtin.assert:
    that: weft_rules_text | trim | length > 0
    fail_msg: "{{ weft_rules_file }} is empty, which would remove all rules. If you mean that, write: allow all to all"
    quiet: true

# An admin would sign the file too, as rules that bind only the hosts which it has invited.
- name: Ask for the members' roles
  ansible.builtin.command:
    argv: "{{ weft_argv + ['members', '--json'] }}"
  delegate_to: "{{ weft_founder }}"
  register: weft_roles
  changed_when: false
  check_mode: false

- name: Stop when the founder is no owner
  ansible.builtin.assert:
    that: ((weft_roles.stdout | from_json).members | selectattr('self') | first).role == 'owner'
    fail_msg: Only an owner can sign the network's rules, and {{ weft_founder }} is none. Set weft_founder to one.
    quiet: true

- name: Compare the file with the rules in force
  ansible.builtin.command:
    argv: "{{ weft_argv + ['rules', 'check', '--json', '-'] }}"
    stdin: "{{ weft_rules_text }}"
  delegate_to: "{{ weft_founder }}"
  register: weft_rules_checked
  changed_when: false
  check_mode: false
  failed_when: "'version' not in weft_rules_plan"
  # The name of a host that has just joined has to reach the founder first.
  until: "'version' in weft_rules_plan"
  retries: 3
  delay: 2

# Rules that are in force already pass every guard, so that a run can be repeated with the same weft_rules_if_version.
- name: Change the rules # noqa: no-handler
  when: weft_rules_plan.changed
  block:
    - name: Tell who gains and who loses access
      ansible.builtin.debug:
        msg:
          gains: "{{ weft_rules_gains }}"
          loses: "{{ weft_rules_plan.changes | selectattr('kind', 'eq', 'loses') | map(attribute='text') | list }}"
          warnings: "{{ weft_rules_plan.warnings }}"
          broken: "{{ weft_rules_plan.broken }}"
          refusal: "{{ weft_rules_plan.refusal }}"
      changed_when: ansible_check_mode

    - name: Stop when a guard would refuse the rules
      ansible.builtin.assert:
        that:
          - weft_rules_if_version | string in ['', weft_rules_plan.version | string]
          - not (weft_rules_if_nobody_gains | bool and weft_rules_gains | length > 0)
          - weft_rules_override | bool or weft_rules_plan.broken | length == 0
          - weft_rules_plan.refusal | length == 0
        fail_msg: >-
          A guard would refuse {{ weft_rules_file }}: change the file, or the variable that the assertion names. The rules in
          force have the version {{ weft_rules_plan.version }}.
        quiet: true
      when: ansible_check_mode

    - name: Apply the rules
      ansible.builtin.command:
        argv: >-
          {{ weft_argv + ['rules', 'apply', '-', '--yes', '--json']
          + (['--if-version', weft_rules_if_version | string] if weft_rules_if_version | string else [])
          + (['--if-nobody-gains'] if weft_rules_if_nobody_gains | bool else [])
          + (['--override'] if weft_rules_override | bool else []) }}
        stdin: "{{ weft_rules_text }}"
      delegate_to: "{{ weft_founder }}"
      register: weft_rules_applied
      changed_when: weft_rules_applied.rc == 0 and (weft_rules_applied.stdout | from_json).changed
      when: not ansible_check_mode
