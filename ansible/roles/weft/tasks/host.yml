---
- name: Ask what differs on this host
  ansible.builtin.command:
    argv: "{{ weft_inventory + ['host', '--json', '--dry-run'] }}"
    stdin: "{{ weft_host_now | to_json }}"
  register: weft_answer
  changed_when: false
  check_mode: false
  failed_when: false
  when: weft_is_installed

- name: Fetch the packages
  ansible.builtin.import_tasks: package.yml
  when: weft_state == 'present' and not weft_tarball

- name: Fetch the tarball
  ansible.builtin.include_tasks: tarball.yml
  when: weft_state == 'present' and weft_tarball | length > 0

# Before the first host is changed. A new version may know more.
- name: Stop when a host refuses a value
  ansible.builtin.debug:
    msg: "{{ weft_refused }}"
  failed_when: true
  any_errors_fatal: true
  when: weft_refused | length > 0 and not weft_is_outdated
  vars:
    weft_refused: "{{ weft_host_report.differences | default([]) | select('match', 'the (settings|inventory):') | list }}"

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
      when: weft_is_outdated or weft_host_report.changed | default(true) or weft_host_report.differences | length > 0
