package dev.weft.agent.path;

import static dev.weft.agent.reconcile.Worlds.member;
import static dev.weft.agent.reconcile.Worlds.node;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.reconcile.LargeViews;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.MeshSize;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.TcpUrl;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StandingTunnelsTest {
    private static final int OTHERS = LargeViews.SIZE - 1;
    private static final Snapshot PLAIN = LargeViews.of(1, Map.of());

    private final StandingTunnels tunnels = new StandingTunnels();
    private Predicate<InetAddress> routes = address -> true;

    @Test
    void onlyLargeMeshesHaveOnDemandTunnelsAndDeadMembersCount() {
        assertThat(standing(PLAIN, 0)).isEmpty();
        assertThat(standing(LargeViews.of(1, Map.of(), LargeViews.current(member(2, MemberStatus.DEAD))), 0))
                .isEmpty();
        assertThat(onDemand(LargeViews.of(1, Map.of(), member(2, MemberStatus.LEFT)), 0))
                .isEmpty();
        assertThat(tunnels.wish()).isEqualTo(StandingWish.NONE);
    }

    @Test
    void tunnelsThatWireGuardMightNotInitiateAreStanding() {
        routes = address ->
                !address.equals(member(6, MemberStatus.ALIVE).endpoints().get(0).address());
        Snapshot snapshot = LargeViews.of(
                1,
                Map.of(2, StandingWish.ALL, 3, naming(1), 4, naming(9)),
                LargeViews.current(
                        member(7, MemberStatus.ALIVE),
                        TcpUrl.parse("wss://198.18.0.7").service()));

        assertThat(standing(snapshot, 0)).containsExactly(2, 3, 6, 7);
    }

    @Test
    void machineBehindNatRequestsAllTunnelsStanding() {
        Reach reach =
                Plain.reach(List.of(), List.of(Endpoint.parse("198.18.9.9:51821")), new TreeMap<>(), new TreeSet<>());

        assertThat(standing(new Snapshot(1, node(1), PLAIN.standing(), PLAIN.view(), reach, Map.of()), 0))
                .hasSize(OTHERS);
        assertThat(tunnels.wish()).isEqualTo(StandingWish.ALL);
    }

    @Test
    void machineThatSeveralCannotReachRequestsAllTunnelsStanding() {
        assertThat(standing(LargeViews.of(1, Map.of(2, naming(1), 3, naming(1), 4, naming(1))), 0))
                .hasSize(OTHERS);
        assertThat(tunnels.wish()).isEqualTo(StandingWish.ALL);
    }

    @Test
    void aFailedHandshakeMakesTheTunnelStandingAndWakesTheFirstRelays() {
        Member[] relays = IntStream.rangeClosed(10, 20)
                .mapToObj(number -> LargeViews.current(
                        member(number, MemberStatus.ALIVE), new Service(Service.RELAY, 51_820, Map.of())))
                .toArray(Member[]::new);
        Snapshot snapshot = LargeViews.of(1, Map.of(), relays);

        assertThat(standing(snapshot, 0, 2)).containsExactly(2, 10, 11, 12, 13);
        assertThat(standing(snapshot, 1_000)).as("once it is reached").containsExactly(2);
        assertThat(tunnels.wish()).isEqualTo(naming(2));
    }

    @Test
    void aPartitionIsNotMistakenForAFirewall() {
        standing(LargeViews.of(1, Map.of(), LargeViews.current(member(2, MemberStatus.DEAD))), 0, 2);

        assertThat(standing(PLAIN, StandingTunnels.DOUBT_MILLIS - 1, 2)).isEmpty();
        assertThat(standing(PLAIN, StandingTunnels.DOUBT_MILLIS, 2)).containsExactly(2);
    }

    @Test
    void aSplitThatIsNotDeclaredYetIsNotMistakenForAFirewall() {
        Member[] suspects = IntStream.range(10, 10 + MeshSize.SUSPECTS_OF_A_SPLIT)
                .mapToObj(number -> LargeViews.current(member(number, MemberStatus.SUSPECT)))
                .toArray(Member[]::new);

        assertThat(standing(LargeViews.of(1, Map.of(), suspects), 0, 2)).isEmpty();
        assertThat(tunnels.wish()).isEqualTo(StandingWish.NONE);
        assertThat(standing(PLAIN, 1_000, 2))
                .as("once the suspects have refuted")
                .containsExactly(2);
    }

    @Test
    void restartKeepsTheAnnouncedWish() {
        standing(LargeViews.of(1, Map.of(1, naming(2))), 0);

        assertThat(tunnels.wish()).isEqualTo(naming(2));
    }

    @Test
    void aWishForAllEndsWhenItsReasonDoesNotReturnAfterARestart() {
        Snapshot snapshot = LargeViews.of(1, Map.of(1, StandingWish.ALL));

        assertThat(standing(snapshot, 0)).hasSize(OTHERS);
        assertThat(standing(snapshot, StandingTunnels.SETTLE_MILLIS)).isEmpty();
    }

    private static StandingWish naming(int number) {
        return StandingWish.of(List.of(node(number)));
    }

    private List<Integer> standing(Snapshot snapshot, long nowMillis, int... unreached) {
        Set<NodeId> onDemand = onDemand(snapshot, nowMillis, unreached);
        return IntStream.rangeClosed(2, LargeViews.SIZE)
                .filter(number -> !onDemand.contains(node(number)))
                .boxed()
                .toList();
    }

    private Set<NodeId> onDemand(Snapshot snapshot, long nowMillis, int... unreached) {
        Set<NodeId> ids = IntStream.of(unreached).mapToObj(Worlds::node).collect(Collectors.toSet());
        return tunnels.onDemand(
                snapshot,
                Topology.of(snapshot.view(), snapshot.self(), 0),
                new StandingTunnels.Site(false, ids, routes),
                nowMillis);
    }
}
