---
weft_argv: [weft, --instance, "{{ weft_instance }}"]
weft_inventory: "{{ weft_argv + ['inventory'] }}"
weft_dry_run: "{{ ['--dry-run'] if ansible_check_mode else [] }}"
weft_waiting: [--wait, "{{ weft_plan.waitSeconds }}s"]
weft_ask: [sh, -c, "{{ lookup('ansible.builtin.file', 'ask') }}", ask, "{{ weft_instance }}"]
# Where there is no python3 on the path, the shell's parent is the Python that Ansible has found.
weft_python: [sh, -c, 'exec "$(command -v python3 || readlink /proc/$PPID/exe)" -I -c "$@"', python]

# What the hosts have last reported.
weft_host_report: "{{ weft_answer.stdout | default('{}', true) | from_json }}"
weft_me: "{{ weft_identity.stdout | default('{}', true) | from_json | combine(weft_host_report) }}"
weft_is_installed: "{{ weft_me.isInstalled | default(true) }}"
weft_needs_invite: "{{ not weft_me.inNetwork or weft_me.standing | default('') in ['joining', 'revoked'] }}"

weft_plan: "{{ weft_planned.stdout | default('{}', true) | from_json }}"
weft_host: "{{ weft_plan.hosts[inventory_hostname] }}"
# The founder has to stay until it has done its part for the others.
weft_host_now: "{{ {} if weft_state == 'absent' and inventory_hostname == weft_founder else weft_host }}"

# Each package with its file on the controller, if it comes from one.
weft_packages: "{{ {'weft': weft_package} | combine({'weft-chat': weft_chat_package} if weft_chat | default(false) | bool else {}) }}"
weft_apt_names: |
  {% for name, file in weft_packages.items() %}
  - {{ '/var/cache/apt/' ~ name ~ '.deb' if file else name ~ ('=' ~ weft_version if weft_version else '') }}
  {% endfor %}
weft_tarball_file: "{{ query('ansible.builtin.fileglob', weft_tarball) | first }}"
weft_is_outdated: >-
  {{ weft_state == 'present' and (not weft_is_installed or (weft_installed.stdout != weft_offered.stdout if weft_tarball
  else weft_missing.stdout | default('not copied yet') | length > 0)) }}
weft_phrase_on_host: /var/lib/weft/{{ weft_instance }}/recovery-phrase
