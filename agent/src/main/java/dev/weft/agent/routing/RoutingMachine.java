package dev.weft.agent.routing;

import dev.weft.agent.finding.Finding;
import dev.weft.controlplane.GuestContact;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.time.Clock;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** This machine's part in routes, exits and guests. */
public interface RoutingMachine {
    /** Null until the kernel has been read back for the first time. */
    @Nullable
    RoutingStatus status();

    /** What keeps routes, exits and guests from working here, and whether an exit is in use. */
    List<Finding> findings();

    /** What this machine knows of its own guests, by key. Never blocks. */
    Map<PublicKey32, GuestContact> guestContacts();

    /** The WireGuard peer that gets this machine's packets for a member's or a guest's address, if any does. */
    Optional<PublicKey32> peerFor(InetAddress address);

    /** The members to which the tunnel is down. */
    Set<NodeId> unreachable();

    /** The exits that this machine has chosen, the preferred one first. */
    List<NodeId> exits();

    /** The one of them that gets the traffic; null if none is chosen. */
    default @Nullable NodeId exit() {
        return RoutingStatus.exitAmong(exits(), status());
    }

    /** Chooses exits, or none. */
    void useExits(List<NodeId> exits);

    RouteChoices choices();

    void choose(UnaryOperator<RouteChoices> change);

    /** Returns once the kernel has followed the latest decisions as far as it can. */
    void catchUp();

    Clock clock();

    default long epochSeconds() {
        return clock().epochSeconds();
    }
}
