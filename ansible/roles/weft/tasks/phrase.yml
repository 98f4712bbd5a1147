---
- name: Read the recovery phrase
  ansible.builtin.slurp:
    src: "{{ weft_phrase_on_host }}"
  register: weft_phrase
  no_log: true

- name: Write it into a file on the controller
  ansible.builtin.copy:
    content: "{{ weft_phrase.content | b64decode }}"
    dest: "{{ weft_recovery_file }}"
    mode: "0600"
    force: false # it may hold the phrase of another network
  delegate_to: localhost
  become: false
  vars:
    ansible_become: false # an inventory's value would win over the keyword
  register: weft_phrase
  no_log: true
  diff: false
  failed_when: false

- name: Look at the file on the controller
  ansible.builtin.stat:
    path: "{{ weft_recovery_file }}"
  delegate_to: localhost
  become: false
  vars:
    ansible_become: false
  register: weft_phrase_here

- name: Stop unless it holds the phrase
  ansible.builtin.debug:
    msg: >-
      The recovery phrase stays on {{ inventory_hostname }}: {{ weft_recovery_file }} on the controller cannot be written,
      or holds something else. Set weft_recovery_file to a new file in a folder that exists.
  failed_when: true
  when: weft_phrase_here.stat.checksum | default('') != weft_phrase_there.stat.checksum

- name: Remove it from the host
  ansible.builtin.file:
    path: "{{ weft_phrase_on_host }}"
    state: absent

- name: Say where it is
  ansible.builtin.debug:
    msg: "The recovery phrase is in {{ weft_recovery_file }}. Write it down, then delete the file."
