package dev.weft.agent.reconcile.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Members whose agent is down, in virtual time: what their machines do, and what becomes of the tunnels to them. */
class AgentlessTunnelsTest {
    private static final long PASS_MILLIS = Reconciler.DEFAULT_POLL_MILLIS;
    private static final long MINUTE = 60_000;

    private final AgentlessTunnels tunnels = new AgentlessTunnels();
    private final QuietWatch quiet = new QuietWatch();
    private final List<Machine> machines = new ArrayList<>();
    private long nowMillis = 1_000;
    private MemberStatus status = MemberStatus.DEAD;

    /** The other end of a tunnel, as this machine's WireGuard reports it. */
    private static final class Machine {
        private final int number;
        private boolean isUp = true;
        private boolean refusesByIcmp = true;
        private boolean talks;
        private long keepaliveMillis = Long.MAX_VALUE;
        private long receivedBytes = 10_000;
        private long sentBytes = 10_000;
        private long handshakeSeconds = Worlds.NOW_SECONDS;
        private int renewals;
        private int questions;

        private Machine(int number) {
            this.number = number;
        }

        private void pass(long nowMillis) {
            if (isUp && (talks || nowMillis >= keepaliveMillis)) {
                receivedBytes += QuietWatch.KEEPALIVE_BYTES;
                keepaliveMillis = Long.MAX_VALUE;
            }
        }

        private void ask(long nowMillis) {
            questions++;
            sentBytes += 64;
            if (isUp && refusesByIcmp) {
                receivedBytes += 96;
            } else if (isUp) {
                keepaliveMillis = Math.min(keepaliveMillis, nowMillis + 10_000);
            }
        }

        private void renew(long nowMillis) {
            renewals++;
            receivedBytes = isUp ? 92 : 0;
            sentBytes = 148;
            handshakeSeconds = isUp ? Worlds.NOW_SECONDS + nowMillis / 1_000 : 0;
        }

        private PeerState peer() {
            return new PeerState(
                    Worlds.key(number),
                    Optional.of(Endpoint.parse("198.18.0.2:51820")),
                    new TreeSet<>(),
                    handshakeSeconds,
                    receivedBytes,
                    sentBytes,
                    0);
        }
    }

    @Test
    void aTunnelThatAnswersStaysAsItIsForHours() {
        Machine machine = machine(2);
        runFor(120 * MINUTE);
        assertThat(silent()).isEmpty();
        assertThat(machine.renewals).isZero();
        assertThat(machine.questions).as("one every 40 s").isBetween(170, 185);
        assertThat(tunnels.doubted(view())).isEmpty();
    }

    @Test
    void aSilentMachineLosesItsAddressesWithinSecondsAndGetsThemBackWhenItIsHeard() {
        Machine machine = machine(2);
        machine.isUp = false;
        runFor(PASS_MILLIS);
        assertThat(tunnels.doubted(view())).containsExactly(Worlds.key(2));
        assertThat(millisUntilSilent()).isLessThanOrEqualTo(7_500);
        assertThat(machine.renewals).isEqualTo(1);
        runFor(60 * MINUTE);
        assertThat(silent()).containsExactly(2);

        machine.isUp = true;
        // WireGuard's own tries go on, and one of them gets through.
        machine.renew(nowMillis);
        assertThat(observe()).as("heard again").containsExactly(Worlds.key(2));
        assertThat(silent()).isEmpty();
        runFor(MINUTE);
        assertThat(silent()).isEmpty();
        assertThat(machine.renewals).as("the one above included").isEqualTo(2);
    }

    @Test
    void newlyDeadMemberIsDoubtedUntilTrafficArrives() {
        Machine machine = machine(2);
        assertThat(tunnels.doubted(view())).as("before the first poll").containsExactly(Worlds.key(2));
        runFor(PASS_MILLIS);
        assertThat(tunnels.doubted(view())).containsExactly(Worlds.key(2));
        machine.talks = true;
        runFor(PASS_MILLIS);
        assertThat(tunnels.doubted(view())).isEmpty();
        status = MemberStatus.ALIVE;
        assertThat(tunnels.doubted(view())).isEmpty();
    }

    @Test
    void firewallThatDropsEveryProbeCostsOneHandshakeAndNoAddress() {
        Machine machine = machine(2);
        machine.refusesByIcmp = false;
        for (int pass = 0; pass < 400; pass++) {
            runFor(PASS_MILLIS);
            assertThat(silent()).isEmpty();
        }
        assertThat(machine.renewals).isEqualTo(1);
    }

