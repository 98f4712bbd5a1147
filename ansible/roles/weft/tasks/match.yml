---
- name: Match the settings, the agent and the offers
  ansible.builtin.command:
    argv: "{{ weft_inventory + ['host', '--json'] + weft_dry_run }}"
    stdin: "{{ weft_host_now | to_json }}"
  register: weft_answer
  changed_when: weft_host_report.changed | default(false)
  check_mode: false
  failed_when: false
  when: weft_is_installed

- name: Tell what changes # noqa: no-handler
  ansible.builtin.debug:
    msg: "{{ weft_host_report.changes + weft_host_report.warnings }}"
  when: weft_host_report.changed | default(false)

- name: Stop when the host differs from the inventory
  ansible.builtin.debug:
    msg: "{{ weft_differences }}"
  failed_when: true
  when:
    - weft_differences | length > 0
    - weft_is_installed or weft_state == 'present' or weft_me.inNetwork
    - not (ansible_check_mode and weft_is_outdated) # the new version may know more
  vars:
    weft_differences: >-
      {{ weft_host_report.differences | default(['weft inventory does not run here, so install the present package first']
      + weft_answer.stderr_lines | default(weft_identity.stderr_lines)) }}
