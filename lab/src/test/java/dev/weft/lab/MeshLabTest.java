package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.PlanJson;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Repeats;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.lab.demo.RunningPing;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.LogTail;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Five real agents with five real WireGuard interfaces. Each test finds the mesh settled. */
@WithLab(nodes = 5)
@Tag("timing")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MeshLabTest {
    private static final List<Integer> ALL = List.of(1, 2, 3, 4, 5);
    private static final Duration SETTLED_LIMIT = Duration.ofSeconds(30);
    private static final Duration PING_LIMIT = Duration.ofSeconds(10);

    private static final int KILLS = Repeats.of(3, 6);

    @FromLab
    private static Lab lab;

    @FromLab
    private static Mesh mesh;

    private static List<List<String>> addresses;

    @BeforeAll
    static void up() {
        addresses = ALL.stream().map(mesh::addresses).toList();
    }

    @BeforeEach
    void settled() {
        awaitTrue("all see all alive", SETTLED_LIMIT, () -> mesh.allAlive(ALL));
        awaitTrue("one view", SETTLED_LIMIT, () -> mesh.sameView(ALL));
        awaitTrue(
                "nothing to do anywhere",
                SETTLED_LIMIT,
                () -> ALL.stream()
                        .allMatch(node ->
                                lab.agents().plan(lab.node(node)).steps().isEmpty()));
    }

    @Test
    @Order(1)
    void fiveMembersHaveDistinctAddressesAndFourPeersEach() {
        for (int node : ALL) {
            List<MemberJson> members =
                    lab.agents().members(lab.node(node)).orElseThrow().members();
            assertThat(members)
                    .hasSize(5)
                    .allSatisfy(member -> assertThat(member.status()).isEqualTo("alive"));
            assertThat(members)
                    .extracting(MemberJson::meshIp4)
                    .doesNotHaveDuplicates()
                    .doesNotContainNull();
            assertThat(members).extracting(MemberJson::meshIp6).doesNotHaveDuplicates();
            assertThat(mesh.peers(node)).hasSize(4);
            assertThat(mesh.hasPeers(node, without(node))).isTrue();
        }
        List<Mesh.Ping> pings = mesh.pingAllPairs(ALL, PING_LIMIT);
        assertThat(pings).hasSize(40);
        assertAnswered(pings);
    }

    @Test
    @Order(2)
    void theCommandInsideANodeTalksToThatNodesAgent() {
        LabTool.Outcome outcome = lab.attempt(4, List.of("weft", "status", "--json"));

        assertThat(outcome.errors()).isEmpty();
        assertThat(outcome.output())
                .contains("\"node4\"")
                .contains(addresses.get(3).get(0));
    }

    @Test
    @Order(3)
    void secretsAreNotExposed() {
        assertThat(lab.attempt(1, List.of("weft", "invite")).output()).contains("weft1-");

        assertThat(new SecretHunt(lab.folder()).findings()).isEmpty();
    }

    @Test
    @Order(4)
    void manuallyRemovedPeerIsPlannedAndRestoredOnItsOwn() {
        PublicKey32 removed = mesh.key(2);
        assertAnswered(mesh.pingAllPairs(ALL, PING_LIMIT));
        PeerState before = mesh.session(1, 3);
        RunningPing ping = RunningPing.start(lab, 1, addresses.get(2).get(0));
        Set<String> plans = new TreeSet<>();

        assertThat(lab.attempt(1, List.of("wg", "set", "wg0", "peer", removed.toString(), "remove"))
                        .exitCode())
                .isZero();
        Deadline clock = Deadline.unlimited();
        awaitTrue("the peer is back", Duration.ofSeconds(10), () -> {
            lab.agents().plan(lab.node(1)).steps().stream()
                    .map(MeshLabTest::describe)
                    .forEach(plans::add);
            return mesh.peers(1).containsKey(removed);
        });
        Figures.report("peer removed by hand is back after " + clock.elapsedMillis() + " ms; plans seen: " + plans);

        // The repair may be quicker than the request for the plan.
        assertThat(plans).allSatisfy(step -> assertThat(step).isEqualTo("add-peer " + removed));
        PeerState after = mesh.session(1, 3);
        assertThat(after.latestHandshakeSeconds()).isGreaterThanOrEqualTo(before.latestHandshakeSeconds());
        assertThat(after.receivedBytes()).isGreaterThan(before.receivedBytes());
        assertThat(ping.stop().lost()).isZero();
        assertAnswered(mesh.pingPairsOf(2, ALL, PING_LIMIT));
    }

    @Test
    @Order(5)
    void addressesStayAndPairsPingAtOnceAfterACrash() {
        lab.end(List.of(3), true);
        lab.start(List.of(3));

        pingsWithinASecond(3, "agent killed and started");
        assertThat(mesh.addresses(3)).isEqualTo(addresses.get(2));
    }

    @Test
    @Order(6)
    void addressesStayAndPairsPingAtOnceAfterAPowerCut() {
        lab.cutPower(4);
        lab.start(List.of(4));

        pingsWithinASecond(4, "power cut and started");
        assertThat(mesh.addresses(4)).isEqualTo(addresses.get(3));
    }

    @Test
    @Order(7)
    void killedAgentIsShownDeadEverywhereWithinThreeSeconds() {
        List<Long> millis = new ArrayList<>();
        List<Integer> others = without(3);
        for (int round = 0; round < KILLS; round++) {
            lab.end(List.of(3), true);
            Deadline clock = Deadline.unlimited();
            awaitTrue("dead to all others", Duration.ofSeconds(15), () -> mesh.allSee(others, 3, "dead"));
            millis.add(clock.elapsedMillis());
            lab.start(List.of(3));
            awaitTrue("alive to all again", SETTLED_LIMIT, () -> mesh.allAlive(ALL));
        }
        List<Long> sorted = millis.stream().sorted().toList();
        long median = (sorted.get((KILLS - 1) / 2) + sorted.get(KILLS / 2)) / 2;
        Figures.report("kill to dead on all others: median %d ms, all %s".formatted(median, sorted));
        assertThat(median).isLessThanOrEqualTo(3000);
    }

    private static void pingsWithinASecond(int node, String what) {
        List<Mesh.Ping> pings = mesh.pingPairsOf(node, ALL, PING_LIMIT);
        long slowest =
                pings.stream().mapToLong(Mesh.Ping::millisUntilAnswer).max().orElseThrow();
        Figures.report(what + ": all pairs ping " + slowest + " ms after the agent is up");
        assertThat(pings).hasSize(16);
        assertAnswered(pings);
        assertThat(slowest).isLessThanOrEqualTo(1000);
    }

    private static void assertAnswered(List<Mesh.Ping> pings) {
        List<Mesh.Ping> silent = pings.stream().filter(ping -> !ping.answered()).toList();
        assertThat(silent)
                .as(() -> silent.stream()
                        .limit(1)
                        .map(ping -> ends(ping.from(), ping.to()) + ends(ping.to(), ping.from()))
                        .collect(Collectors.joining()))
                .isEmpty();
    }

    /** All that may explain why a pair does not reach each other. */
    private static String ends(int node, int other) {
        return "node%d has of node%d: %s%nplan: %s%nlog:%n%s%n"
                .formatted(
                        node,
                        other,
                        mesh.peers(node).get(mesh.key(other)),
                        lab.agents().plan(lab.node(node)),
                        LogTail.of(lab.folder().node("node" + node).agentLog()));
    }

    private static String describe(PlanJson.StepJson step) {
        return step.step() + " " + step.peer();
    }

    private static List<Integer> without(int node) {
        return ALL.stream().filter(other -> other != node).toList();
    }

    private static void awaitTrue(String what, Duration limit, java.util.function.BooleanSupplier condition) {
        assertThat(Deadline.of(limit).until(condition))
                .as(() -> what + " within " + limit.toSeconds() + " s; views: "
                        + ALL.stream().map(mesh::view).toList())
                .isTrue();
    }
}
