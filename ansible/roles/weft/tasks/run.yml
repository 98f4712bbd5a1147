---
# A run that ended between writing the settings and the restart left an agent with the former ones.
# In check mode, a first file of settings has not been written.
- name: Ask whether the agent runs with its settings
  ansible.builtin.shell: |
    started=$(systemctl show --timestamp=us+utc --property=ExecMainStartTimestamp --value {{ weft_unit }})
    [ -z "$started" ] || [ ! -e {{ weft_settings_file }} ] || find {{ weft_settings_file }} -newermt "$started"
  register: weft_newer
  changed_when: false
  check_mode: false
  when: weft_all_settings | length > 0

- name: Run the agent
  ansible.builtin.systemd:
    name: "{{ weft_unit }}"
    enabled: true
    state: "{{ 'restarted' if weft_newer.stdout | default('') or weft_written | default({}) is changed else 'started' }}"

- name: Wait for the first contact with a member
  ansible.builtin.command:
    argv: [weft, --instance, "{{ weft_instance }}", whoami, --json]
  register: weft_answer
  changed_when: false
  check_mode: false
  until: weft_me.standing not in [none, 'joining']
  retries: "{{ 1 if ansible_check_mode else 10 }}"
  delay: 2
  failed_when: false

- name: Stop when the agent does not answer
  ansible.builtin.assert:
    that: weft_answer.rc == 0
    fail_msg: "{{ weft_answer.stderr }}"
    quiet: true
  when: not ansible_check_mode
