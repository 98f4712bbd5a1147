package dev.weft.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.rules.RulesJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.controlplane.EarlierVersion;
import dev.weft.controlplane.routing.Offer;
import dev.weft.lab.demo.RunningPing;
import dev.weft.lab.process.Launcher;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Machines of the previous version are upgraded in every role. node1 is a relay, a router and an exit. node2 is a
 * gateway, has a container, and enforces access rules, which leave the others open. node3 uses the exit, and reaches
 * node2 only through the relay.
 */
@Tag("lab")
@Timeout(400)
class MixedVersionsUpgradeLabTest {
    private static final List<Integer> MEMBERS = List.of(1, 2, 3);
    private static final int INTERNET = 4;
    private static final int NAS = 5;
    private static final int PHONE = 6;
    private static final int CONTAINER = 7;
    private static final String SITE = "203.0.113.9";
    private static final int PING_MILLIS = 50;

    private record Traffic(String role, int from, String address) {}

    @Test
    void upgradeLosesNoPingAndLeavesNothingBehind(@TempDir Path scratch) throws IOException {
        try (LivingNetwork network =
                        new LivingNetwork("upgrade", CONTAINER, scratch, new Launcher(EarlierVersion.previous()));
                Sites sites = new Sites(network)) {
            takeDown(network, 1);
            buildSurroundings(network, sites);
            List<String> untouched = kernelStates(sites);
            List<Traffic> traffic = assumeRoles(network, sites);

            upgradeUnderPing(network, sites, traffic);
            network.awaitOpen(1, 2, "7001/tcp", "7001/udp");
            List<String> upgraded = kernelStates(sites);

            MEMBERS.forEach(node -> takeDown(network, node));
            assertKernelStates(sites, untouched, "after 'weft down', and before Weft");
            network.lab.start(MEMBERS);
            awaitRelayed(network, sites);
            Eventually.holds(() -> assertKernelStates(sites, upgraded, "after a fresh start, and after the upgrade"));
        }
    }

    /** The others mask their datagrams for a member of today's version, which the previous one cannot read. */
    @Test
    void memberThatGoesBackIsHeardAgain(@TempDir Path scratch) throws IOException {
        try (LivingNetwork network = new LivingNetwork("back", 2, scratch, Launcher.find())) {
            network.install(2, 1, false);
            network.settle(List.of(1, 2));

            network.stop(2);
            network.runFromNowOn(new Launcher(EarlierVersion.previous()));
            network.start(2);
            network.agent(1)
                    .post(
                            "/v1/rules",
                            new RulesRequestJson("allow node1 to node2 port 7001", null, null),
                            RulesJson.class);

            network.await(
                    2,
                    "the rules arrive",
                    () -> network.agent(2).text("/v1/rules").contains("7001"));
            network.await(1, "both are alive", () -> network.mesh.allAlive(List.of(1, 2)));
        }
    }

    private static void buildSurroundings(LivingNetwork network, Sites sites) {
        sites.lan(NAS, "192.168.1.20/24");
        sites.plug(1, NAS, "192.168.1.1/24");
        sites.address(INTERNET, "lo", SITE + "/32");
        MEMBERS.forEach(node -> sites.sh(node, "ip route replace default via 198.18.0.4"));
        sites.sh(CONTAINER, "ip link delete eth0");
        sites.sh(2, """
                ip link add docker0 up type bridge; ip address add 172.17.0.1/16 dev docker0
                ip link add veth0 up master docker0 type veth peer name eth0 netns %d
                echo 1 >/proc/sys/net/ipv4/ip_forward
                nft 'table ip engine { chain out { type nat hook postrouting priority srcnat; ip saddr 172.17.0.0/16 masquerade; }; }'
                """.formatted(Lab.usable(network.lab.node(CONTAINER).host(), "the container")
                .pid()));
        sites.sh(
                CONTAINER,
                "ip address add 172.17.0.2/16 dev eth0; ip link set eth0 up; ip route add default via 172.17.0.1");
        // The site answers only the exit.
        sites.sh(INTERNET, "ip route add blackhole 198.18.0.3");
        // Where a route exists, a relayed pair keeps trying the direct path, which may cost a packet at any time.
        sites.sh(2, "ip route add unreachable 198.18.0.3");
        sites.sh(3, "ip route add unreachable 198.18.0.2");
    }

