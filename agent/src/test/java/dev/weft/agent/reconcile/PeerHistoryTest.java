package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Step;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.IpPrefix;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class PeerHistoryTest {
    private static final Member OTHER = Worlds.member(2, MemberStatus.ALIVE);
    private static final Endpoint PLACE = Endpoint.parse("192.0.2.1:7");

    private final PeerHistory history = new PeerHistory();

    private void apply(Step... steps) {
        history.applied(
                Plan.ofPeers("wg0", List.of(steps)),
                key -> Optional.of(OTHER.id()),
                step -> "aaaaaaaa/3",
                Instant.EPOCH);
    }

    private static Step change(Optional<SortedSet<IpPrefix>> addresses, Optional<Integer> keepalive) {
        return new Step.ChangePeer(OTHER.wireguardKey(), "node2", addresses, keepalive, Optional.empty());
    }

    private List<String> texts() {
        return history.of(OTHER.id()).stream().map(PeerHistory.Change::text).toList();
    }

    @Test
    void eachChangeBecomesASentence() {
        Step add = new Step.AddPeer(
                new DesiredPeer(OTHER.wireguardKey(), "node2", new TreeSet<>(), List.of(), 0), Optional.of(PLACE));
        Step remove = new Step.RemovePeer(OTHER.wireguardKey(), "node2");
        apply(add);
        apply(remove, add);
        apply(change(Optional.empty(), Optional.of(25)));
        apply(change(Optional.of(new TreeSet<>()), Optional.of(300)));
        apply(change(Optional.of(new TreeSet<>(List.of(IpPrefix.parse("10.86.0.7")))), Optional.empty()));
        apply(remove);
        assertThat(texts())
                .containsExactly(
                        "this machine added its WireGuard peer at 192.0.2.1:7",
                        "this machine recreated its WireGuard peer, so that a handshake begins at once",
                        "this machine took all addresses from its WireGuard peer",
                        "this machine lets its WireGuard peer carry 10.86.0.7",
                        "this machine removed its WireGuard peer");
    }

    @Test
    void onlyTheLatestChangesAreKept() {
        for (int round = 0; round < 3 * PeerHistory.MAX_CHANGES; round++) {
            apply(new Step.RemovePeer(OTHER.wireguardKey(), "node2"));
        }
        assertThat(texts()).hasSize(PeerHistory.MAX_CHANGES);
    }
}
