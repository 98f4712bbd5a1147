package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.CommandException;
import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Offer;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a host in a member's LAN can do with the mesh's addresses. No agent runs between the passes. */
@Tag("lab")
@Timeout(120)
class LocalNetworkNamespaceTest {
    private static final int PORT = 5_001;
    private static final String MEMBER = "10.86.1.18";
    private static final List<String> OWN = List.of("10.86.1.17", "fd11:2233:4455:1::1");

    @AutoClose
    private final NamespaceNode machine;

    @AutoClose
    private final NamespaceNode stranger;

    private final EchoServers servers;
    private final Path folder;

    LocalNetworkNamespaceTest(@TempDir Path nodes, @TempDir Path folder) throws IOException {
        this.folder = folder;
        machine = new NamespaceNode(1, nodes);
        stranger = new NamespaceNode(2, nodes);
        for (NamespaceNode node : List.of(machine, stranger)) {
            sh(node, "sysctl -q net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.default.rp_filter=0");
            sh(node, "sysctl -q net.ipv6.conf.default.accept_dad=0");
        }
        NamespaceNode.connect(machine, stranger);
        sh(machine, "ip address add fd00:1::1/64 dev to2; ip route add default via 198.18.18.2");
        sh(stranger, """
                ip address add fd00:1::2/64 dev to1
                ip route add default via 198.18.18.1; ip route add default via fd00:1::1
                nft 'table inet count { counter drawn {}; chain in { type filter hook prerouting priority raw; }; }'
                nft 'add rule inet count in udp dport { 53, 5001 } counter name drawn'
                """);
        servers = new EchoServers(machine, PORT);
    }

    @AfterEach
    void close() throws IOException {
        servers.close();
    }

    private static String sh(NamespaceNode node, String script) {
        return node.run("sh", "-ec", script);
    }

    private TestAgent start(Role... roles) {
        return new TestAgent(machine.machine(), folder, Set.of(roles)).run(1);
    }

    /** By TCP: an echo over UDP would come from the address in the LAN, and the stranger would ignore it. */
    private boolean strangerReaches(String address) {
        return EchoServers.tcp(stranger, Endpoint.parseAddress(address), PORT);
    }

    /** Whether a datagram for the address arrives at the stranger. */
    private boolean isDrawnOut(String address, int port) {
        sh(stranger, "nft reset counters");
        try {
            machine.run("bash", "-c", "echo secret >/dev/udp/" + address + "/" + port);
        } catch (CommandException refused) {
            // As good as the tunnel.
        }
        // It follows the datagram over the same cable.
        assertThat(machine.pings(Endpoint.parseAddress(address.contains(":") ? "fd00:1::2" : "198.18.18.2")))
                .isTrue();
        return !sh(stranger, "nft list counters").contains("packets 0 ");
    }

    @Test
    void strangerReachesNoMeshAddressNorAPortThatIsPublishedThere() {
        start();
        assertThat(List.of("198.18.18.1", "fd00:1::1")).allMatch(this::strangerReaches);
        assertThat(OWN).noneMatch(this::strangerReaches);
        assertThat(OWN).allMatch(own -> EchoServers.tcp(machine, Endpoint.parseAddress(own), PORT));

        sh(machine, """
                nft 'table ip ports { chain in { type nat hook prerouting priority dstnat; udp dport 80 dnat to 198.18.18.1:5001; }; }'
                """);
        assertThat(EchoServers.udp(stranger, Endpoint.parseAddress("198.18.18.1"), 80))
                .isTrue();
        assertThat(EchoServers.udp(stranger, Endpoint.parseAddress(OWN.get(0)), 80))
                .isFalse();
    }

    @Test
    void lanThatLeasesTheMeshAddressCanOnlyAnswer() throws IOException {
        sh(machine, "ip address add 10.86.1.17/24 dev to2");
        sh(stranger, "ip address add 10.86.1.1/24 dev to1");
        start();

        EchoServers outside = new EchoServers(stranger, PORT);
        assertThat(EchoServers.tcp(machine, Endpoint.parseAddress("10.86.1.1"), PORT))
                .isTrue();
        outside.close();
        assertThat(EchoServers.tcp(stranger, Endpoint.parseAddress(OWN.get(0)), PORT))
                .isFalse();
    }

