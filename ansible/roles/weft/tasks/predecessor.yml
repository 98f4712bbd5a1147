---
- name: Read the host's name
  ansible.builtin.command: uname -n
  register: weft_uname
  changed_when: false

- name: Wait until members with this host's name are known to be dead
  ansible.builtin.command:
    argv: [weft, --instance, "{{ weft_instance }}", members, --json]
  delegate_to: "{{ weft_founder }}"
  register: weft_known
  changed_when: false
  until: weft_former | selectattr('status', 'in', ['alive', 'suspect']) | list | length == 0
  retries: 10
  delay: 1
  failed_when: false
  ignore_unreachable: true

# The latest of its name. It is revoked already if an earlier run was cut off, or if it is the host's present identity.
- name: Choose the member whose place the host takes
  ansible.builtin.set_fact:
    weft_predecessor: "{{ weft_last.id if weft_last.status in ['dead', 'revoked'] and weft_living | length == 0 else '' }}"
  vars:
    weft_living: "{{ weft_former | selectattr('status', 'in', ['alive', 'suspect']) | list }}"
    weft_last: "{{ ([{'status': 'none'}] + weft_former | sort(attribute='since') + weft_former | selectattr('status', 'eq', 'dead')
      | sort(attribute='since')) | last }}"
