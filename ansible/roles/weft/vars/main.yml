---
weft_argv: [weft, --instance, "{{ weft_instance }}"]
weft_dry_run: "{{ ['--dry-run'] if ansible_check_mode else [] }}"
weft_ask: [sh, -c, "{{ lookup('ansible.builtin.file', 'ask') }}", ask, "{{ weft_instance }}"]

# What the hosts have last reported.
weft_me: "{{ weft_answer.stdout | default('{}', true) | from_json }}"
weft_founder_me: >-
  {{ hostvars[ansible_play_batch | first].weft_founder_answer.stdout | default(hostvars[weft_founder].weft_answer.stdout)
  | default('{}', true) | from_json }}
weft_is_installed: "{{ weft_me.isInstalled | default(true) }}"
weft_is_older: "{{ weft_me.isOlder | default(false) }}"
weft_founder_is_older: "{{ weft_founder_me.isOlder | default(false) }}"
weft_name: >-
  {{ weft_all_settings.name | default(weft_me.name) | default(weft_me.nodeName, true) | default(weft_me.hostName, true)
  | default(inventory_hostname_short) | string | lower }}
weft_needs_invite: "{{ not weft_me.inNetwork or weft_me.standing | default('') in ['joining', 'revoked'] }}"

weft_all_settings: "{{ weft_settings | combine(weft_host_settings) }}"
weft_host: "{{ lookup('ansible.builtin.template', 'host.j2') | from_yaml }}"
# The founder has to stay until it has done its part for the others.
weft_leaves_last: "{{ weft_state == 'absent' and inventory_hostname == weft_founder }}"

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