    @Test
    void containersAndVirtualMachinesReachTheMeshAddress() {
        sh(machine, "ip route delete default");
        InetAddress own = Endpoint.parseAddress(OWN.get(0));
        String former = "to2";
        for (String name : List.of("docker0", "virbr0", "eth1")) {
            sh(machine, "ip link set %s down; ip link set %1$s name %s up".formatted(former, name));
            former = name;
            start();
            assertThat(EchoServers.tcp(stranger, own, PORT)).as(name).isEqualTo(!name.equals("eth1"));
        }
    }

    @Test
    void onlyHostsOfASiteToSiteNetworkReachTheirRouter() {
        IpPrefix lan = IpPrefix.parse("198.18.18.0/24");
        TestAgent agent = start();
        Snapshot plain = agent.snapshot;
        for (boolean masquerades : List.of(false, true)) {
            agent.snapshot = Role.routing(plain, Role.SELF, new Offer(lan, lan, masquerades));
            agent.run(1);
            assertThat(EchoServers.tcp(stranger, Endpoint.parseAddress(OWN.get(0)), PORT))
                    .isEqualTo(!masquerades);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"RESTRICTING", "EXIT_USER"})
    void announcedRouteDrawsNothingOut(Role role) {
        TestAgent agent = start(role, Role.GATEWAY);
        Topology topology = agent.routing().topology();
        List<String> addresses = Stream.concat(
                        Stream.of(MEMBER, "fd11:2233:4455:2::2"),
                        topology.addresses(topology.ownGuests()).stream()
                                .map(guest -> guest.address().getHostAddress()))
                .toList();
        for (String address : addresses) {
            sh(
                    machine,
                    address.contains(":")
                            ? "ip route add " + address + " via fd00:1::2 metric 1"
                            : "ip route prepend " + address + " via 198.18.18.2");
        }
        assertThat(addresses).hasSize(4).as("before the agent notices").noneMatch(to -> isDrawnOut(to, PORT));
        agent.run(1);
        assertThat(addresses).as("afterwards").noneMatch(to -> isDrawnOut(to, PORT) || isDrawnOut(to, 53));
        assertThat(isDrawnOut("198.18.18.2", PORT))
                .as("the stranger does count")
                .isTrue();
    }

    @Test
    void gatewayWithAMembersAddressForwardsAndResolvesButGetsMoreOnlyIfDeclined() {
        sh(stranger, "ip address add " + MEMBER + "/24 dev to1");
        sh(machine, "ip address add 10.86.1.50/24 dev to2; ip route replace default via " + MEMBER);
        Snapshot snapshot = start().snapshot;
        assertThat(isDrawnOut("203.0.113.9", PORT)).isTrue();
        assertThat(isDrawnOut(MEMBER, 53)).isTrue();
        assertThat(isDrawnOut(MEMBER, PORT)).isFalse();

        new RouteChoicesFile(folder).change(choices -> choices.declining(MEMBER, snapshot));
        start();
        assertThat(isDrawnOut(MEMBER, PORT)).isTrue();
    }

    @Test
    void flushOpensNothingToTheLan() {
        start();
        sh(machine, "ip route add " + MEMBER + " via 198.18.18.2; nft flush ruleset");

        assertThat(OWN).noneMatch(this::strangerReaches);
        assertThat(isDrawnOut(MEMBER, PORT)).isFalse();

        start(Role.EXIT_USER);
        sh(machine, "nft flush ruleset");
        assertThat(isDrawnOut("198.18.18.2", 53)).as("DNS beside the exit").isFalse();

        start(Role.DOWN);
        assertThat(sh(machine, "nft list tables")).isEmpty();
    }
}
