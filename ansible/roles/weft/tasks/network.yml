---
# The host that runs this may be one that is off, so nothing here connects to it.
- name: Compare the network with the inventory
  vars:
    weft_report: "{{ weft_compared.stdout | default('{}', true) | from_json }}"
    weft_summary: "{{ lookup('ansible.builtin.template', 'summary.j2') | from_yaml }}"
    weft_absent: "{{ weft_plan.hosts.values() | selectattr('absent', 'defined') | list }}"
  block:
    # It is the role's own memory, and changes nothing that runs.
    - name: Note which member each host is
      ansible.builtin.command:
        argv:
          - sh
          - -c
          - mkdir -p /etc/weft && umask 077 && cat >"$0.new" && sync "$0.new" && mv "$0.new" "$0"
          - /etc/weft/{{ weft_instance }}.ansible
        stdin: "{{ weft_plan.note | to_json }}"
      delegate_to: "{{ item }}"
      loop: "{{ weft_plan.keepers }}"
      changed_when: false
      when: not ansible_check_mode

    - name: Match the members, roles, approvals, names and rules
      ansible.builtin.command:
        argv: >-
          {{ weft_inventory + ['network', '--json'] + weft_waiting + weft_dry_run
          + (['--override'] if weft_rules_override | bool else []) }}
        stdin: "{{ weft_plan.network | to_json }}"
      delegate_to: "{{ weft_founder }}"
      register: weft_compared
      changed_when: weft_report.changed | default(false)
      check_mode: false
      failed_when: false
      ignore_unreachable: true
      # There is no network yet, or none any more.
      when: weft_plan.isFounded or not (ansible_check_mode or weft_absent | length == weft_plan.hosts | length)

    - name: Finish the hosts that have waited for that
      ansible.builtin.command:
        argv: "{{ weft_inventory + ['host', '--json'] + weft_waiting + weft_dry_run }}"
        stdin: "{{ weft_plan.hosts[item] | to_json }}"
      delegate_to: "{{ item }}"
      loop: "{{ weft_plan.unfinished }}"
      register: weft_late
      changed_when: (weft_late.stdout | default('{}', true) | from_json).changed | default(false)
      check_mode: false
      failed_when: false
      when:
        - weft_report.differences | default([]) | length == 0
        # In a check, the others have neither been approved nor left.
        - not ansible_check_mode or ('absent' in weft_plan.hosts[item] and weft_absent | length < groups[weft_group] | length)

    - name: Tell what changes in the network
      ansible.builtin.debug:
        msg: "{{ weft_summary.changes }}"
      when: weft_summary.changes is truthy

    - name: List what the inventory does not mention, and weft_prune removes unless it is rules
      ansible.builtin.debug:
        msg: "{{ weft_summary.unlisted }}"
      when: weft_summary.unlisted is truthy

    - name: Stop when the network differs from the inventory
      ansible.builtin.debug:
        msg: "{{ weft_summary.differences }}"
      failed_when: true
      when: weft_summary.differences is truthy
