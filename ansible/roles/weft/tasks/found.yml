---
# A second network could never be merged with the first. So nothing is founded before every host of the inventory has said that
# it is in none: those of this run have, and here the others are asked.
- name: Ask the hosts that are not in this run
  ansible.builtin.command:
    argv: "{{ weft_ask }}"
  delegate_to: "{{ item }}"
  loop: "{{ groups[weft_group] | difference(ansible_play_batch) }}"
  register: weft_others
  changed_when: false
  check_mode: false
  failed_when: false
  ignore_unreachable: true

- name: Stop unless every host says that it is in no network
  ansible.builtin.debug:
    msg: >-
      Nothing was founded:
      {% if weft_members %}there is a network already, with {{ weft_members | sort | join(', ') }}. Name an owner among them as
      weft_founder. If {{ inventory_hostname }} was reinstalled, also set weft_replace=true.
      {% else %}whether there is a network already cannot be known, because these hosts do not say:
      {{ weft_silent | sort | join(', ') }}. Bring them back, or take them out of the inventory for good.{% endif %}
  failed_when: true
  when: weft_members | length > 0 or weft_silent | length > 0
  vars:
    weft_said: >-
      {{ (ansible_play_batch + weft_others.results | map(attribute='item') | list)
      | zip((ansible_play_batch | map('extract', hostvars, 'weft_identity') | list + weft_others.results)
      | map(attribute='stdout', default='') | map('default', '{}', true) | map('from_json')) | map('list') | list }}
    weft_silent: "{{ weft_said | rejectattr('1.inNetwork', 'defined') | map(attribute=0) | list }}"
    weft_members: "{{ weft_said | selectattr('1.inNetwork', 'defined') | selectattr('1.inNetwork') | map(attribute=0) | list }}"

- name: Found the network
  ansible.builtin.command:
    argv: "{{ weft_argv + ['init', '--network', weft_network, '--range', weft_range] }}"
  changed_when: true
  when: not ansible_check_mode

- name: Say that the network would be founded
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }} would found network {{ weft_network }}."
  changed_when: true
  when: ansible_check_mode
