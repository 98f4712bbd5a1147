---
argument_specs:
  main:
    short_description: Brings a host into a Weft network, keeps it there, or takes it out
    options:
      weft_founder:
        type: str
        required: true
        description: >-
          The host that founds the network where there is none, and that invites the others. It also signs the decisions. Once the
          network is there, any owner can take its place, and an admin as long as it only has to invite.
      weft_state:
        type: str
        choices: [present, absent]
        default: present
        description: >-
          Whether the host is to be a member. An absent one leaves, and keeps the package. If it is off or was wiped, the member
          that it was is revoked.
      weft_group:
        type: str
        default: weft
        description: The inventory's group of all hosts of this network.
      weft_instance:
        type: str
        default: weft
        description: What the network is called on the host, for a host in several (weft --instance NAME).
      weft_network:
        type: str
        default: weft
        description: What people call the network. Counts when it is founded.
      weft_range:
        type: str
        default: 10.86.0.0/16
        description: IPv4 addresses inside the mesh. Counts when the network is founded.
      weft_admin:
        type: bool
        description: Whether the host may invite others. False does not demote an owner. Unless it is set, the role is left alone.
      weft_owner:
        type: bool
        description: Whether the host is an owner, which can take the place of weft_founder. Unless it is set, the role is left alone.
      weft_prune:
        type: bool
        default: false
        description: >-
          Whether the members, roles, offers, exits, names and settings that the inventory does not mention are removed. Access rules
          never are.
      weft_at_once:
        type: int
        default: 1
        description: On how many hosts a running agent is upgraded or changed at once. The run stops at the first of them that fails.
      weft_wait:
        type: str
        default: 60s
        description: How long the run waits for a host to be seen alive or dead, to confirm the decisions, or to answer through its tunnel.
      weft_invite_valid:
        type: str
        default: 10m
        description: For how long an invite is good that nobody has used, 1m or more. Each lets one host in.
      weft_replace:
        type: bool
        default: false
        description: >-
          Whether a host that was reinstalled or revoked takes the place of the member that it was: its name, addresses and
          place in the rules. Where weft_founder is an admin, that member is only revoked, and the host does not join unless it can be.
      weft_member:
        type: str
        default: ""
        description: >-
          The member that a wiped or silent host was, by its name or id, or none. It counts only where the role has no note of that,
          and then the run asks for it.
      weft_recovery_file:
        type: str
        description: >-
          The file on the controller into which the recovery phrase is moved. Choose one outside any repository. Unless it
          is set, the phrase stays on the founder.
      weft_tarball:
        type: str
        default: ""
        description: >-
          The tarball on the controller, a path or a pattern that one file matches. If it is set, it is installed instead of a package.
      weft_package:
        type: str
        default: ""
        description: >-
          The package on the controller, a path or a pattern that one file matches. Empty for the one of the host's apt sources.
      weft_package_state:
        type: str
        choices: [present, latest]
        default: present
        description: Whether the package of the apt sources is upgraded, too.
      weft_version:
        type: str
        default: ""
        description: The version to install from the apt sources, even if it is older than the host's. Empty for any.
      weft_chat:
        type: bool
        description: Whether the chat is installed too, and its daemon runs for weft_chat_user. Unless it is set, it is left alone.
      weft_chat_package:
        type: str
        description: >-
          The chat's package on the controller. Unless it is set, the package comes from where Weft's does: from the file weft-chat_…
          beside weft_package, or from the apt sources.
      weft_chat_user:
        type: str
        description: The user whose chat it is; ansible_user unless it is set. Through the chat, that user can do whatever the host may.
      weft_apt_source:
        type: str
        default: ""
        description: An apt source to add, in one line (deb [signed-by=/etc/apt/keyrings/weft.asc] URL SUITE COMPONENT).
      weft_apt_key:
        type: str
        default: ""
        description: Its key on the controller, in ASCII. It goes to /etc/apt/keyrings/weft.asc.
      weft_settings:
        type: dict
        default: {}
        description: >-
          Settings of the agent, as in its settings file, the table rules included. One that is taken out gets its default again,
          except for rules. Those that were set on the host are left alone.
      weft_host_settings:
        type: dict
        default: {}
        description: Those of a single host; they win.
      weft_routes:
        type: list
        elements: raw
        default: []
        description: >-
          The networks that this host routes, which the founder approves. Each is a range, or a dictionary with range and
          optionally as or site_to_site. A route that is taken out of the list stays until weft_prune.
      weft_offers_exit:
        type: bool
        description: Whether this host offers itself as an exit, which the founder approves. Unless it is set, an offer is left alone.
      weft_exit:
        type: str
        default: ""
        description: The member or host that this host uses as its exit, or none. If it is empty, the host's choice is left alone.
      weft_domain:
        type: str
        default: ""
        description: >-
          The network's own domain, or none. If it is empty, the domain is left alone. weft_founder signs it, and must be an owner. A
          host uses a public domain only if acceptDomains in its settings lists it.
      weft_aliases:
        type: dict
        default: {}
        description: Maps each alias to a member or a host, or to an empty value to remove it. Other aliases are left alone.
      weft_dns:
        type: dict
        default: {}
        description: >-
          Maps each domain, or "." for all, to its DNS servers, which are members or addresses, or to an empty list to remove them.
          Other domains are left alone.
      weft_rules_file:
        type: str
        default: ""
        description: >-
          The network's access rules, as a file on the controller. weft_founder signs them, and must be an owner. Without a file, the
          rules are left alone.
      weft_rules_if_version:
        type: str
        default: ""
        description: Change the rules only if those in force have this version, which weft rules --json prints.
      weft_rules_if_nobody_gains:
        type: bool
        default: false
        description: Change the rules only if nobody gains access by it.
      weft_rules_override:
        type: bool
        default: false
        description: Sign the rules, and the other decisions of the founder, even if that breaks an expect line.
