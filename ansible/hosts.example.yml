---
# Copy this, put your machines in, and run: ansible-playbook -i hosts.yml weft.yml
weft:
  hosts:
    node1:
      ansible_host: 192.0.2.11
      weft_owner: true
    node2:
      ansible_host: 192.0.2.12
      weft_owner: true # can take the place of node1, and bring it back after a reinstallation
    node3:
      ansible_host: 192.0.2.13
      weft_host_settings:
        endpoints: ["203.0.113.7:51820"]
  vars:
    weft_founder: node1
    weft_network: office
    # What ./run package made. Without it, the package comes from the hosts' apt sources.
    weft_package: "{{ playbook_dir }}/../target/packages/weft_*_all.deb"
