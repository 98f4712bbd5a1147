---
# weft-chat setup restarts the daemon, so it runs only where the daemon does not run for this user.
- name: Set up the chat
  ansible.builtin.shell: |
    unit=weft-chat@{{ weft_instance }}.service user={{ weft_chat_user | quote }}
    [ "$(systemctl show --value --property=User "$unit")" = "$user" ] && systemctl is-active --quiet "$unit" && exit
    echo "The chat of $user is set up."
    {{ 'true' if ansible_check_mode else 'weft-chat setup --instance ' ~ weft_instance ~ ' --user "$user"' }}
  register: weft_chat_setup
  check_mode: false
  changed_when: weft_chat_setup.stdout | length > 0
