---
# The host that runs this may be one that is off, so nothing here connects to it.
- name: Compare the network with the inventory
  vars:
    weft_outcomes: >-
      {{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars, 'weft_outcome') | map('default', {}))
      | selectattr('1')) }}
    weft_hosts: "{{ weft_outcomes.values() | map(attribute='host') | list }}"
    weft_report: "{{ weft_compared.stdout | default('{}', true) | from_json }}"
    weft_summary: "{{ lookup('ansible.builtin.template', 'summary.j2') | from_yaml }}"
  block:
    - name: Match the members, roles, approvals, names and rules
      ansible.builtin.command:
        argv: >-
          {{ weft_argv + ['inventory', 'network', '--json', '--wait', weft_wait] + weft_dry_run
          + (['--override'] if weft_rules_override | bool else []) }}
        stdin: "{{ lookup('ansible.builtin.template', 'network.j2') | from_yaml | to_json }}"
      delegate_to: "{{ weft_founder }}"
      register: weft_compared
      changed_when: weft_report.changed | default(false)
      check_mode: false
      failed_when: false
      ignore_unreachable: true
      when:
        - not weft_founder_is_older
        # There is no network yet, or none any more.
        - weft_founder_me.inNetwork | default(true) or not (ansible_check_mode or weft_hosts | map(attribute='absent') is all)

    - name: Finish the hosts that have waited for that
      ansible.builtin.command:
        argv: "{{ weft_outcomes[item].argv + ['inventory', 'host', '--json', '--wait', weft_wait] + weft_dry_run }}"
        stdin: "{{ weft_outcomes[item].host | to_json }}"
      delegate_to: "{{ item }}"
      loop: "{{ weft_outcomes | dict2items | selectattr('value.is_unfinished') | map(attribute='key') | list }}"
      register: weft_late
      changed_when: (weft_late.stdout | default('{}', true) | from_json).changed | default(false)
      check_mode: false
      failed_when: false
      when:
        - weft_report.differences | default([]) | length == 0
        # In a check, the others have neither been approved nor left.
        - not ansible_check_mode
          or (weft_outcomes[item].host.absent and weft_hosts | selectattr('absent') | list | length < groups[weft_group] | length)

    - name: Tell what changes in the network
      ansible.builtin.debug:
        msg: "{{ weft_summary.changes }}"
      when: weft_summary.changes is truthy

    - name: List what the inventory does not mention, and weft_prune removes unless it is rules
      ansible.builtin.debug:
        msg: "{{ weft_summary.unlisted }}"
      when: weft_summary.unlisted is truthy

    - name: Stop when the network differs from the inventory
      ansible.builtin.assert:
        that: not weft_summary.differences
        fail_msg: "{{ weft_summary.differences or '' }}"
        quiet: true
