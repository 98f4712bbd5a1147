package dev.weft.agent.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.agent.reconcile.desired.MeshInterface;
import dev.weft.agent.reconcile.desired.Paths;
import dev.weft.agent.routing.Topology;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The core's limits, and what only certain counters provoke, with peers whose state the test writes. */
class PathCoreTest {
    private static final Endpoint ELSEWHERE = Endpoint.parse("203.0.113.9:4000");
    private static final Endpoint ANNOUNCED = Endpoint.parse("192.0.2.2:51820");
    private static final PublicKey32 PEER = Worlds.key(2);

    private final PathCore core = new PathCore(() -> new SplittableRandom(1));
    private final List<Member> members = new ArrayList<>(List.of(Worlds.member(1, MemberStatus.ALIVE)));
    private final SortedMap<PublicKey32, PeerState> peers = new TreeMap<>();
    private final Map<PublicKey32, List<Endpoint>> unproven = new HashMap<>();
    private final Uplinks uplinks;
    private long millis;

    PathCoreTest() {
        FakeKernel kernel = FakeKernel.withTwoNetworks();
        uplinks = new Uplinks(
                kernel.links(),
                kernel.routes(),
                kernel.routes(),
                Set.of(),
                any -> Optional.of(Endpoint.parseAddress("192.168.1.1")));
    }

    private Member add(int number, Endpoint at, long handshakeSeconds, long receivedBytes) {
        Member member = Worlds.member(
                number, MemberStatus.ALIVE, Worlds.key(number), Endpoint.parse("192.0.2." + number + ":51820"));
        members.add(member);
        set(member, at, handshakeSeconds, receivedBytes);
        return member;
    }

    private void set(Member member, Endpoint at, long handshakeSeconds, long receivedBytes) {
        SortedSet<IpPrefix> addresses = new TreeSet<>(Set.of(IpPrefix.host(Objects.requireNonNull(member.meshIp4()))));
        peers.put(
                member.wireguardKey(),
                new PeerState(
                        member.wireguardKey(), Optional.of(at), addresses, handshakeSeconds, receivedBytes, 148, 25));
    }

    private Orders after(long passedMillis) {
        millis += passedMillis;
        return core.step(situation(), unproven);
    }

    private Situation situation() {
        long seconds = Worlds.NOW_SECONDS + millis / 1_000;
        Snapshot snapshot = Worlds.snapshot(1, members.toArray(Member[]::new));
        InterfaceConfig config = Worlds.config(1);
        return new Situation(
                snapshot,
                Topology.of(snapshot.view(), snapshot.self(), seconds),
                List.of(),
                MeshInterface.of(snapshot.view(), snapshot.self(), config, Set.of(), Paths.NONE),
                new WireGuardState(Optional.of(config.ownKey()), 51_820, peers, List.of()),
                uplinks,
                millis,
                seconds,
                seconds,
                false);
    }

    @Test
    void searchMakesSevenQuickTriesAndThenWaitsEverLongerAtTheBestEndpoint() {
        Member member = add(2, ELSEWHERE, 0, 0);
        int restarts = 0;
        List<Long> turnSeconds = new ArrayList<>();
        for (long second = 0, last = 0; second < 1_500; second++) {
            Orders orders = after(1_000);
            restarts += orders.restarts().size();
            if (orders.points().containsKey(PEER)) {
                turnSeconds.add(second - last);
                last = second;
            }
            Stream.of(orders.restarts(), orders.points())
                    .flatMap(all -> all.values().stream())
                    .forEach(at -> set(member, at, 0, 0));
        }

        assertThat(restarts).isEqualTo(7);
        assertThat(turnSeconds).containsSequence(22L, 11L, 44L, 11L, 88L, 11L, 176L, 11L, 300L, 11L, 300L);
    }

    @ParameterizedTest
    @CsvSource({"240, true", "92, false", "272, false"})
    void handshakesThatHaveCrossedWithoutDataAreRepeated(long receivedBytes, boolean isRepeated) {
        Member member = add(2, ELSEWHERE, 0, 0);
        after(0);
        set(member, ELSEWHERE, Worlds.NOW_SECONDS, 92);
        after(100);
        set(member, ELSEWHERE, Worlds.NOW_SECONDS, receivedBytes);
        after(100);

        assertThat(after(500).restarts()).isEqualTo(isRepeated ? Map.of(PEER, ELSEWHERE) : Map.of());
    }

    @Test
    void crossedHandshakesWithADeadMemberDoNotShowItsAgentAsDown() {
        Member member = Worlds.member(2, MemberStatus.DEAD, PEER, ANNOUNCED);
        members.add(member);
        set(member, ANNOUNCED, 0, 0);
        after(0);
        set(member, ANNOUNCED, Worlds.NOW_SECONDS, 240);
        after(100);

        assertThat(core.tunnels(situation(), 0).values())
                .map(TunnelState::status)
                .containsExactly(TunnelState.Status.UNKNOWN);
    }

