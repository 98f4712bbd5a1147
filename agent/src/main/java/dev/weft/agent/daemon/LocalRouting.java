package dev.weft.agent.daemon;

import dev.weft.agent.diagnosis.RoutingFindings;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Health;
import dev.weft.agent.finding.Symptom;
import dev.weft.agent.link.Cause;
import dev.weft.agent.link.Link;
import dev.weft.agent.link.Links;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.routing.RouteChoices;
import dev.weft.agent.routing.RoutingMachine;
import dev.weft.agent.routing.RoutingStatus;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.GuestContact;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.time.Clock;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Routes, exits and guests as the reconciler keeps them. */
record LocalRouting(Reconciler reconciler, Health health, ControlPlane controlPlane, Function<Snapshot, Links> links)
        implements RoutingMachine {
    @Override
    public @Nullable RoutingStatus status() {
        return reconciler.status().routing();
    }

    @Override
    public List<Finding> findings() {
        return Stream.concat(
                        health.findings().stream()
                                .filter(finding -> finding.code().symptom() == Symptom.ROUTES),
                        RoutingFindings.ofExit(exits(), status(), links.apply(controlPlane.snapshot())).stream())
                .toList();
    }

    @Override
    public Map<PublicKey32, GuestContact> guestContacts() {
        long now = epochSeconds();
        return reconciler.guestPeers().values().stream()
                .collect(Collectors.toMap(
                        PeerState::key,
                        peer -> new GuestContact(
                                peer.latestHandshakeSeconds(),
                                peer.receivedBytes() > 0
                                        && now - peer.latestHandshakeSeconds() < PeerState.SESSION_SECONDS)));
    }

    @Override
    public Set<NodeId> unreachable() {
        return links.apply(controlPlane.snapshot()).all().stream()
                .filter(link -> link.state() == Link.State.DOWN && link.cause() != Cause.CONNECTING)
                .map(link -> link.member().id())
                .collect(Collectors.toSet());
    }

    @Override
    public List<NodeId> exits() {
        return reconciler.settings().exit().in(controlPlane.snapshot().view());
    }

    @Override
    public void useExits(List<NodeId> exits) {
        reconciler.settings().exit().set(exits);
    }

    @Override
    public RouteChoices choices() {
        return reconciler.settings().choices().get();
    }

    @Override
    public void choose(UnaryOperator<RouteChoices> change) {
        reconciler.settings().choices().change(change);
    }

    @Override
    public void catchUp() {
        reconciler.passNow();
    }

    @Override
    public Optional<PublicKey32> peerFor(InetAddress address) {
        return reconciler.peerFor(address);
    }

    @Override
    public Clock clock() {
        return Clock.system();
    }
}