    @Test
    void peerThatSendsUnpromptedTrafficIsNotSilent() {
        Machine machine = machine(2);
        machine.refusesByIcmp = false;
        machine.talks = true;
        runFor(10 * MINUTE);
        assertThat(silent()).isEmpty();
        assertThat(machine.renewals).isZero();
    }

    @Test
    void peerNotYetRecreatedIsNotConsideredSilent() {
        Machine machine = machine(2);
        machine.isUp = false;
        for (long end = nowMillis + MINUTE; nowMillis < end; nowMillis += PASS_MILLIS) {
            observe();
            tunnels.questions(view(), Member::meshIp4, Set.of(), nowMillis).forEach(address -> machine.ask(nowMillis));
        }
        assertThat(tunnels.toRenew(peers())).containsExactly(Worlds.key(2));
        assertThat(silent()).isEmpty();
    }

    @Test
    void machineThatOnlyInitiatesHandshakesStaysSilent() {
        Machine machine = machine(2);
        machine.isUp = false;
        millisUntilSilent();
        machine.receivedBytes += PeerState.INITIATION_BYTES;
        assertThat(observe()).isEmpty();
        assertThat(silent()).containsExactly(2);
    }

    @Test
    void hundredsOfDeadMembersAreProbedInTurn() {
        IntStream.rangeClosed(2, 301).forEach(this::machine);
        machines.forEach(machine -> machine.isUp = machine.number % 2 == 0);
        for (int pass = 0; pass < 20; pass++) {
            int before =
                    machines.stream().mapToInt(machine -> machine.questions).sum();
            runFor(PASS_MILLIS);
            int asked = machines.stream().mapToInt(machine -> machine.questions).sum() - before;
            assertThat(asked).isLessThanOrEqualTo(AgentlessTunnels.MAX_PROBES);
        }
        assertThat(silent())
                .containsExactlyElementsOf(IntStream.rangeClosed(2, 301)
                        .filter(number -> number % 2 == 1)
                        .boxed()
                        .toList());
    }

    @Test
    void memberThatComesBackAliveIsNoLongerSilent() {
        Machine machine = machine(2);
        machine.isUp = false;
        millisUntilSilent();
        status = MemberStatus.ALIVE;
        observe();
        assertThat(silent()).isEmpty();
        status = MemberStatus.DEAD;
        observe();
        assertThat(silent()).as("a new verdict starts over").isEmpty();
    }

    private Machine machine(int number) {
        Machine machine = new Machine(number);
        machines.add(machine);
        return machine;
    }

    private long millisUntilSilent() {
        long start = nowMillis;
        while (silent().isEmpty() && nowMillis < start + MINUTE) {
            runFor(PASS_MILLIS);
        }
        return nowMillis - start;
    }

    /** The passes of a reconciler. */
    private void runFor(long millis) {
        for (long end = nowMillis + millis; nowMillis < end; nowMillis += PASS_MILLIS) {
            machines.forEach(machine -> machine.pass(nowMillis));
            observe();
            tunnels.toRenew(peers()).forEach(key -> byKey(key).renew(nowMillis));
            for (InetAddress address : tunnels.questions(view(), Member::meshIp4, Set.of(), nowMillis)) {
                byAddress(address).ask(nowMillis);
            }
        }
    }

    private List<PublicKey32> observe() {
        quiet.observe(peers(), nowMillis);
        return tunnels.observe(view(), peers(), quiet, nowMillis);
    }

    private List<Integer> silent() {
        return machines.stream()
                .map(machine -> machine.number)
                .filter(number -> tunnels.silent().contains(Worlds.node(number)))
                .toList();
    }

    private SortedMap<PublicKey32, PeerState> peers() {
        SortedMap<PublicKey32, PeerState> peers = new TreeMap<>();
        machines.forEach(machine -> peers.put(Worlds.key(machine.number), machine.peer()));
        return peers;
    }

    private View view() {
        return Worlds.view(machines.stream()
                .map(machine -> Worlds.member(machine.number, status))
                .toArray(Member[]::new));
    }

    private Machine byKey(PublicKey32 key) {
        return machines.stream()
                .filter(machine -> Worlds.key(machine.number).equals(key))
                .findFirst()
                .orElseThrow();
    }

    private Machine byAddress(InetAddress address) {
        return machines.stream()
                .filter(machine -> Objects.equals(
                        address, Worlds.member(machine.number, status).meshIp4()))
                .findFirst()
                .orElseThrow();
    }
}
