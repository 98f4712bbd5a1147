---
# Not run_once, with which a founder that is off would end the run without a word.
- name: Ask the founder for the members
  ansible.builtin.command:
    argv: "{{ weft_ask + ['network'] }}"
  delegate_to: "{{ weft_founder }}"
  register: weft_asked
  changed_when: false
  check_mode: false
  ignore_unreachable: true
  when: inventory_hostname == ansible_play_batch | first

- name: Plan
  ansible.builtin.import_tasks: plan.yml

- name: Stop when the inventory cannot be carried out # noqa: run-once[task]
  ansible.builtin.debug:
    msg: "{{ weft_plan.faults }}"
  failed_when: true
  run_once: true
  any_errors_fatal: true
  when: weft_plan.faults | length > 0

- name: Stop when the host cannot be matched with a member
  ansible.builtin.debug:
    msg: "{{ weft_plan.doubts[inventory_hostname] }}"
  failed_when: true
  when: inventory_hostname in weft_plan.doubts
