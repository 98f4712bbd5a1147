---
- name: Change the host, and stop the rollout if that fails
  any_errors_fatal: true
  block:
    - name: Install Weft
      ansible.builtin.import_tasks: install.yml
      when: weft_is_outdated and not ansible_check_mode

    - name: Ask the new Weft who this host is
      ansible.builtin.include_tasks: ask.yml
      when: weft_is_outdated and not ansible_check_mode

    - name: Say that Weft would be installed
      ansible.builtin.debug:
        msg: "{{ inventory_hostname }} would get {{ weft_tarball or weft_packages | join(' and ') }}."
      changed_when: true
      when: weft_is_outdated and ansible_check_mode

    - name: Match the host
      ansible.builtin.import_tasks: match.yml
