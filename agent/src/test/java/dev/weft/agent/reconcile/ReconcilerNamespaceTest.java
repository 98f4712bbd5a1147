package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.kernel.Plan;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.path.TunnelState;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.WireGuardDump;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.time.Clock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The reconciler with real interfaces: node 1 has cables to node 2 and node 3. */
@Tag("lab")
@Timeout(120)
class ReconcilerNamespaceTest extends NamespaceMesh {
    private static final int ROUNDS = 20;
    private static final String[] READ_BY_SOCKET = {"ip -force"};
    private static final String[] READ_BY_WG = {"wg set", "ip -force", "wg show"};

    ReconcilerNamespaceTest(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void freshNodesPingEachOtherOverBothAddresses() {
        start(1);
        Reconciler second = start(2);
        long millis = awaitPings(1, 2);
        System.out.println("measured: both sides up to first replies " + millis + " ms");
        assertThat(pings(2, 1)).isTrue();
        assertThat(node(1).pings(member(2).meshIp6())).isTrue();
        assertThat(node(2).addresses())
                .extracting(Object::toString)
                .containsExactly("10.86.1.18/16", member(2).meshIp6().getHostAddress() + "/48");
        assertThat(second.plan()).isEqualTo(Plan.EMPTY);
        assertThat(node(2).problem()).isEmpty();
        TunnelState tunnel = Objects.requireNonNull(second.tunnels().get(node(1).key));
        assertThat(tunnel.status()).isEqualTo(TunnelState.Status.UP);
        // A session of its own: a signal to the agent's session, or the end of it, does not reach wireguard-go.
        assertThat(node(1).run("ps", "-eo", "sid,comm").lines())
                .noneMatch(line -> line.strip().equals("0 wireguard-go"));
    }

    @Test
    void aFirstApplyAndAQuietPassCostFewProcesses() {
        ReconcilePass reconcilePass = onePass();
        boolean isProcess = node(1).hasWireguardGo();
        Map<Boolean, List<String>> byNft =
                programs().stream().collect(Collectors.partitioningBy(program -> program.startsWith("nft")));
        assertThat(byNft.get(false))
                .endsWith(isProcess ? READ_BY_SOCKET : READ_BY_WG)
                .hasSizeLessThanOrEqualTo(4);
        assertThat(byNft.get(true)).as("one table is written and read back").hasSize(2);
        node(1).commands.clear();
        reconcilePass.pass(snapshot(1, Map.of()));
        assertThat(programs()).isEqualTo(isProcess ? List.of() : List.of("wg show"));
    }

    /**
     * As at a start, and nothing after it: a reconciler's thread soon tries again to reach peers that are not there.
     */
    private ReconcilePass onePass() {
        ReconcilePass reconcilePass = node(1).reconcilePass(node(1).config(KEEPALIVE_SECONDS));
        reconcilePass.check(snapshot(1, Map.of()));
        reconcilePass.pass(snapshot(1, Map.of()));
        return reconcilePass;
    }

    @Test
    void userSpaceStateMatchesTheWgDump() {
        Reconciler first = start(1);
        start(2);
        awaitPings(1, 2);
        first.close();
        Assumptions.assumeTrue(node(1).hasWireguardGo(), "the kernel has WireGuard here");
        Machine machine = node(1).machine();
        Eventually.within(5_000, "the same, while no packet is counted in between", () -> {
            WireGuardState before = machine.wireguard("wg0").read();
            WireGuardState dump = WireGuardDump.parse(node(1).run("wg", "show", "wg0", "dump"));
            return before.peers().size() == 2 && before.publicKey().isPresent() && before.equals(dump);
        });
    }

    private List<String> programs() {
        return node(1).commands.stream()
                .map(command -> String.join(" ", command.subList(0, 2)))
                .toList();
    }

    @Test
    void theNextEndpointIsTriedWhenTheFirstIsDead() {
        // Nobody answers at the first two; node 1 does not know where node 2 is.
        Reconciler again = reconciler(2);
        again.view(Worlds.snapshot(
                2,
                node(1).seenBy(node(2), List.of("198.18.18.99:51820", "198.18.18.98:51820", "198.18.18.1:51820")),
                node(2).seenBy(node(2), MemberStatus.ALIVE)));
        again.start();
        Reconciler blind = reconciler(1);
        blind.view(Worlds.snapshot(
                1,
                node(1).seenBy(node(1), MemberStatus.ALIVE),
                node(2).seenBy(node(1), List.of("198.18.18.97:51820"))));
        blind.start();
        long millis = Eventually.within(20_000, "a ping by the third endpoint", () -> pings(2, 1));
        System.out.println("measured: two dead endpoints before the good one, first reply after " + millis + " ms");
    }

    @Test
    void theMtuFollowsTheUnderlay() {
        node(1).run("ip", "route", "add", "default", "dev", "to2");
        node(1).run("ip", "link", "set", "to2", "mtu", "1450");
        Reconciler reconciler =
                node(1).reconciler(node(1).configWithMtuOfUnderlay(), node(1).machine(), Clock.system(), POLL_MILLIS);
        reconcilers.add(reconciler);
        reconciler.view(snapshot(1, Map.of()));
        reconciler.start();
        assertThat(node(1).run("ip", "link", "show", "wg0")).contains("mtu 1370");
        node(1).run("ip", "link", "set", "to2", "mtu", "1400");
        long limit = HostNetwork.MIN_REFRESH_INTERVAL_MILLIS + 2 * POLL_MILLIS + 2_000;
        Eventually.within(
                limit,
                "mtu follows",
                () -> node(1).run("ip", "link", "show", "wg0").contains("mtu 1320"));
    }

    @Test
    void mtuFollowsThePathMtuToThePeers() {
        Reconciler reconciler =
                node(1).reconciler(node(1).configWithMtuOfUnderlay(), node(1).machine(), Clock.system(), POLL_MILLIS);
        reconcilers.add(reconciler);
        reconciler.view(snapshot(1, Map.of()));
        // Simulates a link or tunnel on the path that the interface does not know about.
        node(1).run("ip", "route", "add", node(2).underlay(node(1)) + "/32", "dev", "to2", "mtu", "1400");
        start(2);
        reconciler.start();
        Eventually.within(
                10_000,
                "as large as that way allows",
                () -> node(1).run("ip", "link", "show", "wg0").contains("mtu 1320"));
    }

    @Test
    void driftIsRepairedAndTheOtherPeerIsNotTouched() {
        Reconciler first = start(1);
        start(2);
        start(3);
        awaitPings(1, 2);
        awaitPings(1, 3);
        PeerState before = node(1).peer(node(3)).orElseThrow();
        first.close();

        node(1).run("wg", "set", "wg0", "peer", node(2).key.toString(), "remove");
        node(1).run("wg", "set", "wg0", "peer", Worlds.key(99).toString(), "allowed-ips", "10.86.9.9/32");
        assertThat(first.plan().describe())
                .hasSize(2)
                .anyMatch(line -> line.startsWith("add peer " + node(2).key + " (node2)"))
                .anyMatch(line -> line.equals("remove peer " + Worlds.key(99)));
        start(1);
        awaitPings(1, 2);
        assertThat(node(1).run("wg", "show", "wg0", "peers"))
                .doesNotContain(Worlds.key(99).toString());

        repaired(
                "address",
                () -> node(1).addresses().size() == 2,
                "ip",
                "addr",
                "flush",
                "dev",
                "wg0",
                "scope",
                "global");
        repaired(
                "route",
                () -> node(1).run("ip", "route", "show", "dev", "wg0").contains("10.86.0.0/16"),
                "ip",
                "route",
                "del",
                "10.86.0.0/16",
                "dev",
                "wg0");
        repaired(
                "IPv6 route",
                () -> node(1).run("ip", "-6", "route", "show", "dev", "wg0").contains("fd11"),
                "ip",
                "route",
                "del",
                Worlds.IPV6.toString(),
                "dev",
                "wg0");
        repaired(
                "mtu",
                () -> node(1).run("ip", "link", "show", "wg0").contains("mtu 1420"),
                "ip",
                "link",
                "set",
                "wg0",
                "mtu",
                "1300");
        repaired("link", () -> pings(1, 2) && node(1).addresses().size() == 2, "ip", "link", "set", "wg0", "down");
        repaired(
                "allowed ips",
                () -> node(1).peer(node(2)).orElseThrow().allowedIps().size() == 2,
                "wg",
                "set",
                "wg0",
                "peer",
                node(2).key.toString(),
                "allowed-ips",
                "10.86.5.5/32");
        awaitPings(1, 2);
        PeerState after = node(1).peer(node(3)).orElseThrow();
        assertThat(after.latestHandshakeSeconds()).isGreaterThanOrEqualTo(before.latestHandshakeSeconds());
        assertThat(after.receivedBytes()).isGreaterThanOrEqualTo(before.receivedBytes());
        assertThat(pings(1, 3)).isTrue();
    }

    @Test
    void killedWireguardGoIsNoticedAndRestored() {
        start(1);
        start(2);
        awaitPings(1, 2);
        int processes = node(1).wireguardProcesses().size();
        int index = node(1).interfaceIndex();
        node(1).killWireguard();
        // Another interface: it may be back too soon to be seen missing.
        long back = Eventually.within(
                5_000,
                "another interface",
                () -> node(1).hasInterface() && node(1).interfaceIndex() != index && pings(2, 1));
        System.out.println("measured: wireguard-go killed, replies again to the other side after " + back + " ms");
        assertThat(node(1).wireguardProcesses()).hasSize(processes);
    }

    @Test
    void anAgentThatRestartsLeavesTheSessionsAlone() {
        Reconciler first = start(1);
        start(2);
        awaitPings(1, 2);
        PeerState before = node(1).peer(node(2)).orElseThrow();
        List<String> processes = node(1).wireguardProcesses();
        first.close();
        assertThat(pings(1, 2)).isTrue();
        start(1);
        PeerState after = node(1).peer(node(2)).orElseThrow();
        assertThat(node(1).wireguardProcesses()).isEqualTo(processes);
        assertThat(after.latestHandshakeSeconds()).isEqualTo(before.latestHandshakeSeconds());
        assertThat(after.receivedBytes()).isGreaterThan(before.receivedBytes());
        assertThat(pings(2, 1)).isTrue();
    }

    @Test
    void aRebootedSideIsReachedWithinASecond() {
        Reconciler first = start(1);
        start(2);
        List<Long> measured = new ArrayList<>();
        for (int round = 0; round < 5; round++) {
            awaitPings(2, 1);
            first.close();
            node(1).killWireguard();
            Eventually.within(2_000, "interface gone", () -> !node(1).hasInterface());
            assertThat(pings(2, 1)).isFalse();
            first = start(1);
            measured.add(Eventually.within(1_000, "replies from the other side", () -> pings(2, 1)));
        }
        System.out.println("measured: one side rebooted, agent up to first reply to the other side, ms: " + measured);
    }

    @Test
    void aSideThatForgotAPeerAndAddsItAgainSendsFirst() {
        start(1);
        Reconciler second = start(2);
        List<Long> measured = new ArrayList<>();
        for (int round = 0; round < 5; round++) {
            awaitPings(1, 2);
            second.view(snapshot(2, Map.of(1, MemberStatus.LEFT)));
            Eventually.within(2_000, "peer removed", () -> node(2).peer(node(1)).isEmpty());
            second.view(snapshot(2, Map.of()));
            measured.add(Eventually.within(1_000, "replies", () -> pings(1, 2)));
        }
        System.out.println("measured: peer removed and added again by one side, replies, ms: " + measured);
    }

    @Test
    void firstHandshakeIsQuickWhicheverSideStartsLater() {
        Reconciler first = start(1);
        Reconciler second = start(2);
        List<Long> oneLater = new ArrayList<>();
        List<Long> together = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            forgetEachOther(first, second);
            first.view(snapshot(1, Map.of()));
            if (round % 2 == 0) {
                Eventually.within(
                        2_000, "first has it", () -> node(1).peer(node(2)).isPresent());
            }
            second.view(snapshot(2, Map.of()));
            long millis = Eventually.within(8_000, "handshake", () -> pings(1, 2) && pings(2, 1));
            (round % 2 == 0 ? oneLater : together).add(millis);
        }
        System.out.println("measured: one side adds the other later, replies, ms: " + oneLater);
        System.out.println("measured: both sides add at once, replies, ms: " + together);
        // WireGuard alone takes 5 s. One may be late when the machine is busy and a handshake falls between two tries.
        assertThat(Stream.concat(oneLater.stream(), together.stream()).filter(millis -> millis > 1_000))
                .hasSizeLessThanOrEqualTo(ROUNDS / 10);
    }