    @Test
    void newSessionWithADeadMemberAsksForOneProbe() {
        Member member = Worlds.member(2, MemberStatus.DEAD, PEER, ANNOUNCED);
        members.add(member);
        set(member, ANNOUNCED, 0, 0);
        IntStream.range(0, 60).forEach(any -> after(1_000));

        set(member, ANNOUNCED, Worlds.NOW_SECONDS + 60, 180);
        after(100);
        assertThat(core.dataPath().quiet()).containsExactly(member.id());
        after(100);
        assertThat(core.dataPath().quiet()).isEmpty();
    }

    /** Where the peer is recreated in each of these seconds, if its initiations arrive in those given. */
    private Map<Integer, Endpoint> triesAmidInitiations(PublicKey32 key, int seconds, Integer... arrivals) {
        Member member = Worlds.member(2, MemberStatus.ALIVE, key, ANNOUNCED);
        members.add(member);
        set(member, ANNOUNCED, 0, 0);
        after(0);
        Map<Integer, Endpoint> tries = new TreeMap<>();
        for (int second = 1; second <= seconds; second++) {
            if (List.of(arrivals).contains(second)) {
                long receivedBytes = Objects.requireNonNull(peers.get(key)).receivedBytes();
                set(member, ELSEWHERE, 0, receivedBytes + PeerState.INITIATION_BYTES);
            }
            after(50);
            Endpoint at = after(950).restarts().get(key);
            if (at != null) {
                tries.put(second, at);
                set(member, at, 0, 0);
            }
        }
        return tries;
    }

    @Test
    void firstEndRepeatsACrossedHandshakeWhereItHeardThePeerAndGivesItTime() {
        assertThat(triesAmidInitiations(PEER, 8, 1, 4)).isEqualTo(Map.of(1, ELSEWHERE, 4, ELSEWHERE));
    }

    @Test
    void secondEndYieldsToTheFirstButNotForEver() {
        assertThat(triesAmidInitiations(Worlds.key(0), 16, 1, 4, 8, 12)).isEqualTo(Map.of(1, ELSEWHERE, 15, ANNOUNCED));
    }

    private static Endpoint portOn(Member relay) {
        return new Endpoint(Objects.requireNonNull(relay.meshIp4()), 61_000);
    }

    @Test
    void tunnelsThatRunInsideEachOtherAreEnded() {
        Member one = add(2, ELSEWHERE, Worlds.NOW_SECONDS, 1_000);
        Member two = add(3, portOn(one), Worlds.NOW_SECONDS, 1_000);
        assertThat(after(0).restarts()).isEmpty();

        set(one, portOn(two), Worlds.NOW_SECONDS, 1_000);

        assertThat(after(100).restarts().values())
                .containsExactly(one.endpoints().get(0), two.endpoints().get(0));
    }

    /** The nodes never answer, so the first verdict, after 4 s, is that too few agree. */
    @Test
    void newcomerHoldsBackForAWhileAfterTheDhtHasFailedToNameItsPorts() {
        Flow toInviter = new Flow(Flow.Port.WIREGUARD, ELSEWHERE);
        core.punching()
                .attend(new Meeting(
                        List.of(Endpoint.parse("203.0.113.200:6881")), List.of(), List.of(toInviter.to()), List.of()));
        for (int step = 0; step < 100 && core.punching().outer().problem().isEmpty(); step++) {
            after(100);
        }
        assertThat(core.punching().outer().problem()).contains("too few nodes");

        after(14_900);
        assertThat(core.punching().ranges()).containsEntry(toInviter, Flow.Range.OWN_ROUTER);
        after(100);
        assertThat(core.punching().ranges()).containsEntry(toInviter, Flow.Range.PEER);
    }

    @Test
    void relayedPeersAreKnockedAtInTurns() {
        Member relay = add(2, ELSEWHERE, Worlds.NOW_SECONDS, 1_000);
        IntStream.rangeClosed(0, Detours.MAX_KNOCKS_AT_ONCE)
                .forEach(count -> add(3 + count, portOn(relay), Worlds.NOW_SECONDS, 1_000));

        assertThat(after(0).knocks()).hasSize(Detours.MAX_KNOCKS_AT_ONCE);
        assertThat(after(1_500).knocks()).hasSize(1);
    }

    @Test
    void trialsAreLimitedAndTakenBackWhenTheAgentStops() {
        for (int number = 2; number <= 2 + PathCore.MAX_TRIALS; number++) {
            Member member = add(number, ELSEWHERE, Worlds.NOW_SECONDS, 1_000);
            unproven.put(member.wireguardKey(), member.endpoints());
        }
        after(0);
        core.carriedOut(peers, millis);

        assertThat(after(100).points()).hasSize(PathCore.MAX_TRIALS).doesNotContainValue(ELSEWHERE);
        assertThat(core.stop().points().values()).hasSize(PathCore.MAX_TRIALS).containsOnly(ELSEWHERE);
        assertThat(core.decisions().moves()).isEmpty();
    }
}
