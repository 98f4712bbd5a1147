package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.CommandException;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.rules.PortSet;
import dev.weft.controlplane.rules.Protocol;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Node 1 lets in what its rules say, and nothing else changes on the machine. */
@Tag("lab")
@Timeout(120)
class AccessNamespaceTest extends NamespaceMesh {
    private static final long REPAIRED_WITHIN_MILLIS = 5_000;
    private static final int[] PORTS = {5_001, 5_002, 5_003};
    private static final String SELF = Worlds.node(1).toString();
    private static final String SECOND = Worlds.node(2).toString();
    private static final String THIRD = Worlds.node(3).toString();

    private Reconciler first;
    private final SettableClock clock = new SettableClock();
    private long signed;
    private final List<EchoServers> echoServers = new ArrayList<>();

    AccessNamespaceTest(@TempDir Path folder) {
        super(folder);
    }

    @BeforeEach
    void begin() {
        first = node(1).reconciler(
                        node(1).config(KEEPALIVE_SECONDS), node(1).machine(), clock, Reconciler.DEFAULT_POLL_MILLIS);
        reconcilers.add(first);
        first.view(snapshot(1, Map.of()));
        first.start();
        start(2);
        start(3);
        awaitPings(2, 1);
        awaitPings(3, 1);
    }

    @AfterEach
    void close() throws IOException {
        for (EchoServers each : echoServers) {
            each.close();
        }
    }

    private Snapshot withRules(String... lines) {
        return Worlds.withRules(snapshot(1, Map.of()), ++signed, lines);
    }

    private void rule(String... lines) {
        Snapshot snapshot = withRules(lines);
        first.view(snapshot);
        Eventually.within(REPAIRED_WITHIN_MILLIS, "enforced", () -> first.plan().isEmpty());
    }

    private List<InetAddress> addresses() {
        return List.of(Objects.requireNonNull(member(1).meshIp4()), member(1).meshIp6());
    }

    @Test
    void openPortsMatchTheRules() throws Exception {
        echoServers.add(new EchoServers(node(1), PORTS));
        for (String[] rules : new String[][] {
            {"allow " + SECOND + " to " + SELF + " port 5001-5002"},
            {"deny " + THIRD + " to all port 5002"},
            {"allow all to all port 5003", "allow " + THIRD + " to " + SELF},
            {"deny " + SECOND + " to all"},
            {"allow all to all port 5001/tcp,5002/udp,5003", "deny " + THIRD + " to all port 5003/udp"},
            {""}
        }) {
            rule(rules);
            Snapshot snapshot = withRules(rules);
            for (int from : List.of(2, 3)) {
                PortSet open =
                        first.access().rulebook(snapshot).into(snapshot.self()).from(Worlds.node(from));
                for (InetAddress to : addresses()) {
                    String what = String.join("; ", rules) + ": " + from + " to " + to;
                    assertThat(node(from).pings(to)).as(what).isEqualTo(!open.isEmpty());
                    for (int port : PORTS) {
                        assertThat(EchoServers.tcp(node(from), to, port))
                                .as(what + " tcp " + port)
                                .isEqualTo(open.contains(Protocol.TCP, port));
                        assertThat(EchoServers.udp(node(from), to, port))
                                .as(what + " udp " + port)
                                .isEqualTo(open.contains(Protocol.UDP, port));
                    }
                }
            }
        }
        assertThat(tables()).isEmpty();
    }

    @Test
    void forbiddenOpenConnectionsEndAndTheOthersContinue() throws Exception {
        echoServers.add(new EchoServers(node(1), PORTS));
        echoServers.add(new EchoServers(node(2), 6_001));
        try (Socket kept = connect(2, 5_001);
                Socket cut = connect(2, 5_002);
                Socket outgoing = EchoServers.connect(
                        node(1), Objects.requireNonNull(member(2).meshIp4()), 6_001)) {
            assertThat(List.of(kept, cut, outgoing)).allMatch(EchoServers::answers);

            rule("allow " + SECOND + " to " + SELF + " port 5001");

            assertThat(EchoServers.answers(cut)).isFalse();
            assertThat(List.of(kept, outgoing)).allMatch(EchoServers::answers);
            rule("allow " + SECOND + " to " + SELF + " port 5001", "allow all to all port 5003");
            assertThat(List.of(kept, outgoing)).allMatch(EchoServers::answers);
            rule("allow all to all port 5003");
            assertThat(EchoServers.answers(kept)).isFalse();
            assertThat(EchoServers.answers(outgoing)).isTrue();
        }
    }

    private Socket connect(int from, int port) throws IOException {
        return EchoServers.connect(node(from), Objects.requireNonNull(member(1).meshIp4()), port);
    }

