---
# Each "Stop" of this role is a debug task that fails: it prints nothing but its message, and a list line by line.
- name: Stop when a name is wrong
  ansible.builtin.debug:
    msg: >-
      weft_founder ({{ weft_founder }}) has to be a host of the inventory's group {{ weft_group }}, and weft_instance
      ({{ weft_instance }}) 1 to 31 lower-case letters, digits and '-'.
  failed_when: true
  when: weft_founder not in groups.get(weft_group, []) or weft_instance is not match('[a-z0-9][a-z0-9-]{0,30}$')

- name: Stop unless each package is one file
  ansible.builtin.debug:
    msg: "{{ item }} has to match one file on the controller. In Weft's sources, ./run package makes the packages."
  loop: "{{ [weft_tarball] if weft_tarball else weft_packages.values() | select | list }}"
  failed_when: true
  when: weft_state == 'present' and query('ansible.builtin.fileglob', item) | length != 1

# As a fact, because other hosts do not see the variables of a play or a role.
- name: Read the inventory
  ansible.builtin.set_fact:
    weft_wanted: >-
      {{ {'state': weft_state, 'member': weft_member, 'replace': weft_replace | bool, 'prune': weft_prune | bool,
      'settings': [weft_settings, weft_host_settings], 'routes': weft_routes, 'exit': weft_exit,
      'admin': weft_admin | bool if weft_admin is defined else none, 'owner': weft_owner | bool if weft_owner is defined else none,
      'offersExit': weft_offers_exit | bool if weft_offers_exit is defined else none} }}
    weft_answer: {} # the role may have run before, for another network
    weft_planned: {}

# A host may have vanished under the connection that an earlier run has left open. A task with sudo would then fail for want of
# a prompt. This one waits until ssh has given that connection up, so that the next finds the host unreachable.
- name: Try the connection
  ansible.builtin.raw: "true"
  become: false
  vars:
    ansible_become: false # an inventory's value would win over the keyword
  changed_when: false
  check_mode: false
  failed_when: false
  ignore_unreachable: true

- name: Ask who this host is
  ansible.builtin.import_tasks: ask.yml

- name: Check the inventory against the network
  ansible.builtin.import_tasks: review.yml

- name: Install Weft, and match the host
  ansible.builtin.import_tasks: host.yml
  when: weft_identity is reachable

- name: Check it again if the founder's agent did not run
  ansible.builtin.include_tasks: review.yml
  when: weft_plan.isBlind and not ansible_check_mode

- name: Make the host a member
  when: weft_identity is reachable and weft_state == 'present'
  block:
    - name: Found the network
      ansible.builtin.include_tasks: found.yml
      when: not weft_me.inNetwork and inventory_hostname == weft_founder

    - name: Join the network
      ansible.builtin.include_tasks: join.yml
      when: weft_needs_invite and inventory_hostname != weft_founder

    - name: Do what only a member can
      ansible.builtin.include_tasks: match.yml
      when: weft_needs_invite and not ansible_check_mode

    # The file is there until its words are safe on the controller, so a run that was cut off can be repeated.
    - name: Look for the recovery phrase
      ansible.builtin.stat:
        path: "{{ weft_phrase_on_host }}"
      register: weft_phrase_there
      when: inventory_hostname == weft_founder and not ansible_check_mode

    - name: Move the recovery phrase to the controller
      ansible.builtin.include_tasks: phrase.yml
      when: weft_phrase_there.stat.exists | default(false) and weft_recovery_file | length > 0

    # No place on the controller is safe by default: an inventory is usually in git, and a job's home folder is thrown away.
    - name: Say where the recovery phrase waits
      ansible.builtin.debug:
        msg: "The recovery phrase is in {{ weft_phrase_on_host }} on {{ inventory_hostname }}. Write it down, then delete the file."
      when: weft_phrase_there.stat.exists | default(false) and weft_recovery_file | length == 0

    - name: Set up the chat
      ansible.builtin.import_tasks: chat.yml
      when: weft_chat is defined

- name: Plan with what the hosts have reported
  ansible.builtin.import_tasks: plan.yml

# Once, and after the last host of the last batch, because a decision can name only those that have joined.
- name: Bring the network to its state
  ansible.builtin.include_tasks: network.yml
  when: inventory_hostname == ansible_play_hosts | last

# A check that has found changes says nothing of the tunnels, since these may mend them.
- name: Try the tunnels to the other hosts
  ansible.builtin.command:
    argv: "{{ weft_python + [lookup('ansible.builtin.file', 'tunnels.py'), weft_instance, weft_plan.waitSeconds | string] }}"
    stdin: "{{ weft_plan.peers | to_json }}"
  register: weft_tunnels
  changed_when: false
  check_mode: false
  failed_when: false
  when:
    - weft_identity is reachable and weft_state == 'present' and weft_plan.peers | length > 1
    - not ansible_check_mode or weft_plan.isSettled

- name: Stop when a tunnel does not work
  ansible.builtin.debug:
    msg: "{{ weft_tunnels.stdout_lines or ['The tunnels could not be tried.'] + weft_tunnels.stderr_lines }}"
  failed_when: true
  when: weft_tunnels.stdout | default('') | length > 0 or weft_tunnels.rc | default(0) != 0