    @Test
    void leaverIsRemovedAtOnceAndDeadPeerLosesAddressesOnlyWhenSilent() {
        Reconciler first = start(1);
        long verdictNanos = System.nanoTime();
        first.view(snapshot(1, Map.of(2, MemberStatus.DEAD, 3, MemberStatus.LEFT)));
        Eventually.within(1_000, "left at once", () -> node(1).peer(node(3)).isEmpty());
        assertThat(node(1).peer(node(2))).isPresent();
        long millis = Eventually.within(
                15_000,
                "silent",
                () -> node(1).peer(node(2))
                        .filter(peer -> peer.allowedIps().isEmpty())
                        .isPresent());
        assertThat((System.nanoTime() - verdictNanos) / 1_000_000).isGreaterThanOrEqualTo(6_000L);
        assertThat(millis).isLessThanOrEqualTo(10_000L);
        if (node(1).hasWireguardGo()) {
            assertThatAMissingUnreachableRouteIsPlanned(first, "10.86.1.18/32");
        }

        Reconciler second = start(2);
        second.view(snapshot(2, Map.of()));
        Eventually.within(10_000, "heard again", () -> pings(1, 2));
        assertThat(node(1).peer(node(2)).orElseThrow().allowedIps()).hasSize(2);
        assertThat(node(1).run("ip", "route", "show", "type", "unreachable")).isEmpty();
    }

