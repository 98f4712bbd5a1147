---
# Whether the host is in a network: the program knows. A host without the program may still hold the keys of a member.
weft_ask: >-
  if command -v weft >/dev/null; then
  weft --instance {{ weft_instance }} whoami --json;
  elif [ -n "$(ls -A /var/lib/weft 2>/dev/null)" ]; then
  echo "there is state in /var/lib/weft, but no weft command that could read it: install the package first" >&2; exit 1;
  else echo '{"inNetwork": false, "isInstalled": false}'; fi
# A slow machine's agent may be too busy to answer; its standing is then unknown.
weft_me: >-
  {{ weft_answer.stdout | default('{"standing": null}', true) | from_json }}
weft_is_installed: "{{ weft_me.isInstalled | default(true) }}"
# Each package with its file on the controller, if it comes from one.
weft_packages: "{{ {'weft': weft_package} | combine({'weft-chat': weft_chat_package} if weft_chat | bool else {}) }}"
weft_tarball_file: "{{ query('ansible.builtin.fileglob', weft_tarball) | first }}"
weft_all_settings: "{{ weft_settings | combine(weft_host_settings) }}"
weft_settings_file: /etc/weft/{{ weft_instance }}.toml
# What weft init and weft join may save in the settings. They put it first, and so does the template.
weft_saved_keys: [publicEndpoint, interface, listenPort, controlPort, httpListen]
weft_saved_lines: >-
  {{ (weft_present.content | default('') | b64decode).split('# Written by Ansible')[0].splitlines()
  | select('match', '(' ~ weft_saved_keys | difference(weft_all_settings | list) | join('|') ~ ') *=') | list }}
weft_phrase_on_host: /var/lib/weft/{{ weft_instance }}/recovery-phrase
# As the agent derives it from the host name.
weft_name: >-
  {{ weft_all_settings.name | default(weft_me.nodeName | default(none), true)
  | default((weft_uname.stdout.split('.')[0] | lower | regex_replace('[^a-z0-9-]', '-')).strip('-'), true) }}
weft_former: >-
  {{ (weft_known.stdout | default('{"members": []}', true) | from_json).members | selectattr('name', 'eq', weft_name) | list }}
weft_invite: >-
  {{ ['weft', '--instance', weft_instance, 'invite', '--valid', weft_invite_valid] + (['--admin'] if weft_admin | bool else []) }}
weft_unit: weft@{{ weft_instance }}.service
weft_argv: [weft, --instance, "{{ weft_instance }}"]
weft_rules_text: "{{ lookup('ansible.builtin.file', weft_rules_file) }}"
weft_rules_plan: "{{ weft_rules_checked.stdout | default('{}', true) | from_json }}"
weft_rules_gains: "{{ weft_rules_plan.changes | selectattr('kind', 'eq', 'gains') | map(attribute='text') | list }}"
weft_have_all_joined: >-
  {{ ansible_play_hosts | map('extract', hostvars, ['weft_answer', 'stdout']) | map('default', '{}', true) | map('from_json')
  | map(attribute='inNetwork', default=false) is all }}
