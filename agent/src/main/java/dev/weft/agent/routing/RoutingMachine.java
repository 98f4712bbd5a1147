package dev.weft.agent.routing;

import dev.weft.agent.finding.Finding;
import dev.weft.controlplane.GuestContact;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** The exit that this machine has chosen; null for none. */
    @Nullable
    NodeId exit();

    /** Chooses an exit, or none. */
    void useExit(@Nullable NodeId exit);

    RouteChoices choices();

    void choose(UnaryOperator<RouteChoices> change);

    /** Returns once the kernel has followed the latest decisions as far as it can. */
    void catchUp();

    long epochSeconds();
}
