---
# Not cache_valid_time: it goes by the folder's age, so it takes the emptied lists of a new image for fresh ones.
- name: Fetch apt's lists
  ansible.builtin.apt:
    update_cache: true
    lock_timeout: 300
  changed_when: false
  when: not ansible_check_mode
