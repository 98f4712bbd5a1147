package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.finding.Code;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.InstallHint;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.machine.UserSpaceWireGuard;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Node 1 stays closed, and keeps allowed connections, where the kernel's state or a failure could undo its rules. */
@Tag("lab")
@Timeout(120)
class FailClosedNamespaceTest extends NamespaceMesh {
    private static final long WITHIN_MILLIS = 15_000;
    private static final String SELF = Worlds.node(1).toString();
    private static final String SECOND = Worlds.node(2).toString();
    private static final String THIRD = Worlds.node(3).toString();

    /** Echoes a letter, sends a segment far outside the window, and prints whether the connection still echoes. */
    private static final String LATE_SEGMENT = """
            use Socket; use IO::Socket::INET; $SIG{PIPE} = "IGNORE"; alarm 10;
            my ($server, $port) = @ARGV;
            socket(my $raw, PF_INET, SOCK_RAW, 6) or die $!;
            my $tcp = IO::Socket::INET->new("$server:$port") or die $!;
            sub echoes { syswrite($tcp, "x") && sysread($tcp, my $letter, 1) }
            echoes() or die "no echo";
            my ($sequence, $acknowledged, $flags);
            until ($flags & 8) {
              recv($raw, my $packet, 200, 0);
              ($sequence, $acknowledged, $flags) = unpack("x24 N N x C", $packet);
            }
            my $segment = pack("n n N N C C n n n a2", $tcp->sockport, $port, ($acknowledged + 2**30) % 2**32,
              ($sequence + 1) % 2**32, 0x50, 0x10, 500, 0, 0, "yy");
            my $sum = unpack("%32n*", $tcp->sockaddr . $tcp->peeraddr . pack("n n", 6, length $segment) . $segment);
            $sum = ($sum & 0xffff) + ($sum >> 16) while $sum >> 16;
            substr($segment, 16, 2) = pack("n", ~$sum & 0xffff);
            send($raw, $segment, 0, pack_sockaddr_in(0, $tcp->peeraddr)) or die $!;
            select(undef, undef, undef, 0.5);
            print echoes() ? "open" : "reset";
            """;

    /** The programs that node 1's agent cannot find, or that fail. */
    private final Set<String> missing = ConcurrentHashMap.newKeySet();

    private final Set<String> failing = ConcurrentHashMap.newKeySet();
    private Reconciler first;
    private EchoServers echoServers;
    private long signed;

    FailClosedNamespaceTest(@TempDir Path folder) {
        super(folder);
    }

    @BeforeEach
    void begin() {
        first = startFirst(snapshot(1, Map.of()));
        start(2);
        start(3);
        echoServers = new EchoServers(node(1), 5_001, 5_002);
        await("the tunnels are up", () -> pings(2, 1) && pings(3, 1));
    }

    @AfterEach
    void close() throws IOException {
        echoServers.close();
    }

    /** As with the kernel's WireGuard, peers can be changed only by {@code wg}. */
    private Reconciler startFirst(Snapshot snapshot) {
        CommandRunner runner = new CommandRunner() {
            @Override
            public String run(List<String> command, String input) {
                boolean fails = failing.stream().anyMatch(String.join(" ", command)::startsWith);
                return node(1).runner().run(fails ? List.of("false") : command, input);
            }

            @Override
            public boolean has(String program) {
                return !missing.contains(program);
            }
        };
        Machine machine = new Machine(runner, node(1).network(), addresses -> {}, new UserSpaceWireGuard(folder));
        Reconciler reconciler =
                node(1).reconciler(node(1).config(KEEPALIVE_SECONDS), machine, Clock.system(), POLL_MILLIS);
        reconcilers.add(reconciler);
        reconciler.view(snapshot);
        reconciler.start();
        return reconciler;
    }

    private static void await(String what, BooleanSupplier condition) {
        Eventually.within(WITHIN_MILLIS, what, condition);
    }

    /** Findings follow the read-back, which comes after the change that a test sees. */
    private String awaitFailure() {
        await(
                "the failure is reported",
                () -> !node(1).health.evidence(Code.ENFORCEMENT_FAILED).isEmpty());
        return node(1).health.evidence(Code.ENFORCEMENT_FAILED);
    }