    /** A pass may repair the route before the plan is made, so it is deleted again for each attempt. */
    private void assertThatAMissingUnreachableRouteIsPlanned(Reconciler reconciler, String host) {
        Eventually.within(
                5_000,
                "the route to refuse " + host,
                () -> !node(1).run("ip", "route", "show", host).isEmpty());
        Eventually.within(5_000, "the route is in the plan", () -> {
            node(1).run("ip", "route", "flush", host);
            return reconciler.plan().steps().stream()
                    .anyMatch(step -> step.describe().equals("add route unreachable " + host));
        });
        Eventually.within(
                5_000,
                "the route is back",
                () -> !node(1).run("ip", "route", "show", host).isEmpty());
        node(1).run("ip", "route", "flush", host);
        Eventually.within(
                5_000,
                "a poll restores the route",
                () -> !node(1).run("ip", "route", "show", host).isEmpty());
    }

    @Test
    void revokedMemberIsRemovedAtOnceAndDropsItsOwnPeers() {
        Reconciler first = start(1);
        first.view(snapshot(1, Map.of(3, MemberStatus.REVOKED)));
        Eventually.within(1_000, "revoked at once", () -> node(1).peer(node(3)).isEmpty());
        assertThat(node(1).peer(node(2))).isPresent();
        // The others' word came before the entries that it builds on: the view still knows nothing of it.
        Snapshot reported = snapshot(1, Map.of());
        first.view(Plain.snapshot(reported.version(), reported.self(), Snapshot.Standing.REVOKED, reported.view()));
        Eventually.within(1_000, "no peer left", () -> node(1).peer(node(2)).isEmpty());
        // The peers go by `wg`, the addresses by `ip`: two calls, one after the other.
        Eventually.within(1_000, "no address left", () -> node(1).addresses().isEmpty());
    }

