package dev.weft.agent.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.path.RouterChoice.Tunnel;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Failover between two routers of one range, in virtual time. */
class RouterChoiceTest {
    private static final IpPrefix LAN = IpPrefix.parse("192.168.1.0/24");
    private static final NodeId FIRST = new NodeId(0, 1);
    private static final NodeId SECOND = new NodeId(0, 2);
    private static final Tunnel WORKS = new Tunnel(true, 0, Set.of());

    private final RouterChoice choice = new RouterChoice();
    private boolean masquerade = true;
    private Set<NodeId> blocked = Set.of();
    private long now;
    private Set<NodeId> probed = Set.of();

    private @Nullable NodeId after(long millis, Tunnel first, Tunnel second) {
        now += millis;
        List<OfferedRoute> offers = Stream.of(FIRST, SECOND)
                .map(router -> new OfferedRoute(
                        new Offer(LAN, LAN, masquerade), new EntryRef(router, 3), new EntryRef(FIRST, 4)))
                .toList();
        probed = choice.observe(
                Map.of(LAN, offers),
                router -> router.equals(FIRST) ? first : second,
                route -> blocked.contains(route.router()),
                now);
        return choice.carriers().get(LAN);
    }

    private static Tunnel owes(long millis) {
        return new Tunnel(true, millis, Set.of());
    }

    @Test
    void blockedRouterGivesWayOnlyToOneThatWorks() {
        assertThat(after(0, WORKS, WORKS)).isEqualTo(FIRST);
        blocked = Set.of(FIRST, SECOND);
        assertThat(after(500, WORKS, WORKS)).isEqualTo(FIRST);
        blocked = Set.of(FIRST);
        assertThat(after(500, WORKS, Tunnel.NONE)).isEqualTo(FIRST);
        assertThat(after(500, WORKS, WORKS)).isEqualTo(SECOND);
    }

    @Test
    void aRouterIsProbedBeforeItIsGivenUpAndDoesNotGetTheRangeBack() {
        assertThat(after(0, WORKS, WORKS)).isEqualTo(FIRST);
        assertThat(after(2_000, owes(2_000), WORKS)).isEqualTo(FIRST);
        assertThat(probed).containsExactly(FIRST);
        assertThat(after(500, owes(2_500), WORKS)).isEqualTo(SECOND);
        assertThat(after(500, WORKS, WORKS)).isEqualTo(SECOND);
        assertThat(after(600_000, WORKS, WORKS)).isEqualTo(SECOND);
    }

    @Test
    void recreatedPeerKeepsTheRangeDuringItsHandshake() {
        after(0, WORKS, WORKS);
        assertThat(after(500, Tunnel.NONE, WORKS)).isEqualTo(FIRST);
        assertThat(after(2_000, Tunnel.NONE, WORKS)).isEqualTo(SECOND);
    }

    @Test
    void firstRouterToAnswerTakesOverAfterAllWereDown() {
        after(0, WORKS, WORKS);
        assertThat(after(9_000, Tunnel.NONE, Tunnel.NONE)).isEqualTo(FIRST);
        assertThat(after(9_000, Tunnel.NONE, WORKS)).isEqualTo(SECOND);
    }

    @Test
    void aRestartedAgentKeepsTheRouterThatItFinds() {
        assertThat(after(0, WORKS, new Tunnel(true, 0, Set.of(LAN)))).isEqualTo(SECOND);
    }

    @Test
    void sitesReturnToTheFirstRouterOnlyOnceItIsSteady() {
        masquerade = false;
        after(0, WORKS, WORKS);
        assertThat(after(3_000, owes(3_000), WORKS)).isEqualTo(SECOND);
        after(500, WORKS, WORKS);
        assertThat(after(20_000, owes(3_000), WORKS)).isEqualTo(SECOND);
        after(500, WORKS, WORKS);
        assertThat(after(RouterChoice.STEADY_MILLIS - 1, WORKS, WORKS)).isEqualTo(SECOND);
        assertThat(after(1, WORKS, WORKS)).isEqualTo(FIRST);
    }
}
