---
# weft-chat setup restarts the daemon, so it runs only where the daemon does not run for this user.
- name: Set up or stop the chat
  ansible.builtin.shell: |
    unit=weft-chat@{{ weft_instance }}.service user={{ (weft_chat_user if weft_chat | bool else '') | quote }}
    if [ "$(systemctl show --value --property=User "$unit")" = "$user" ]; then
      if [ -z "$user" ] || systemctl is-active --quiet "$unit"; then exit; fi
    fi
    echo changed
    {% if not ansible_check_mode %}
    weft-chat setup --instance {{ weft_instance }} {{ '--user "$user"' if weft_chat | bool else '--remove' }}
    {% endif %}
  register: weft_chat_setup
  check_mode: false
  changed_when: weft_chat_setup.stdout | length > 0
