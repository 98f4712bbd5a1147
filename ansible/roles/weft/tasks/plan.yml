---
- name: Plan # noqa: run-once[task]
  ansible.builtin.command:
    argv: ["{{ ansible_playbook_python }}", -I, "{{ role_path }}/files/plan.py"]
    stdin: "{{ lookup('ansible.builtin.template', 'plan.j2') }}"
  delegate_to: localhost
  run_once: true
  become: false
  vars:
    ansible_become: false # an inventory's value would win over the keyword
    ansible_connection: local
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  register: weft_planned
  changed_when: false
  check_mode: false