    @Test
    void foreignChangesToTheTableAreRepairedAndOtherTablesKept() {
        node(1).run("nft", "add table inet other");
        rule("deny " + SECOND + " to all");
        assertThat(tables()).containsExactlyInAnyOrder("table inet other", "table inet weft_wg0");
        assertThat(pings(2, 1)).isFalse();

        for (String damage :
                List.of("flush ruleset", "delete table inet weft_wg0", "flush chain inet weft_wg0 input")) {
            node(1).run("nft", damage);
            long millis = Eventually.within(
                    REPAIRED_WITHIN_MILLIS,
                    damage + " repaired",
                    () -> first.plan().isEmpty());
            assertThat(node(1).run("nft", "list chain inet weft_wg0 input")).contains("goto incoming");
            System.out.println("measured: nft " + damage + ": repaired after " + millis + " ms");
        }
        node(1).run("nft", "add table inet another");
        first.tearDown();
        assertThat(node(1).run("nft", "list", "tables").lines()).containsExactly("table inet another");
    }

    @Test
    void reloadsOfTheFirewallLetNoPacketThroughAndStopNone() {
        rule("deny " + SECOND + " to all", "deny " + THIRD + " to all port 5002");
        String own = addresses().get(0).getHostAddress();
        // The reconciler repairs its table meanwhile.
        CompletableFuture<String> reloads = CompletableFuture.supplyAsync(
                () -> node(1).run("sh", "-ec", "for i in $(seq 40); do nft flush ruleset; sleep 0.05; done"),
                Thread.ofPlatform().daemon()::start);
        String ping = "ping -q -c 150 -i 0.01 -W 1 " + own + " || true";
        CompletableFuture<String> allowed = CompletableFuture.supplyAsync(
                () -> node(3).run("sh", "-c", ping), Thread.ofPlatform().daemon()::start);

        assertThat(node(2).run("sh", "-c", ping)).contains(" 0 received");
        assertThat(allowed.join()).contains(" 150 received");
        reloads.join();

        rule("deny " + THIRD + " to all");
        assertThat(pings(2, 1)).as("no former copy is left").isTrue();
        first.close();
        assertThat(node(1).run("nft", "list", "tables")).doesNotContain(".held");
    }

    @Test
    void statefulFirewallStillTracksTheTunnelsPackets() {
        rule("deny " + THIRD + " to all");
        Eventually.within(REPAIRED_WITHIN_MILLIS, "enforced", () -> !pings(3, 1));
        assertThat(pings(2, 1)).isTrue();

        node(1).run("nft", """
                table inet firewall { chain input {
                  type filter hook input priority 0; policy drop;
                  iifname { lo, wg0 } accept; ct state established,related accept; meta l4proto ipv6-icmp accept
                }
                }""");

        pings(1, 2);
        awaitPings(2, 1);
        assertThat(pings(3, 1)).isFalse();
    }

    @Test
    void rulesOutliveTheAgentAndEndWithoutIt() {
        rule("deny " + SECOND + " to all");
        assertThat(first.plan().describe()).isEmpty();
        first.close();
        assertThat(pings(2, 1)).isFalse();

        Reconciler next = reconciler(1);
        next.start();
        awaitPings(2, 1);
        assertThat(tables()).isEmpty();
    }

    @Test
    void hourLongTrialEndsAtOnceWhenTheClockIsSetAhead() {
        first.view(Worlds.trying(snapshot(1, Map.of()), ++signed, 3_600_000, "deny " + SECOND + " to all"));
        Eventually.within(REPAIRED_WITHIN_MILLIS, "closed", () -> !pings(2, 1));

        clock.aheadSeconds = 7_200;
        Eventually.within(REPAIRED_WITHIN_MILLIS, "open again", () -> pings(2, 1));
        clock.aheadSeconds = 0;
        assertThat(first.plan().isEmpty()).as("it does not come back").isTrue();
        assertThat(tables()).isEmpty();
    }

    /** The machine's clock, as far as somebody has set it. */
    private static final class SettableClock implements Clock {
        private final Clock machine = Clock.system();
        private volatile long aheadSeconds;

        @Override
        public long monotonicMillis() {
            return machine.monotonicMillis();
        }

        @Override
        public long wallMillis() {
            return machine.wallMillis() + 1_000 * aheadSeconds;
        }
    }

    @Test
    void renamingTheInterfaceLeavesNoTableBehind() {
        rule("deny " + SECOND + " to all");
        first.close();
        Reconciler renamed = node(1).reconciler(
                        node(1).config("mesh0", KEEPALIVE_SECONDS),
                        node(1).machine(),
                        Clock.system(),
                        Reconciler.DEFAULT_POLL_MILLIS);
        reconcilers.add(renamed);
        renamed.view(withRules("deny " + SECOND + " to all"));
        renamed.start();
        Eventually.within(
                REPAIRED_WITHIN_MILLIS, "enforced there", () -> renamed.plan().isEmpty());
        assertThat(tables()).containsExactly("table inet weft_mesh0");
        assertThat(pings(2, 1)).isFalse();
    }

    private List<String> tables() {
        try {
            return node(1).run("nft", "list", "tables")
                    .lines()
                    .filter(table -> !table.contains(".addresses") && !table.contains(".held"))
                    .toList();
        } catch (CommandException e) {
            return List.of(e.errorOutput());
        }
    }
}
