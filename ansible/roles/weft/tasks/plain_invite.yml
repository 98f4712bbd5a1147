---
# In a file of its own, because a task that is skipped would still overwrite the variable.
- name: Get an invite
  ansible.builtin.command:
    argv: "{{ weft_invite }}"
  delegate_to: "{{ weft_founder }}"
  register: weft_joined
  changed_when: false
  failed_when: false
  ignore_unreachable: true
  no_log: true
  throttle: 10
