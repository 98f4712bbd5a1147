package dev.weft.agent.testing;

import dev.weft.agent.finding.Finding;
import dev.weft.agent.routing.RouteChoices;
import dev.weft.agent.routing.RoutingMachine;
import dev.weft.agent.routing.RoutingStatus;
import dev.weft.controlplane.GuestContact;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.time.Clock;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A machine that only remembers what was chosen. */
public final class FakeRouting implements RoutingMachine {
    /** The peer for every address. */
    public volatile @Nullable PublicKey32 peer;

    public volatile Map<PublicKey32, GuestContact> guestContacts = Map.of();
    private volatile List<NodeId> exits = List.of();
    private RouteChoices choices = RouteChoices.NONE;

    @Override
    public @Nullable RoutingStatus status() {
        return null;
    }

    @Override
    public List<Finding> findings() {
        return List.of();
    }

    @Override
    public Map<PublicKey32, GuestContact> guestContacts() {
        return guestContacts;
    }

    @Override
    public Set<NodeId> unreachable() {
        return Set.of();
    }

    @Override
    public List<NodeId> exits() {
        return exits;
    }

    @Override
    public void useExits(List<NodeId> chosen) {
        exits = chosen;
    }

    @Override
    public synchronized RouteChoices choices() {
        return choices;
    }

    @Override
    public synchronized void choose(UnaryOperator<RouteChoices> change) {
        choices = change.apply(choices);
    }

    @Override
    public void catchUp() {}

    @Override
    public Optional<PublicKey32> peerFor(InetAddress address) {
        return Optional.ofNullable(peer);
    }

    @Override
    public Clock clock() {
        return FakeClock.at(Instant.ofEpochSecond(1_800_000_000));
    }
}
