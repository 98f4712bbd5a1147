package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.rules.RulesJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.controlplane.routing.Offer;
import dev.weft.lab.demo.RunningPing;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Where packets for an approved range go when cables, addresses and routes change. node2 and node3 are in the network
 * of a NAS, and node1 in that of a printer. The provider is the default gateway of all three, and counts what it should
 * never get.
 */
@Tag("lab")
@Timeout(180)
class RoutePathsLabTest {
    private static final List<Integer> MEMBERS = List.of(1, 2, 3);
    private static final int PROVIDER = 4;
    private static final int NAS = 5;
    private static final int PRINTER = 6;
    private static final String LAN = "192.168.1.0/24";
    private static final String NAS_ADDRESS = "192.168.1.20";
    private static final String BEHIND_PROVIDER = "172.20.0.20";
    private static final Duration FAILOVER_LIMIT = Duration.ofSeconds(15);

    @AutoClose
    private static LivingNetwork network;

    @AutoClose
    private static Sites sites;

    private static LabRouting routing;
    private static PacketCounter leaked;

    @BeforeAll
    static void build(@TempDir Path scratch) throws IOException {
        network = new LivingNetwork("paths", PRINTER, scratch);
        sites = new Sites(network);
        routing = new LabRouting(network);
        sites.lan(NAS, "192.168.1.20/24");
        sites.plug(2, NAS, "192.168.1.2/24");
        sites.plug(3, NAS, "192.168.1.3/24");
        sites.lan(PRINTER, "192.168.4.20/24");
        sites.plug(1, PRINTER, "192.168.4.1/24");
        sites.sh(NAS, "ip route add default via 192.168.1.2");
        sites.sh(PRINTER, "ip route add default via 192.168.4.1");
        sites.address(PROVIDER, "lo", BEHIND_PROVIDER + "/32");
        MEMBERS.forEach(node -> sites.sh(node, "ip route replace default via 198.18.0.4"));
        List.of(2, 3).forEach(node -> network.install(node, 1, false));
        sites.serve(NAS, "nas", 80);
        sites.serve(PROVIDER, "provider", 80);
        sites.serve(3, "node3", 80);
        // Not the whole range: agents try each other's LAN addresses by the uplink.
        leaked = PacketCounter.arriving(sites, PROVIDER, "ip daddr { " + NAS_ADDRESS + ", 10.86.0.0/16 }");
        network.settle(MEMBERS);
    }

    @AfterEach
    void mend() {
        for (int router : List.of(2, 3)) {
            plugIn(router);
        }
        sites.sh(1, "ip route flush exact 192.168.0.0/16");
        MEMBERS.stream().filter(node -> !network.runs(node)).forEach(network::start);
        routing.withdrawOffers();
        network.settle(MEMBERS);
    }

    private static void unplug(int router) {
        sites.sh(NAS, "ip link set p" + router + " down");
    }

    private static void plugIn(int router) {
        sites.sh(NAS, "ip link set p" + router + " up");
        sites.sh(router, "ip address replace 192.168.1." + router + "/24 dev lan0");
    }

    private static void routeThroughNode2() {
        routing.offer(2, LAN, true);
        sites.awaitPage(1, NAS_ADDRESS, "nas sees 192.168.1.2");
        network.settle(MEMBERS);
        leaked.take();
    }

    /** How many packets have reached the provider, after node1 has sent some more to this address. */
    private static long leakedAfterPinging(String address) {
        sites.sh(1, "ping -c 3 -i 0.1 -W 0.2 " + address + " || true");
        return leaked.take();
    }

    private static void assertPage(int from, String place, String page) {
        Eventually.holds(() -> assertThat(sites.fetch(from, place))
                .as("node%d asks %s", from, place)
                .isEqualTo(page));
    }

    @Test
    void widerRouteDoesNotTakeAnApprovedRange() {
        routeThroughNode2();

        sites.sh(1, "ip route add 192.168.0.0/16 via 198.18.0.4");

        assertThat(leakedAfterPinging(NAS_ADDRESS))
                .as("packets that follow the wider route")
                .isZero();
        assertPage(1, NAS_ADDRESS, "nas sees 192.168.1.2");
        assertThat(sites.fetch(3, NAS_ADDRESS)).as("a machine's own network").isEqualTo("nas sees 192.168.1.3");
    }

    @Test
    void defaultRouteDoesNotTakeAnApprovedRangeWhenTheInterfaceIsGone() {
        routeThroughNode2();

        network.lab.end(List.of(1), true);
        sites.sh(1, "ip link delete wg0");

        assertThat(leakedAfterPinging(NAS_ADDRESS))
                .as("packets that follow the default route")
                .isZero();
        assertThat(sites.fetch(1, BEHIND_PROVIDER)).as("other traffic").isEqualTo("provider sees 198.18.0.1");
    }