    private Snapshot enforce(String... lines) {
        Snapshot snapshot = Worlds.withRules(snapshot(1, Map.of()), ++signed, lines);
        enforce(snapshot);
        return snapshot;
    }

    private void enforce(Snapshot snapshot) {
        first.view(snapshot);
        await("the rules are enforced", () -> first.plan().isEmpty());
    }

    private InetAddress address(int node) {
        return Objects.requireNonNull(member(node).meshIp4());
    }

    private boolean reaches(int from, int port) {
        return EchoServers.tcp(node(from), address(1), port);
    }

    private DatagramSocket udp(int node, int port) throws IOException {
        DatagramSocket socket = node(node).network().inside(() -> new DatagramSocket(port));
        socket.setSoTimeout(500);
        return socket;
    }

    private boolean arrives(DatagramSocket from, DatagramSocket to, int receiver) throws IOException {
        from.send(new DatagramPacket(new byte[1], 1, address(receiver), to.getLocalPort()));
        try {
            to.receive(new DatagramPacket(new byte[1], 1));
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }

    @Test
    void aUdpFlowEndsWithTheRuleThatForbidsItEvenIfTheServerSendsNext() throws IOException {
        try (DatagramSocket server = udp(1, 60_001);
                DatagramSocket second = udp(2, 0);
                DatagramSocket third = udp(3, 0)) {
            await("both stream", () -> pings(2, 1) && pings(3, 1));
            assertThat(arrives(second, server, 1) && arrives(third, server, 1)).isTrue();

            enforce("deny " + SECOND + " to all");
            assertThat(arrives(server, second, 2) && arrives(server, third, 3)).isTrue();
            assertThat(arrives(second, server, 1)).isFalse();
            assertThat(arrives(third, server, 1)).isTrue();

            Snapshot stricter = enforce("deny all to all");
            first.close();
            first = startFirst(stricter);
            assertThat(arrives(second, server, 1) || arrives(third, server, 1))
                    .as("later tables, too")
                    .isFalse();
            try (DatagramSocket client = udp(1, 123)) {
                assertThat(arrives(client, second, 2) && arrives(second, client, 1))
                        .as("replies get in")
                        .isTrue();
            }
        }
    }

    @Test
    void aTcpConnectionEndsWithTheRuleThatForbidsItEvenIfTheServerSendsNext() throws IOException {
        ServerSocket listener = node(1).network().inside(() -> new ServerSocket(5_003));
        try (Socket client = EchoServers.connect(node(2), address(1), 5_003);
                Socket server = listener.accept()) {
            listener.close();
            server.setSoTimeout(1_000);

            enforce("deny " + SECOND + " to all");
            server.getOutputStream().write('x');

            assertThatThrownBy(() -> {
                        assertThat(client.getInputStream().read()).isEqualTo('x');
                        client.getOutputStream().write('y');
                        assertThat(server.getInputStream().read()).isEqualTo('y');
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void aSavedRulesetLoadsAgainAndItsStaleCopyOfTheTableIsReplaced() {
        node(1).run("nft", "add table inet firewall");
        Snapshot strict = enforce("allow " + SECOND + " to " + SELF + " port 5001,6000-6010");
        enforce(trying(strict, 600_000, "allow all to " + SELF + " port 5001-5002"));
        String saved = "flush ruleset\n" + node(1).run("nft", "list", "ruleset");
        enforce("allow " + SECOND + " to " + SELF + " port 5001");

        node(1).runner().run(List.of("nft", "-f", "-"), saved);
        await("the present rules are back", () -> !reaches(3, 5_001) && reaches(2, 5_001));

        enforce("");
        node(1).runner().run(List.of("nft", "-f", "-"), saved);
        await("the copy is gone", () -> !node(1).run("nft", "list", "tables").contains("weft_wg0"));
        assertThat(node(1).run("nft", "list", "tables")).contains("table inet firewall");
    }

    @Test
    void aLateSegmentDoesNotResetAnAllowedConnection() {
        enforce("allow " + SECOND + " to " + SELF + " port 5001");

        assertThat(node(2).run("perl", "-e", LATE_SEGMENT, address(1).getHostAddress(), "5001"))
                .isEqualTo("open");
    }

    @Test
    void aConnectionToARedirectedPortOutlivesEveryTable() throws IOException {
        node(1).run("nft", """
                table ip redirects { chain in {
                  type nat hook prerouting priority -100; tcp dport 80 redirect to 5001
                }
                }""");
        try (Socket connection = EchoServers.connect(node(2), address(1), 80)) {
            connection.setSoTimeout(5_000);
            for (String ports : List.of("80", "80,81")) {
                enforce("allow " + SECOND + " to " + SELF + " port " + ports);
                assertThat(EchoServers.answers(connection)).as(ports).isTrue();
            }

            enforce("allow " + SECOND + " to " + SELF + " port 5001");
            assertThat(EchoServers.answers(connection)).isFalse();
        }
    }

    /** Adds a trial to the rules of a snapshot. */
    private Snapshot trying(Snapshot before, long millis, String line) {
        View view = before.view();
        List<SignedRules> rules = new ArrayList<>(view.rules());
        rules.addAll(Worlds.trying(before, ++signed, millis, line).view().rules());
        return Plain.snapshot(
                signed,
                before.self(),
                before.standing(),
                Plain.view(
                        view.network(), view.networkName(), view.ipv4Range(), view.ipv6Range(), view.members(), rules));
    }

    @Test
    void aTrialEndsWhileTheAgentIsStopped() {
        Snapshot strict = enforce("allow " + SECOND + " to " + SELF + " port 5001");
        enforce(trying(strict, 8_000, "deny " + SECOND + " to all"));
        first.close();
        await("the trial is in force", () -> reaches(3, 5_002) && !reaches(2, 5_001));
        String saved = "flush ruleset\n" + node(1).run("nft", "list", "ruleset");

        await("the trial is over", () -> !reaches(3, 5_002) && reaches(2, 5_001));

        node(1).runner().run(List.of("nft", "-f", "-"), saved);
        await("a saved copy does not bring it back", () -> reaches(2, 5_001));
        assertThat(reaches(3, 5_002)).isFalse();
    }

    @Test
    void withoutNftOnlyMembersThatMayReachEverythingKeepTheirTunnel() {
        missing.add("nft");

        enforce("allow " + SECOND + " to " + SELF, "allow " + THIRD + " to " + SELF + " port 5001");

        assertThat(node(1).peer(node(3))).isEmpty();
        await("the unrestricted member gets in", () -> reaches(2, 5_002));
        assertThat(awaitFailure()).contains("cut off", InstallHint.of("nft"));

        missing.clear();
        await("the rules are enforced", () -> pings(1, 3) && reaches(3, 5_001));
        assertThat(reaches(3, 5_002)).isFalse();
        await(
                "the finding is cleared",
                () -> node(1).health.evidence(Code.ENFORCEMENT_FAILED).isEmpty());
    }

    @Test
    void aTableThatNftRejectsLeavesNoRestrictedMemberItsTunnel() {
        failing.add("nft");

        first.view(Worlds.withRules(snapshot(1, Map.of()), ++signed, "deny " + THIRD + " to all port 5002"));

        await("the restricted member is cut off", () -> node(1).peer(node(3)).isEmpty());
        await("the other gets in", () -> reaches(2, 5_002));
        assertThat(awaitFailure()).contains("cut off", "exit code 1");
    }

    @Test
    void anInterfaceThatKeepsARevokedPeerIsSwitchedOff() {
        failing.add("wg set");

        first.view(snapshot(1, Map.of(3, MemberStatus.REVOKED)));

        await(
                "the revoked member is out",
                () -> !node(1).machine().link("wg0").orElseThrow().link().up());
        assertThat(reaches(3, 5_001)).isFalse();
        await("it is reported", () -> first.status().applied().isFailing());
        assertThat(node(1).health.evidence(Code.ENFORCEMENT_FAILED)).contains("switched wg0 off");

        failing.clear();
        await(
                "the others are back",
                () -> pings(1, 2) && !first.status().applied().isFailing());
        assertThat(node(1).peer(node(3))).isEmpty();
    }
}
