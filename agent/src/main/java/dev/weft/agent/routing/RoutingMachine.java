package dev.weft.agent.routing;

import dev.weft.agent.reconcile.RoutingReconciler;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** This machine's part in routes, exits and guests. */
public interface RoutingMachine {
    RoutingReconciler.State state();

    /** The peers of the guests that this machine receives, by key. */
    Map<PublicKey32, PeerState> guestPeers();

    /** The exit that this machine has chosen; null for none. */
    @Nullable
    NodeId exit();

    /** Chooses an exit, or none, and returns once the interface follows. */
    void useExit(@Nullable NodeId exit);

    /** Whether nftables works, without which the machine forwards nothing. */
    boolean canFilter();

    boolean passesIpv6();

    /** The interfaces that have stopped heeding router advertisements, because the machine forwards IPv6. */
    List<String> ignoringAdvertisements();

    long epochSeconds();
}
