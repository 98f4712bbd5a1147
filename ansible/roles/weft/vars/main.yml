---
# Whether the host is in a network: the program knows. A host without the program may still hold the keys of a member.
weft_ask: >-
  if command -v weft >/dev/null; then
  weft --instance {{ weft_instance }} whoami --json;
  elif [ -n "$(ls -A /var/lib/weft 2>/dev/null)" ]; then
  echo "there is state in /var/lib/weft, but no weft command that could read it: install the package first" >&2; exit 1;
  else echo '{"inNetwork": false, "isInstalled": false}'; fi
weft_me: "{{ weft_answer.stdout | from_json }}"
weft_is_installed: "{{ weft_me.isInstalled | default(true) }}"
weft_is_new: "{{ not weft_command.stat.exists }}"
weft_tarball_file: "{{ query('ansible.builtin.fileglob', weft_tarball) | first }}"
weft_all_settings: "{{ weft_settings | combine(weft_host_settings) }}"
weft_settings_file: /etc/weft/{{ weft_instance }}.toml
weft_unit: weft@{{ weft_instance }}.service
