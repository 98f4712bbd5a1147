package dev.weft.agent.finding;

import dev.weft.controlplane.Member;
import dev.weft.program.command.Remedy;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * Every kind of finding, with its symptom, severity, cause and advice. Programs rely on the {@linkplain #word words},
 * so a constant is never renamed. {@code docs/4-troubleshoot/troubleshooting.md} is generated from this list.
 */
public enum Code {
    AGENT_STOPPED(
            Symptom.START,
            Severity.WARNING,
            "The machine belongs to a network, but its agent is not running. Existing tunnels go on working, but"
                    + " they follow no change.",
            "Start the agent with 'weft up', which says why if it ends again. A machine that has left needs a new invite.",
            Remedy.here("To start it", "weft up")),
    NO_NETWORK(
            Symptom.START,
            Severity.NOTE,
            "This instance has no state folder yet.",
            "Create a network with 'weft init', or join one with 'weft join'. If the machine has one under"
                    + " another name, add '--instance NAME'.",
            Remedy.here("To create one", "weft init")
                    .and(Remedy.here("To join one", "weft join"))
                    .and(Remedy.here("If it stands in for a machine that has a backup", "weft restore FILE"))),
    SETTINGS_INVALID(
            Symptom.START,
            Severity.WARNING,
            "The settings file cannot be read, or one of its values is not allowed.",
            "Give the setting a valid value with 'weft config set KEY VALUE', or its default with 'weft config unset KEY'. Correct any other line in an editor, and run 'weft up'."),
    SETTINGS_CHANGED(
            Symptom.START,
            Severity.NOTE,
            "The settings file has been changed since the agent read it.",
            "Apply it with 'weft up'. The tunnels stay up.",
            Remedy.here("To apply the file", "weft up")),
    STATE_DAMAGED(
            Symptom.START,
            Severity.WARNING,
            "A file in the state folder is missing, truncated or otherwise damaged. Weft never resets it by"
                    + " itself.",
            "Restore a backup with 'weft restore FILE', or put the folder aside and join again with an invite from 'weft replace NODE'."),
    JOURNAL_DAMAGED(
            Symptom.MACHINE,
            Severity.WARNING,
            "The journal of what this machine has seen cannot be read. Activity and undelivered alerts do not outlast a restart. The membership is not affected.",
            "Delete the file, and run 'weft restart'. A new journal begins with the latest decisions in the ledger."),
    HOOK_FAILING(
            Symptom.MEMBERSHIP,
            Severity.WARNING,
            "The program that 'onEvent' names is missing, is unfit to be run, or has failed, so nobody may hear of a member's failure. A backup does not hold it.",
            "Install or mend the program, or do without it by 'weft config unset onEvent'. Waiting alerts are tried again within an hour, or at once after 'weft restart'."),
    ALERTS_WAITING(
            Symptom.MEMBERSHIP,
            Severity.WARNING,
            "An address from 'weft alert add' has not taken the last message. Its alerts wait, and are tried again within an hour.",
            "Mend the receiver, and run 'weft alert test', after which they go out at once. Or take the address away with 'weft alert remove N'."),
    STATE_UNREADABLE(
            Symptom.START,
            Severity.WARNING,
            "A file in the state folder could not be read, so nothing is known about its content.",
            "Remove the cause that the finding names, and keep the file."),
    PROGRAMS_MISSING(
            Symptom.START,
            Severity.WARNING,
            "The agent needs the programs ip and wg, and the right to configure the network.",
            "Install iproute2 and wireguard-tools, and run the agent through its systemd unit or as root."),
    WIREGUARD_MISSING(
            Symptom.START,
            Severity.WARNING,
            "The kernel has no WireGuard module, and wireguard-go is not installed or cannot open /dev/net/tun.",
            "Install wireguard-go and provide that device, or boot a kernel that has the module."),
    PORT_TAKEN(
            Symptom.START,
            Severity.WARNING,
            "Another program or interface holds a UDP port that the agent needs.",
            "Stop that program, or choose another port with 'weft config set listenPort PORT' or 'weft config set controlPort PORT'."),
    HTTP_PORT_TAKEN(
            Symptom.START,
            Severity.NOTE,
            "Another program holds the TCP port on which the agent serves its page and its metrics.",
            "Stop that program, or choose another port with 'weft config set httpListen 127.0.0.1:PORT'."),
    NOT_PERMITTED(
            Symptom.START,
            Severity.NOTE,
            "This user may not use the agent's socket or read its state folder, or the agent gave no usable"
                    + " answer.",
            "Run the command as root, or join the group 'weft' and log in again.",
            Remedy.here("", "weft doctor")),
    AGENT_OUTDATED(
            Symptom.START,
            Severity.NOTE,
            "The running agent has another version than this command, as it does between an upgrade and the next"
                    + " restart.",
            "Restart the agent with 'weft restart'. Its tunnels stay up. Without the service, stop the agent and start it again.",
            Remedy.here("", "weft restart")),
    AGENT_STUCK(
            Symptom.START,
            Severity.WARNING,
            "One of the agent's tasks has stopped responding, keeps failing or has ended, so what the agent shows may be"
                    + " out of date. A task usually stops responding because the disk hangs or the machine is swapping.",
            "Check the disk and the memory, look for task.failed in the log, then run 'weft restart'. Under systemd, the"
                    + " watchdog restarts an agent whose event loop hangs."),

    NOT_A_MEMBER(
            Symptom.MEMBERSHIP,
            Severity.WARNING,
            "This machine has not finished joining, or it has been refused or revoked.",
            "While it joins, check that it can reach the addresses that are named on UDP, and that the inviter's"
                    + " agent runs. After a refusal or a revocation, join with a new invite."),
    MEMBERS_DEAD(
            Symptom.MEMBERSHIP,
            Severity.NOTE,
            "The agents of these members are not heard from: they are stopped, switched off or cut off.",
            "None is needed for a machine that is merely off; 'weft explain NODE' says since when. If it is lost, restore its backup, or let a new machine take its place with 'weft replace NODE'. 'weft revoke NODE' removes it without a successor."),
    MEMBER_NEEDED(
            Symptom.MEMBERSHIP,
            Severity.WARNING,
            "A member does not answer, and no other does its work as a relay, a gateway, a router, an exit, a DNS server or the only public machine.",
            "Switch it on, and check its connection. If it or this machine has a new address, use 'weft locate'. If it is lost, restore its backup, or let a new machine take its place with 'weft replace NODE'."),
    MACHINE_OFFLINE(
            Symptom.MEMBERSHIP,
            Severity.WARNING,
            "This machine has no working route to the internet, nor to a member that it misses.",
            "Connect this machine: check its cable or Wi-Fi, and its default route with 'ip route'."),
    MEMBERS_UNREACHABLE(
            Symptom.MEMBERSHIP,
            Severity.WARNING,
            "No other member answers. They may be off, they may have changed their addresses while this machine was"
                    + " away or changed its own, or this machine's connection or firewall may be at fault.",
            "If you know where one member is now, run `weft locate NODE HOST`. Otherwise check that this machine is"
                    + " online, and that it may send and receive UDP on the control port, 51821 by default."),
    AGENT_DOWN(
            Symptom.MEMBERSHIP,
            Severity.WARNING,
            "The member's machine answers, but its agent is stopped or cannot be reached. It learns of no new"
                    + " member, revocation or rule.",
            "Run 'weft doctor' on that machine, and start its agent with 'weft up'."),
    MEMBER_UNREPORTED(
            Symptom.MEMBERSHIP,
            Severity.WARNING,
            "The member's agent runs and its tunnel works, but the coordinator does not hear from it, and so reports it as dead.",
            "'weft plane' on that machine says what keeps it from the coordinator."),
    CONTROL_PORT_BLOCKED(
            Symptom.MEMBERSHIP,
            Severity.WARNING,
            "Agents answer each other only inside their tunnel, so a firewall probably drops the control port. If"
                    + " the tunnel breaks, they cannot repair it.",
            "Open the control port, UDP 51821 by default, on both machines and on the way between them."),
    PLANE_STALE(
            Symptom.MEMBERSHIP,
            Severity.WARNING,
            "The control plane in use does not hear from its coordinator or cannot read its members file, or this"
                    + " machine could not follow a switch of planes.",
            "'weft plane' shows the source. Repair it, or go back with 'weft plane use gossip'.",
            Remedy.here("To do without that plane", "weft plane use gossip")),
    CLONED(
            Symptom.MEMBERSHIP,
            Severity.ERROR,
            "Another machine runs with this machine's keys, as happens when a disk is copied. The two take"
                    + " packets away from each other.",
            "On the copy, run 'weft join --new-identity' with a new invite. Do not run 'weft leave', which would"
                    + " remove both."),
    MEMBER_RESTARTING(
            Symptom.MEMBERSHIP,
            Severity.WARNING,
            "A member's agent has ended and started again five times, each within three minutes of the last.",
            "Read its log there, with 'journalctl -u weft@weft'. The warning ends three minutes after the last restart."),
    MEMBER_CLONED(
            Symptom.MEMBERSHIP,
            Severity.WARNING,
            "Two machines run with one member's keys, because its disk was copied or its keys were stolen.",
            "On the copy, run 'weft join --new-identity' with a new invite. If nobody made a copy, revoke the"
                    + " member."),
    RESTORED_ELSEWHERE(
            Symptom.MEMBERSHIP,
            Severity.NOTE,
            "This machine was restored at another address. A member behind a NAT cannot be called, and goes on calling the former address.",
            "Run 'weft locate NODE ADDRESS' on that member, with this machine's name and new address."),
    FORK(
            Symptom.MEMBERSHIP,
            Severity.NOTE,
            "A member signed different entries with the same number, because its state was copied or restored"
                    + " from an old backup.",
            "If only one machine runs with those keys, it does no harm, and 'weft accept-fork NODE' on an owner ends this note. Give a copy its own identity with"
                    + " 'weft join --new-identity', and revoke a member whose keys were stolen."),

    OVER_TCP(
            Symptom.TUNNELS,
            Severity.NOTE,
            "UDP does not get through, so this machine is connected over TCP. That is slower, and works only while"
                    + " both agents run.",
            "None is needed. The agent returns to UDP when a firewall lets it out."),
    TCP_FAILED(
            Symptom.TUNNELS,
            Severity.WARNING,
            "No member that offers TCP is reached over UDP, and the connection over TCP fails too.",
            "Check that the member is up, and its setting 'tcpUrl'. If this network has a proxy, give the service HTTPS_PROXY with 'systemctl edit weft@', and run 'weft restart'."),
    TCP_NOT_ACCEPTING(
            Symptom.TUNNELS,
            Severity.WARNING,
            "This machine offers TCP, but cannot listen on the port or has no room for more members.",
            "For a port below 1024, add CAP_NET_BIND_SERVICE to AmbientCapabilities and CapabilityBoundingSet with"
                    + " 'systemctl edit weft@'. If a web server has the port, let it pass the URL on to the address"
                    + " in 'tcpListen'."),
    INTERFACE_BROKEN(
            Symptom.TUNNELS,
            Severity.WARNING,
            "The agent cannot make the WireGuard interface match the membership. It keeps trying.",
            "'weft plan' shows what is left to do, and the message quotes the command that failed. Remove what"
                    + " keeps that command from working."),
    RELAY_FAILED(
            Symptom.TUNNELS,
            Severity.WARNING,
            "This machine is a relay, but cannot set up the table or the rules for that. Its own tunnels are unaffected.",
            "Mend what the message names, usually a missing nft, or run 'weft config set relay false'. The agent keeps trying."),
    BEHIND_NAT(
            Symptom.TUNNELS,
            Severity.NOTE,
            "A router translates this machine's address. Behind an easy NAT most paths are direct; behind a symmetric"
                    + " one, other members behind NATs are reached through a relay.",
            "Nothing, while the tunnels work. For more direct paths, allow UPnP on the router, or forward both UDP ports and run 'weft config set publicEndpoint HOST'. Behind a double NAT, both routers must forward them."),
    IPV4_UNREACHABLE(
            Symptom.TUNNELS,
            Severity.WARNING,
            "This machine has only IPv6, a silent member has no public IPv6 address, and no translator (NAT64) was found.",
            "Use the network's own name server, since only that reveals its translator. Otherwise give one of the two"
                    + " the other's address family, or join and relay through a member that has both."),
    RELAYS_BY_DEFAULT(
            Symptom.TUNNELS,
            Severity.NOTE,
            "Other members reach this machine directly, so it passes on the encrypted traffic of pairs that have no"
                    + " direct path. That uses its bandwidth.",
            "Decline with 'weft config set relay false', or keep it without this note with 'weft config set relay true'.",
            Remedy.here("To decline", "weft config set relay false")),
    NO_TUNNEL_WORKS(
            Symptom.TUNNELS,
            Severity.WARNING,
            "All members are alive and no tunnel to them works, so a firewall on this side probably drops"
                    + " WireGuard's packets.",
            "Open the WireGuard port, UDP 51820 by default, on this machine and on its way out."),
    TUNNEL_UNANSWERED(
            Symptom.TUNNELS,
            Severity.WARNING,
            "No WireGuard handshake with the member succeeds. Its port is blocked, both machines are behind"
                    + " NATs that allow no direct path, or it has lost its way to the internet, and only the members in"
                    + " its LAN still hear it.",
            "Open or forward the WireGuard port, UDP 51820 by default, on one side, or run 'weft config set relay true' on a member that both can reach."),
    TUNNEL_SILENT(
            Symptom.TUNNELS,
            Severity.WARNING,
            "The tunnel has a session, but probes through it get no answer. The member drops packets from the"
                    + " mesh, or its port has been blocked since the handshake.",
            "On that member, accept packets on the mesh interface, and check that its WireGuard port is still"
                    + " open."),
    RELAY_SILENT(
            Symptom.TUNNELS,
            Severity.WARNING,
            "The tunnel goes through a relay, and nothing comes back.",
            "On the relay, allow forwarding from the mesh interface to itself."),
    IPV6_BLOCKED(
            Symptom.TUNNELS,
            Severity.WARNING,
            "IPv4 passes through the tunnel and IPv6 does not. Names are not affected while they stand for IPv4"
                    + " addresses.",
            "Accept IPv6 on the mesh interface of both machines."),
    PEER_SKIPPED(
            Symptom.TUNNELS,
            Severity.WARNING,
            "The member announces something that cannot be used, such as the WireGuard key of another member.",
            "Run 'weft rotate-key' on that member if its key is the cause. Revoke it if you do not trust it."),
    ROUTE_CONFLICT(
            Symptom.TUNNELS,
            Severity.WARNING,
            "A route or a routing rule of another program takes traffic that belongs to the mesh.",
            "Remove that route, exempt the mesh range in the program that made it, or give that network another"
                    + " range."),
    RANGE_SHARED(
            Symptom.TUNNELS,
            Severity.NOTE,
            "Another network of this machine, such as a Wi-Fi or a second mesh, uses addresses from the mesh's IPv4 range. Where one of its hosts has a member's address, the member wins.",
            "None is needed. To reach such a host instead, run 'weft route decline ADDRESS'."),
    ADDRESS_LOST(
            Symptom.TUNNELS,
            Severity.WARNING,
            "Another network of this machine needs a member's IPv4 address, for example for its gateway. Connections to that address fail. That member cannot relay for this machine.",
            "Use the member's name, which stands for its IPv6 address for as long as this lasts. To reach the local host at that address, run 'weft route decline ADDRESS'."),
    FIREWALL_CLOSED(
            Symptom.TUNNELS,
            Severity.NOTE,
            "This machine's firewall drops incoming packets by default and has no rule for the agent's ports."
                    + " Other members cannot open a tunnel to it.",
            "Run 'sudo weft doctor --fix', or accept UDP on the two ports. A machine that only connects outwards"
                    + " can do without."),
    MEMBERS_FILTERED(
            Symptom.TUNNELS,
            Severity.NOTE,
            "This machine's firewall treats the mesh like any other network, so members reach only the ports that it has opened.",
            "None is needed if that is intended. 'sudo weft doctor --fix' opens the mesh interface, and leaves it to Weft's access rules who reaches which port."),
    FIREWALL_UNKNOWN(
            Symptom.TUNNELS,
            Severity.NOTE,
            "The firewall's rules could not be read.",
            "Run 'weft doctor' as root, with nft installed."),

    ROUTING_FAILED(
            Symptom.ROUTES,
            Severity.WARNING,
            "The agent cannot set up a route, an exit, the interface for guests or the guard of the mesh's addresses. The members' own tunnels are unaffected.",
            "Mend what the message names, such as a missing nft or a taken 'guestPort'. The agent keeps trying."),
    NETWORK_UNREACHABLE(
            Symptom.ROUTES,
            Severity.WARNING,
            "This machine routes a network that it was attached to, but its cable is out or its address there is gone. It refuses that network's packets rather than send them to its provider, and the members change to another router.",
            "Reconnect it. If that network is now reached through the default gateway, add a route for it with 'ip route add', or withdraw the offer and make it again."),
    WAY_BLOCKED(
            Symptom.ROUTES,
            Severity.WARNING,
            "The kernel says that packets of a route, an exit or a guest would not get through this machine: a route is missing, an interface has no link, or another program's routing rule or rp_filter is in the way.",
            "'ip route' and 'ip rule' show them. Restore the route or the link, or give the other program's rule a priority above 26000."),
    ROUTE_UNUSABLE(
            Symptom.ROUTES,
            Severity.WARNING,
            "The router of a range says that it cannot forward, and no other router stands in.",
            "Run 'weft doctor' on that router, which names the remedy."),
    GUEST_CUT_OFF(
            Symptom.ROUTES,
            Severity.NOTE,
            "A guest's configuration names one gateway, by its address and key. That gateway has moved, has lost the key, does not answer, or is no longer a member.",
            "Bring the gateway back, or replace it. If it has another address or key, run 'weft guest renew NAME' on an owner, and give the device the new code; --via chooses another gateway."),
    ROUTE_UNAPPROVED(
            Symptom.ROUTES,
            Severity.NOTE,
            "A member offers a route or an exit, which has no effect until an owner approves it.",
            "Approve it on an owner, or withdraw it with 'weft route remove' or 'weft exit remove'."),
    FORWARDING_BLOCKED(
            Symptom.ROUTES,
            Severity.WARNING,
            "This machine is a router, an exit, a gateway or a relay, but Docker, ufw, firewalld or another packet filter drops packets that it should pass. The agent notices when the first ones are dropped, and 'weft doctor' reads it from the firewall's rules.",
            "Run 'sudo weft doctor --fix', which changes ufw, firewalld or Docker. For other firewalls it prints the rules, which you add to their saved configuration. Weft's own tables still limit where packets go.",
            Remedies.REPAIR),
    HOSTS_STRANDED(
            Symptom.ROUTES,
            Severity.WARNING,
            "This machine uses an exit, and is the gateway of a LAN or of virtual machines. Its firewall passes or translates their packets only for its uplink, so the exit does not carry them.",
            "On this machine, run 'sudo weft route add RANGE --site-to-site', and have an owner approve it. That also connects those hosts with the members, as far as the rules allow. Or let the firewall masquerade them on the mesh interface too."),
    IPV6_NOT_FORWARDED(
            Symptom.ROUTES,
            Severity.WARNING,
            "This machine routes an IPv6 range, but its kernel forwards no IPv6. The agent leaves that setting alone, because it affects every interface.",
            "Run 'sudo weft doctor --fix'. It sets accept_ra=2 where the machine relies on router advertisements, and then net.ipv6.conf.all.forwarding=1.",
            Remedies.REPAIR),
    IPV4_ONLY(
            Symptom.ROUTES,
            Severity.NOTE,
            "This machine is an exit or a gateway, but its kernel forwards no IPv6. The programs of its users fall back to IPv4.",
            "None is needed. For IPv6, run 'sudo weft doctor --fix'.",
            Remedies.REPAIR),
    PREFERENCE_IGNORED(
            Symptom.ROUTES,
            Severity.WARNING,
            "A preferred host, or one with a given name, has an address that this machine's own connection depends on. Packets for that address stay in the local network.",
            "Offer the route under another range, with 'weft route add RANGE --as RANGE' on its router."),
    ADVERTISEMENTS_IGNORED(
            Symptom.ROUTES,
            Severity.WARNING,
            "The machine got its IPv6 address from router advertisements. While it forwards IPv6, the kernel ignores them unless accept_ra is 2, and removes the default route.",
            "Run 'sudo weft doctor --fix'. The route returns with the next advertisement, which may take ten minutes.",
            Remedies.REPAIR),
    EXIT_IN_USE(
            Symptom.ROUTES,
            Severity.NOTE,
            "This machine sends all traffic for the internet through another member.",
            "None is needed. 'weft exit off' ends it.",
            Remedy.here("To end that", "weft exit off")),
    EXIT_UNUSABLE(
            Symptom.ROUTES,
            Severity.WARNING,
            "The chosen exit does not answer, cannot forward, or is no longer one. Traffic is blocked rather than sent past it.",
            "Name a second exit after it with 'weft exit use', or return to this machine's own connection with 'weft exit off'.",
            Remedy.here("To use this machine's own connection", "weft exit off")),
    NAME_RESERVED(
            Symptom.NAMES,
            Severity.WARNING,
            "A member or a guest has a name that an owner has given to something else, or that a former member had. The name does not lead to it.",
            "Run 'weft config set name NAME' on that member, or free the name with 'weft name remove NAME' on an owner, or remove the guest. If the member took the name on purpose, revoke it."),
    NAME_SHARED(
            Symptom.NAMES,
            Severity.WARNING,
            "Several members have the same name, so each gets its short id added.",
            "Run 'weft config set name NAME' on the member that took the name last, or revoke the member that no longer exists."),
    RENAMED(
            Symptom.NAMES,
            Severity.NOTE,
            "This member has no name in its settings, and took a new host name when its agent started.",
            "Run 'weft config set name NAME' with the former name or the new one. The member then no longer follows its host."),
    SHORT_NAME_UNKNOWN(
            Symptom.NAMES,
            Severity.NOTE,
            "The setting 'shortNames' lists a name that nothing in the network has. A short name does not follow a machine that is renamed.",
            "List the new name with 'weft config add shortNames NAME', and remove the former. To keep that instead, have an owner run 'weft name add FORMER --to NAME'."),
    HOSTS_FILE_FAILED(
            Symptom.NAMES,
            Severity.WARNING,
            "The members' names cannot be written to the hosts file, or read from it.",
            "Run 'weft hosts --apply' as root, which writes the names or says why it cannot. 'weft config set hostsFile FILE' names another file.",
            Remedy.here("", "weft hosts --apply")),
    RESOLVER_PORT_TAKEN(
            Symptom.NAMES,
            Severity.WARNING,
            "The resolver cannot open port 61053 on a mesh address, so wildcards, services and guests' look-ups fail.",
            "Move the program that holds the port; 'ss -lntup' shows it."),
    RESOLVER_UNREGISTERED(
            Symptom.NAMES,
            Severity.WARNING,
            "The resolver is not registered with systemd-resolved, so wildcards and services are not found.",
            "Run 'weft hosts --apply' as root, which registers it or says why it cannot.",
            Remedy.here("", "weft hosts --apply")),
    DNS_OVER_TLS_SUSPENDED(
            Symptom.NAMES,
            Severity.WARNING,
            "An exit's resolver or the network's DNS servers replace those that systemd-resolved asks by DNS over TLS.",
            "To keep TLS, set 'DNS=' to servers on the internet, 'DNSOverTLS=yes' and 'Domains=~.' in /etc/systemd/resolved.conf, restart systemd-resolved, and run 'weft dns decline .' as root."),
    DOMAIN_NOT_ACCEPTED(
            Symptom.NAMES,
            Severity.NOTE,
            "The owners have given the network a domain, or DNS servers for one, that this machine uses only if its"
                    + " root agrees. Names in .weft work all the same.",
            "Run 'weft dns accept', which lets the owners redirect every name in those domains, or 'weft dns decline'."),
    DNS_SERVER_FAILING(
            Symptom.NAMES,
            Severity.WARNING,
            "One of the network's DNS servers cannot be asked. If a domain has no other, its names are not found."
                    + " With 'strictDns' off, queries for '.' go to this machine's usual servers.",
            "Check that the server listens on that address, and that a route, the rules and its firewall let this"
                    + " machine reach port 53. With a strict rp_filter in a LAN of the same range, run 'weft route"
                    + " prefer ADDRESS'. A Pi-hole answers only its own subnets until you run 'sudo pihole-FTL --config"
                    + " dns.listeningMode ALL' on it.",
            Remedy.on(
                    "that server",
                    "Check that it runs and can be reached. If it is a Pi-hole that the internet cannot reach",
                    "pihole-FTL --config dns.listeningMode ALL")),
    DNS_SERVER_CLOSED(
            Symptom.NAMES,
            Severity.WARNING,
            "A decision of the owners keeps this machine from one of the network's DNS servers: the rules, a removed route, or a revocation. The server's own settings are not at fault.",
            "An owner opens the way again as the message says, or names another server with 'weft dns add'.",
            Remedy.PERSON),
    DNS_SERVER_REFUSING(
            Symptom.NAMES,
            Severity.WARNING,
            "One of the network's DNS servers refuses this machine's queries, so names are not found. A Pi-hole does that after"
                    + " 1,000 queries in a minute, and takes a gateway and all its guests for one client.",
            "On a Pi-hole, run 'sudo pihole-FTL --config dns.rateLimit.count 10000'. On another server, allow the mesh's addresses.",
            Remedy.on(
                    "that server",
                    "Let it serve the mesh's addresses. If it is a Pi-hole",
                    "pihole-FTL --config dns.rateLimit.count 10000")),
    DNS_SERVERS_UNUSED(
            Symptom.NAMES,
            Severity.NOTE,
            "The network has DNS servers, but Weft can direct this machine's programs to them only through"
                    + " systemd-resolved.",
            "Run systemd-resolved and leave 'hostsFile' on, or let your own resolver forward the domains to port 61053 of this machine's mesh address. To do without them, run 'weft dns decline DOMAIN'."),
    KNOWN_HOSTS_FAILED(
            Symptom.NAMES,
            Severity.WARNING,
            "The members' SSH host keys cannot be written to the known-hosts file.",
            "Run 'weft hosts --apply' as root, which writes them or says why it cannot.",
            Remedy.here("", "weft hosts --apply")),
    SSH_KEY_UNUSABLE(
            Symptom.NAMES,
            Severity.WARNING,
            "This machine's SSH host key cannot be published.",
            "Name a public Ed25519 key that the agent may read with 'weft config set sshHostKey FILE', or publish none with 'weft config set sshHostKey off'.",
            Remedy.here("To publish no key", "weft config set sshHostKey off")),
    HOSTS_FILE_EMPTY(
            Symptom.NAMES,
            Severity.NOTE,
            "The hosts file holds no names of this network.",
            "Start the agent, which writes them.",
            Remedy.here("", "weft up")),
    NO_PUBLIC_MEMBER(
            Symptom.MEMBERSHIP,
            Severity.NOTE,
            "No member announces a public address or a name, so machines in other networks cannot join or find the members.",
            "Nothing is needed if all machines share a local network. Otherwise forward two UDP ports to one member and run 'weft config set publicEndpoint HOST' there, or have an owner run 'weft rendezvous on'.",
            Remedy.on("an owner", "If no port can be forwarded", "weft rendezvous on")),

    DHT_UNREACHABLE(
            Symptom.MEMBERSHIP,
            Severity.WARNING,
            "The rendezvous is on and somebody is being looked for, but no node of the DHT answers.",
            "Check this machine's IPv4 connection and resolver, and whether a firewall blocks UDP or BitTorrent. An owner can name other nodes with 'weft rendezvous on --bootstrap HOST:PORT'."),

    OUTER_PORTS_UNKNOWN(
            Symptom.MEMBERSHIP,
            Severity.NOTE,
            "The agent cannot learn at which ports its NAT shows it to others, so its records in the DHT hold only the endpoints that it announces.",
            "Install nftables if it is missing. A machine behind a symmetric NAT needs a member with a public address or forwarded ports."),

    INVITER_NOT_FOUND(
            Symptom.MEMBERSHIP,
            Severity.NOTE,
            "This machine was given a token for the rendezvous, but has not found the inviter's record in the DHT.",
            "Check that 'weft rendezvous' on the inviter lists the invite as published, and that the two clocks differ by less than an hour. Otherwise join again with a new invite."),

    ANCHORS_GONE(
            Symptom.MEMBERSHIP,
            Severity.WARNING,
            "All anchors of the rendezvous have left or were revoked, so the members no longer look for each other.",
            "On an owner, name members that are usually on with 'weft rendezvous on MEMBER', or run 'weft rendezvous off'."),

    ENDPOINT_UNRESOLVED(
            Symptom.NAMES,
            Severity.WARNING,
            "A silent member announces a DNS name as its public address, and that name does not resolve.",
            "If no name server answers, check this machine's connection and resolver. Otherwise check the DNS record, or run 'weft config set publicEndpoint HOST' on that member."),

    ENFORCEMENT_FAILED(
            Symptom.RULES,
            Severity.ERROR,
            "This machine cannot apply a revocation or the access rules. It cuts off the members concerned, or"
                    + " all of them, rather than stay open.",
            "The message quotes what failed. Usually nftables has to be installed; the agent recovers by itself"
                    + " once it works."),
    RULES_INEFFECTIVE(
            Symptom.RULES,
            Severity.WARNING,
            "An access rule or a revocation does not work as its author expects: a name or a tag matches nobody,"
                    + " several versions apply at once, or a member does not enforce it.",
            "'weft rules' shows the rules in force. Correct them with 'weft rules edit', or"
                    + " upgrade the members that are named."),
    EXPECTATION_BROKEN(
            Symptom.RULES,
            Severity.WARNING,
            "An expect line of the access rules does not hold. Somebody has overridden it, changes that were made at the same time break it together, or a member that it relies on is gone.",
            "'weft rules log' and 'weft ledger' show what has changed. On an owner, take that back, or correct the rules or the line with 'weft rules edit'."),
    MEMBERS_TOO_OLD(
            Symptom.RULES,
            Severity.WARNING,
            "These members run a version before 0.8. They may ignore some of the owners' decisions, and be more open than the rules say.",
            "Upgrade Weft on them; 'weft members --wide' shows every member's version."),

    PHRASE_ON_DISK(
            Symptom.OWNERS,
            Severity.ADVICE,
            "The recovery phrase is still in the state folder. Whoever steals this machine could take over the"
                    + " network with it.",
            "Write the phrase down, keep it elsewhere, and delete the file."),
    ONLY_OWNER(
            Symptom.OWNERS,
            Severity.NOTE,
            "The network has one owner. Without that machine, it takes its backup or the recovery phrase to change anything. Only 'weft doctor' reports this.",
            "Make a second machine that you trust an owner, with 'weft role set NODE owner'."),
    ONLY_REACHABLE(
            Symptom.OWNERS,
            Severity.NOTE,
            "Only one member can be reached from outside, so members in different places meet through it. 'weft doctor' reports this, and while that member has no DNS name, so does an owner's status: once on a terminal, and always in its details.",
            "Add a second member with a public address or forwarded ports, or run 'weft rendezvous on'. With a DNS name as its 'publicEndpoint', it can at least be found again at another address."),
    GUESTS_BY_ADDRESS(
            Symptom.OWNERS,
            Severity.NOTE,
            "Guests know their gateway by a bare address, so each needs a new code if that changes. Only 'weft doctor' reports this.",
            "Give the gateway a DNS name with 'weft config set publicEndpoint HOST', and run 'weft guest renew NAME' once for each guest. After a change of address, a device then only has to switch its tunnel off and on."),
    BACKUP_OUTDATED(
            Symptom.OWNERS,
            Severity.NOTE,
            "No other member holds a copy of the network's decisions, and no backup is known to have the latest. Only 'weft doctor' reports this.",
            "Run 'weft backup FILE' after each change, and keep the file on another machine. A second member makes that unnecessary."),
    NO_RECOVERY_PHRASE(
            Symptom.OWNERS,
            Severity.ADVICE,
            "The network has no recovery phrase, so it cannot recover from the loss of its owners.",
            "Run 'weft recover --new-phrase' on the founder."),
    DECISIONS_CONFLICT(
            Symptom.OWNERS,
            Severity.WARNING,
            "A guest, a name, an approval or a role was changed on two owners that could not hear each other, or on"
                    + " an owner that was restored from a backup. The stricter outcome holds. Or a machine that was revoked with --since had taken an access away, which its remover had not heard of. That decision no longer counts, and the finding names the command that repeats it.",
            "If that outcome is right, nothing needs doing, and the finding ends after 7 days. Otherwise make the"
                    + " change again."),
    LIMIT_NEAR(
            Symptom.OWNERS,
            Severity.WARNING,
            "Four fifths of a limit are used. At the limit, Weft refuses to sign more; nothing that is in force is"
                    + " dropped.",
            "Take the way out that the finding names."),
    NO_OWNER(
            Symptom.OWNERS,
            Severity.ADVICE,
            "Every owner has left or was revoked, so nobody can change the network's rules or roles.",
            "Make a new owner with 'weft recover' and the recovery phrase. Without a phrase, found a new network."),

    DISK_FULL(
            Symptom.MACHINE,
            Severity.WARNING,
            "The disk of the state folder is nearly full, full or read-only. An agent that cannot store entries still"
                    + " enforces what it hears, but forgets it when it ends, and signs nothing.",
            "Free some space on that disk. If it is read-only, repair it and run 'weft restart'."),
    CLOCK_WRONG(
            Symptom.MACHINE,
            Severity.WARNING,
            "Another member wrote an entry that lies in this machine's future, so one of the two clocks is wrong."
                    + " Invites and handshakes depend on the time.",
            "Run 'timedatectl set-ntp true' on both machines. If the other's clock was ahead, the finding stays for two more minutes; if by less than an hour, until the entry's time has come.",
            Remedy.here("If this machine's is the wrong one", "timedatectl set-ntp true")),
    CLOCK_UNSYNCHRONISED(
            Symptom.MACHINE,
            Severity.NOTE,
            "No time service sets this machine's clock.",
            "Run 'timedatectl set-ntp true'.",
            Remedy.here("", "timedatectl set-ntp true")),
    ;

    private final Symptom symptom;
    private final Severity severity;
    private final String cause;
    private final String advice;

    @SuppressWarnings("ImmutableEnumChecker") // its list is a copy that cannot change
    private final Remedy remedy;

    Code(Symptom symptom, Severity severity, String cause, String advice) {
        this(symptom, severity, cause, advice, Remedy.PERSON);
    }

    Code(Symptom symptom, Severity severity, String cause, String advice, Remedy remedy) {
        this.advice = advice;
        this.symptom = symptom;
        this.severity = severity;
        this.cause = cause;
        this.remedy = remedy;
    }

    /** Empty for a word that this version does not know. */
    public static Optional<Code> of(String word) {
        return Arrays.stream(values()).filter(code -> code.word().equals(word)).findFirst();
    }

    /** The name in text, JSON and metrics, and the heading in the manual: {@code tunnel-silent}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A finding about this machine or about several members. */
    public Finding found(String evidence) {
        return new Finding(this, null, null, evidence);
    }

    /** A finding about one member. */
    public Finding found(Member member, String evidence) {
        return new Finding(this, member.id(), member.name(), evidence);
    }

    public Symptom symptom() {
        return symptom;
    }

    public Severity severity() {
        return severity;
    }

    public String cause() {
        return cause;
    }

    /** What to do about findings of this kind, in sentences. */
    public String advice() {
        return advice;
    }

    /** Whether the evidence says what to do in its own case, so that the general advice would repeat it. */
    public boolean isAdvisedByEvidence() {
        return switch (this) {
            case MEMBERS_UNREACHABLE,
                    CLONED,
                    MEMBER_CLONED,
                    TUNNEL_UNANSWERED,
                    ROUTE_UNUSABLE,
                    MEMBER_NEEDED,
                    MACHINE_OFFLINE,
                    ROUTE_CONFLICT,
                    NAME_RESERVED,
                    RULES_INEFFECTIVE,
                    MEMBERS_TOO_OLD,
                    LIMIT_NEAR,
                    DISK_FULL -> true;
            default -> false;
        };
    }

    /** That of a finding which brings none of its own. */
    public Remedy remedy() {
        return remedy;
    }
}
