package dev.weft.agent.config;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.rules.OwnRules;
import dev.weft.program.log.LogFormat;
import dev.weft.program.log.LogLevel;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one agent; {@link ConfigKey} says what each means and which values it takes.
 *
 * @param name this machine's display name
 * @param interfaceName the WireGuard interface
 * @param listenPort UDP port of WireGuard
 * @param controlPort UDP port of the control plane
 * @param guestPort UDP port of the interface for guests
 * @param mtu 0: let the agent choose
 * @param keepaliveSeconds 0: never; {@link #KEEPALIVE_WHERE_NEEDED}
 * @param publicEndpoint where both ports are reached from outside a NAT; null if not set
 * @param endpoints WireGuard endpoints in addition to the machine's own addresses
 * @param controlEndpoints control plane endpoints in addition to the machine's own addresses
 * @param announceLocalAddresses whether the machine's own addresses are announced
 * @param httpListen TCP address of the read-only interface; null when it is off
 * @param metricsPort TCP port on the mesh addresses for metrics; 0: none
 * @param hostsFile receives the members' names; null when names are disabled
 * @param shortNames the names that the hosts file also gets without their domain
 * @param acceptDomains the public domains in which the network may answer for names on this machine
 * @param declineDomains the domains in which it may not, even if they are private
 * @param strictDns whether queries fail while the network's DNS servers do not answer
 * @param sshHostKey the public key to publish; null for none
 * @param relay whether this machine carries the traffic of members that cannot reach each other
 * @param metered whether its traffic is paid for by the byte
 * @param nat what the agent does about NATs by itself
 * @param tcp what it offers to members whose UDP is blocked; null if nothing
 * @param planes which control plane leads, and where each finds the members
 * @param hook the program that is run on events
 * @param rules the inbound access that this machine allows from the mesh
 * @param logFormat the format of log lines
 * @param logLevel the lowest level that is logged
 */
public record AgentConfig(
        String name,
        String interfaceName,
        int listenPort,
        int controlPort,
        int guestPort,
        int mtu,
        int keepaliveSeconds,
        @Nullable PublicEndpoint publicEndpoint,
        List<Endpoint> endpoints,
        List<Endpoint> controlEndpoints,
        boolean announceLocalAddresses,
        @Nullable Endpoint httpListen,
        int metricsPort,
        @Nullable Path hostsFile,
        Set<String> shortNames,
        Set<DomainName> acceptDomains,
        Set<DomainName> declineDomains,
        boolean strictDns,
        @Nullable Path sshHostKey,
        boolean relay,
        boolean metered,
        NatSettings nat,
        @Nullable TcpSettings tcp,
        PlaneSettings planes,
        HookSettings hook,
        OwnRules rules,
        LogFormat logFormat,
        LogLevel logLevel) {
    public static final String DEFAULT_INTERFACE = "wg0";
    public static final int DEFAULT_LISTEN_PORT = 51820;
    public static final int DEFAULT_CONTROL_PORT = 51821;
    /** How far above its port for members a gateway receives guests, unless the settings say otherwise. */
    static final int GUEST_PORT_OFFSET = 6;

    /** Every 25 s, and only where a NAT mapping would otherwise expire. */
    public static final int KEEPALIVE_WHERE_NEEDED = -1;

    public static final Path DEFAULT_HOSTS_FILE = Path.of("/etc/hosts");
    public static final Path DEFAULT_SSH_HOST_KEY = Path.of("/etc/ssh/ssh_host_ed25519_key.pub");
    public static final Endpoint DEFAULT_HTTP_LISTEN = Endpoint.parse("127.0.0.1:51822");

    public AgentConfig {
        endpoints = List.copyOf(endpoints);
        controlEndpoints = List.copyOf(controlEndpoints);
        shortNames = Set.copyOf(shortNames);
        acceptDomains = Set.copyOf(acceptDomains);
        declineDomains = Set.copyOf(declineDomains);
    }

    /** Whether beacons are sent and answered. An answer would name the machine's own addresses. */
    public boolean searchesLan() {
        return nat.lanDiscovery() && announceLocalAddresses;
    }

    /** Whether the router is asked for a mapping. A user who sets the endpoints has already configured the router. */
    public boolean mapsPorts() {
        return nat.portMapping() && publicEndpoint == null && endpoints.isEmpty() && announceLocalAddresses;
    }
}
