---
# A host that is off must not keep the others from their state, so the run fails for it only at its end.
- name: Ask who this host is
  ansible.builtin.command:
    argv: "{{ weft_ask }}"
  register: weft_identity
  changed_when: false
  check_mode: false
  ignore_unreachable: true