    @Test
    void bootGuardKeepsTheMeshAndApprovedRangesOffTheUplink() {
        routeThroughNode2();
        String member = Objects.requireNonNull(network.identity(2).meshIp4());

        Reboot.withoutAgent(network, sites, 1);
        leaked.take();

        assertThat(List.of(leakedAfterPinging(NAS_ADDRESS), leakedAfterPinging(member)))
                .as("packets for an approved range, and for a member, before the agent runs")
                .containsOnly(0L);
        assertThat(sites.fetch(1, BEHIND_PROVIDER)).as("other traffic").isEqualTo("provider sees 198.18.0.1");
        network.start(1);
        assertPage(1, NAS_ADDRESS, "nas sees 192.168.1.2");
        network.await(1, "the agent removes the guard", () -> !Reboot.isGuarded(sites, 1));
    }

    @Test
    void routerWithoutLanAddressSendsNothingForTheLanToItsProvider() {
        routing.offer(2, "172.20.0.0/24", true);
        routeThroughNode2();
        assertPage(1, BEHIND_PROVIDER, "provider sees 198.18.0.2");

        unplug(2);
        sites.sh(2, "ip address delete 192.168.1.2/24 dev lan0");

        assertAll(
                () -> Eventually.holdsWithin(
                        FAILOVER_LIMIT,
                        () -> assertThat(leakedAfterPinging(NAS_ADDRESS))
                                .as("packets for the LAN at the provider")
                                .isZero()),
                RoutePathsLabTest::restartedRouterLeaksNothing,
                // That range was never on a link of the router.
                () -> assertPage(1, BEHIND_PROVIDER, "provider sees 198.18.0.2"));

        plugIn(2);
        assertPage(1, NAS_ADDRESS, "nas sees 192.168.1.2");
    }

    private static void restartedRouterLeaksNothing() {
        RunningPing ping = RunningPing.start(network.lab, 1, NAS_ADDRESS, 50);
        try {
            network.stop(2);
            network.start(2);
            network.settle(List.of(1, 2));
            sites.awaitPage(1, BEHIND_PROVIDER, "provider");
        } finally {
            ping.stop();
        }
        assertThat(leakedAfterPinging(NAS_ADDRESS))
                .as("packets for the LAN at the provider, during and after a restart of the router's agent")
                .isZero();
    }

    @Test
    void routeDoesNotReopenAClosedMemberAtItsLanAddress() throws IOException {
        routeThroughNode2();
        assertPage(1, "192.168.1.3", "node3 sees 192.168.1.2");
        try {
            network.weft(1, "rules", "apply", network.file("deny node1 to node3 port 80"));
            sites.awaitClosed(1, "192.168.1.3");
            Eventually.holds(() -> assertThat(network.weft(1, "explain", "node1", "--to", "192.168.1.3:80"))
                    .contains("deny node1 to node3 port 80"));

            // The router starts anew, and hears nothing from the member.
            network.powerOff(3);
            sites.serve(3, "node3", 80);
            network.powerOff(2);
            network.start(2);
            assertPage(1, NAS_ADDRESS, "nas sees 192.168.1.2");
            assertPage(2, "192.168.1.3", "node3 sees 192.168.1.2");
            assertThat(sites.fetch(1, "192.168.1.3")).isEmpty();
        } finally {
            network.weft(1, "rules", "apply", network.file(""));
        }
    }

    @Test
    void memberInsideASiteIsReachedAtItsLanAddress() {
        routing.offer(2, LAN, false);
        routing.offer(1, "192.168.4.0/24", false);
        Eventually.holds(
                () -> assertThat(network.mesh.member(2, 3).orElseThrow().endpoints())
                        .anyMatch(endpoint -> endpoint.startsWith("192.168.1.3:")));
        network.settle(MEMBERS);
        assertPage(PRINTER, NAS_ADDRESS, "nas sees 192.168.4.20");
        assertPage(1, NAS_ADDRESS, "nas sees " + network.identity(1).meshIp4());

        // Its replies to the senders' own addresses would go through its own tunnels, past the router.
        assertAll(
                () -> assertPage(1, "192.168.1.3", "node3 sees 192.168.1.2"),
                () -> assertPage(PRINTER, "192.168.1.3", "node3 sees 192.168.1.2"));
    }

    @Test
    void allowingOnePublicAddressClosesTheRestOfTheExit() {
        String site = "203.0.113.9";
        String otherSite = "203.0.113.10";
        sites.address(PROVIDER, "lo", site + "/32", otherSite + "/32");
        routing.offer(2, Offer.EXIT_KEY, true);
        try {
            for (int user : List.of(1, 3)) {
                routing.useExit(user, 2);
                assertPage(user, site, "provider sees 198.18.0.2");
                assertPage(user, otherSite, "provider sees 198.18.0.2");
            }

            network.weft(1, "rules", "apply", network.file("allow node3 to " + site));
            network.settle(MEMBERS);

            assertPage(3, site, "provider sees 198.18.0.2");
            assertThat(List.of(sites.fetch(3, otherSite), sites.fetch(1, otherSite), sites.fetch(1, site)))
                    .containsOnly("");
        } finally {
            network.agent(1).post("/v1/rules", new RulesRequestJson("default allow", null, null), RulesJson.class);
            List.of(1, 3).forEach(user -> network.agent(user).post("/v1/exit", Map.of(), RoutesJson.class));
        }
    }
}
