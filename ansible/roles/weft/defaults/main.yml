---
weft_state: present
weft_group: weft
weft_instance: weft
weft_network: weft
weft_range: 10.86.0.0/16
weft_invite_valid: 10m
weft_replace: false
weft_member: ""
weft_prune: false
weft_at_once: 1
weft_wait: 60s
weft_recovery_file: ""
weft_tarball: ""
weft_package: ""
weft_package_state: present
weft_version: ""
weft_chat_package: "{{ weft_package | regex_replace('weft(?=[^/]*$)', 'weft-chat') }}"
weft_chat_user: "{{ ansible_user | default('root') }}"
weft_apt_source: ""
weft_apt_key: ""
weft_settings: {}
weft_host_settings: {}
weft_routes: []
weft_exit: ""
weft_domain: ""
weft_aliases: {}
weft_dns: {}
weft_rules_file: ""
weft_rules_if_version: ""
weft_rules_if_nobody_gains: false
weft_rules_override: false