    private static List<Traffic> assumeRoles(LivingNetwork network, Sites sites) throws IOException {
        Files.writeString(network.folder(1).config().resolve("weft.toml"), "relay = true\n");
        network.start(1);
        List.of(2, 3).forEach(node -> network.install(node, 1, false));
        LabRouting routing = new LabRouting(network);
        routing.offer(1, "192.168.1.0/24", true);
        routing.offer(1, Offer.EXIT_KEY, true);
        routing.useExit(3, 1);
        network.agent(1)
                .post(
                        "/v1/rules",
                        new RulesRequestJson("allow all to node2\ndeny node1 to node2 port 7002", null, null),
                        RulesJson.class);
        String configuration = sites.sh(1, "weft guest add phone --via node2 --endpoint 198.18.0.2 --output -");
        sites.connectGuest(PHONE, configuration);
        network.awaitOpen(1, 2, "7001/tcp", "7001/udp");
        awaitRelayed(network, sites);

        String node1 = Objects.requireNonNull(network.identity(1).meshIp4());
        String node2 = Objects.requireNonNull(network.identity(2).meshIp4());
        return List.of(
                new Traffic("member with access rules", 1, node2),
                new Traffic("relay", 3, node2),
                new Traffic("router", 2, "192.168.1.20"),
                new Traffic("exit and its user", 3, SITE),
                new Traffic("gateway", PHONE, node1),
                new Traffic("container to its host", CONTAINER, node2),
                new Traffic("container to a member", CONTAINER, node1));
    }

    private static void awaitRelayed(LivingNetwork network, Sites sites) {
        network.await(3, "node2 and node3 are relayed", () -> network.mesh.pings(3, 2) && network.mesh.pings(2, 3));
        // An agent that has just started learns of the relay later than the packets do.
        network.await(
                3,
                "the route to node2's guest is as narrow as the relayed tunnel",
                () -> sites.sh(3, "ip route show root 10.254.0.0/16").contains("mtu 1280"));
        network.settle(MEMBERS);
    }

    private static void upgradeUnderPing(LivingNetwork network, Sites sites, List<Traffic> traffic) throws IOException {
        Map<String, RunningPing> pings = new LinkedHashMap<>();
        for (Traffic each : traffic) {
            network.await(each.from(), each.role() + " carries", () -> network.mesh.pings(each.from(), each.address()));
            pings.put(each.role(), RunningPing.start(network.lab, each.from(), each.address(), PING_MILLIS));
        }
        network.runFromNowOn(Launcher.find());
        for (int node : MEMBERS) {
            network.stop(node);
            network.start(node);
            network.settle(MEMBERS);
        }
        network.await(1, "all are alive", () -> network.mesh.allAlive(MEMBERS));
        awaitRelayed(network, sites);
        // A running ping counts a loss only once a later request is answered.
        traffic.forEach(each -> sites.sh(each.from(), "ping -c 4 -i 0.1 -w 10 " + each.address()));

        Map<String, RunningPing.Result> results = new LinkedHashMap<>();
        pings.forEach((role, ping) -> results.put(role, ping.stop()));
        Figures.report("pings during the upgrade: " + results);
        assertThat(results).allSatisfy((role, result) -> {
            assertThat(result.answered()).as(role).isPositive();
            assertThat(result.lost()).as("pings lost: " + role).isZero();
        });
    }

    /** What {@code weft down} asks of a running agent. */
    private static void takeDown(LivingNetwork network, int node) {
        network.agent(node).post("/v1/down", Map.of(), StatusJson.class);
        network.await(node, "the agent ends", () -> !network.runs(node));
    }

    private static List<String> kernelStates(Sites sites) {
        return MEMBERS.stream().map(node -> kernelState(sites, node)).toList();
    }

    /**
     * Rules, routes, links, sysctls and the content of the tables, whatever the order in which they were made. The sets
     * of untracked ports are left out, since they record which sockets were open when their table was written.
     */
    private static String kernelState(Sites sites, int node) {
        return sites.settings(node)
                        .lines()
                        // A route to a member that is right already is not rewritten for the kernel's mark alone.
                        .map(line -> line.contains("metric 5182 mtu") ? line.replace(" proto kernel", "") : line)
                        .sorted()
                        .collect(Collectors.joining("\n", "", "\n"))
                + sites.sh(node, """
                nft list tables | grep -v ' $' | sort | while read -r table; do nft --stateless list $table; done | sed '/set untracked_/,/^\\t}/d'
                """);
    }

    private static void assertKernelStates(Sites sites, List<String> expected, String when) {
        for (int node : MEMBERS) {
            // A failure lists only the lines that differ.
            assertThat(new ByteArrayInputStream(kernelState(sites, node).getBytes(UTF_8)))
                    .as("node%d %s", node, when)
                    .hasContent(expected.get(node - 1));
        }
    }
}
