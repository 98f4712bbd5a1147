package dev.weft.agent.config;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Every key of the settings file. The sample file in the distribution shows each with its default. */
public enum ConfigKey {
    NAME("name", "what people call this machine: 1 to 63 lower-case letters, digits and '-' (default: the host name)"),
    INTERFACE("interface", "the WireGuard interface that the agent makes: 1 to 15 characters"),
    LISTEN_PORT("listenPort", "UDP port of WireGuard: 1 to 65535"),
    CONTROL_PORT("controlPort", "UDP port on which the agents talk to each other: 1 to 65535"),
    GUEST_PORT(
            "guestPort",
            "UDP port on which guests connect, if this machine is a gateway: 1 to 65535 (default: listenPort + 6)"),
    MTU("mtu", "largest packet inside the mesh in bytes: 1280 to 9000, or 0 to let the agent choose"),
    KEEPALIVE_SECONDS(
            "keepaliveSeconds",
            "how often an idle tunnel sends, for a firewall's sake: 1 to 600, or 0 for never (default: 25 behind a NAT)"),
    PUBLIC_ENDPOINT(
            "publicEndpoint",
            "HOST or HOST:PORT at which this machine is reached from outside its NAT, or \"off\"; PORT leads to WireGuard,"
                    + " the next one to the agent"),
    ENDPOINTS(
            "endpoints",
            "further ADDRESS:PORT at which this machine's WireGuard can be reached, best first: at most 8"),
    CONTROL_ENDPOINTS("controlEndpoints", "the same for the agent's own port: at most 8"),
    ANNOUNCE_LOCAL_ADDRESSES(
            "announceLocalAddresses", "whether the machine's own addresses are announced too: true or false"),
    HTTP_LISTEN(
            "httpListen", "loopback ADDRESS:PORT of the read-only interface for programs on this machine, or \"off\""),
    METRICS_PORT(
            "metricsPort",
            "TCP port on the mesh addresses at which other members may read metrics: 1 to 65535, or 0 for none"),
    HOSTS_FILE(
            "hostsFile",
            "the hosts file that gets the members' names, NAME.weft: an absolute path, or \"off\" for no names"),
    SHORT_NAMES(
            "shortNames",
            "the names that also resolve without .weft on this machine: a list such as [\"cloud\", \"nas\"], in lower case"
                    + " and without localhost"),
    ACCEPT_DOMAINS(
            "acceptDomains",
            "the public domains in which the network may answer for names on this machine: a list such as"
                    + " [\"home.example.org\"], where \".\" is every domain"),
    DECLINE_DOMAINS(
            "declineDomains",
            "the network's domains that this machine neither uses nor reports: a list such as [\"office.internal\", \".\"]"),
    STRICT_DNS(
            "strictDns", "whether queries fail while the network's DNS servers for \".\" do not answer: true or false"),
    SSH_HOST_KEY(
            "sshHostKey",
            "the public Ed25519 key of this machine's SSH server, which the members are told: an absolute path, or \"off\""),
    LAN_DISCOVERY(
            "lanDiscovery",
            "whether silent members are looked for on the local network, and their beacons answered: true or false"),
    PORT_MAPPING(
            "portMapping",
            "whether a home router is asked to forward both ports, by PCP, NAT-PMP or UPnP: true or false"),
    RELAY(
            "relay",
            "whether this machine carries the traffic of members that cannot reach each other: true or false (default:"
                    + " if they reach it directly)"),
    METERED(
            "metered",
            "whether this machine saves traffic, at the price that its failure is noticed later: true or false"),
    TCP_URL(
            "tcpUrl",
            "wss://HOST[:PORT][/PATH] at which members whose UDP is blocked connect to this relay, or \"off\""),
    TCP_LISTEN("tcpListen", "ADDRESS:PORT on which it listens for them, or \"auto\" for the port of tcpUrl"),
    PLANE(
            "plane",
            "who tells this machine who the members are: \"gossip\" (they themselves), \"coordinator\" (one service) or"
                    + " \"static\" (a signed file)"),
    COORDINATOR("coordinator", "HOST:PORT of the coordinator, for that plane"),
    COORDINATOR_KEY("coordinatorKey", "its key, sha256//… as 'weft coordinator' prints it"),
    MEMBERS_FILE("membersFile", "what a static plane reads, as 'weft export' writes it: an absolute path"),
    ON_EVENT(
            "onEvent",
            "a program that is run when members come, go or fail: an absolute path, or \"off\" (weft config check looks"
                    + " whether it can be run)"),
    ON_EVENT_USER(
            "onEventUser",
            "the user without privileges who runs it where the agent is root; under systemd the unit weft-event@NAME"
                    + " names one"),
    RULES(
            "rules",
            "who gets into this machine by the mesh, whatever others sign: a table with the lists allow and deny, whose lines"
                    + " are like \"laptop port 22,443\""),
    LOG_FORMAT("logFormat", "\"logfmt\" for people or \"json\" for programs"),
    LOG_LEVEL("logLevel", "\"error\", \"warn\", \"info\" or \"debug\"");

    private final String key;
    private final String explanation;

    ConfigKey(String key, String explanation) {
        this.key = key;
        this.explanation = explanation;
    }

    /** Finds a key whatever its case, and with '-' or '_' between its words. */
    public static Optional<ConfigKey> of(String typed) {
        String plain = typed.strip().replaceAll("[-_]", "");
        return Arrays.stream(values())
                .filter(known -> known.key.equalsIgnoreCase(plain))
                .findFirst();
    }

    /** The key as written in the file. */
    public String key() {
        return key;
    }

    /** What it means and which values it takes, in one line. */
    public String explanation() {
        return explanation;
    }

    public static List<String> names() {
        return Arrays.stream(values()).map(ConfigKey::key).toList();
    }
}
