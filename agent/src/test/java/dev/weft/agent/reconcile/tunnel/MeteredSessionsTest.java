package dev.weft.agent.reconcile.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.reconcile.LargeViews;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.agent.testing.Samples;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Metered;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class MeteredSessionsTest {
    private static final long NOW_SECONDS = 1_000;

    private final Member metered = Samples.with(
            Worlds.member(1, MemberStatus.ALIVE), new Service(Service.MESH, 1, Map.of(Metered.ATTRIBUTE, "yes")));
    private final Member other = Worlds.member(2, MemberStatus.ALIVE);
    private final View view = LargeViews.of(1, Map.of(), metered).view();
    private final IdleTunnels idle = new IdleTunnels();

    @Test
    void eitherEndProbesOnceThatRenewsTheSession() {
        assertThat(isDue(metered, other, 119)).isFalse();
        assertThat(isDue(metered, other, 140)).isTrue();
        assertThat(isDue(other, metered, 140)).isTrue();
        assertThat(isDue(other, Worlds.member(3, MemberStatus.ALIVE), 140)).isFalse();
    }

    @Test
    void sessionOnDemandMayLapse() {
        idle.follow(view, Set.of(other.id()));
        assertThat(isDue(metered, other, 140)).isFalse();
    }

    private boolean isDue(Member self, Member peer, long ageSeconds) {
        PublicKey32 key = peer.wireguardKey();
        PeerState state = new PeerState(key, Optional.empty(), new TreeSet<>(), NOW_SECONDS - ageSeconds, 1, 1, 0);
        return MeteredSessions.due(view, self.wireguardKey(), Map.of(key, state), idle, NOW_SECONDS)
                .contains(key);
    }
}