    @Test
    void tearDownRemovesOnlyWhatTheAgentCreated() {
        Reconciler first = start(1);
        node(1).run("ip", "link", "add", "other0", "type", "veth", "peer", "name", "other1");
        first.tearDown();
        assertThat(node(1).hasInterface()).isFalse();
        Eventually.within(
                2_000, "wireguard-go ended", () -> node(1).wireguardProcesses().isEmpty());
        assertThat(node(1).run("ls", "/run/wireguard")).isEmpty();
        assertThat(node(1).run("ip", "link")).contains("other0").contains("to2");
        first.tearDown();
    }

    @Test
    void noPrivateKeyIsEverAnArgument() {
        start(1);
        start(2);
        awaitPings(1, 2);
        for (NamespaceNode node : nodes) {
            assertThat(node.commands.toString()).doesNotContain(node.privateKey);
        }
        assertThat(node(1).commands.toString())
                .as("nor is its file's name, which a security profile may keep from wg")
                .doesNotContain(node(1).keyFile.toString());
    }

    private void forgetEachOther(Reconciler first, Reconciler second) {
        first.view(snapshot(1, Map.of(2, MemberStatus.LEFT)));
        second.view(snapshot(2, Map.of(1, MemberStatus.LEFT)));
        Eventually.within(
                2_000,
                "peers removed",
                () -> node(1).peer(node(2)).isEmpty() && node(2).peer(node(1)).isEmpty());
    }

    private void repaired(String what, java.util.function.BooleanSupplier condition, String... damage) {
        node(1).run(damage);
        long millis = Eventually.within(5_000, what + " repaired", condition);
        System.out.println("measured: " + what + " repaired after " + millis + " ms (poll " + POLL_MILLIS + " ms)");
    }
}
