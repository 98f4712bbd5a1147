package dev.weft.agent.testing;

import dev.weft.agent.reconcile.RoutingReconciler;
import dev.weft.agent.routing.RoutingMachine;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A machine that only remembers which exit was chosen. */
public final class FakeRouting implements RoutingMachine {
    public volatile Map<PublicKey32, PeerState> guestPeers = Map.of();
    private volatile @Nullable NodeId exit;

    @Override
    public RoutingReconciler.State state() {
        return new RoutingReconciler.State(null, null, "", List.of());
    }

    @Override
    public Map<PublicKey32, PeerState> guestPeers() {
        return guestPeers;
    }

    @Override
    public @Nullable NodeId exit() {
        return exit;
    }

    @Override
    public void useExit(@Nullable NodeId chosen) {
        exit = chosen;
    }

    @Override
    public boolean canFilter() {
        return true;
    }

    @Override
    public boolean passesIpv6() {
        return false;
    }

    @Override
    public List<String> ignoringAdvertisements() {
        return List.of();
    }

    @Override
    public long epochSeconds() {
        return 1_800_000_000;
    }
}
