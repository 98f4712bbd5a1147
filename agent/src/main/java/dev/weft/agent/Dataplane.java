package dev.weft.agent;

import dev.weft.agent.http.json.ExplanationJson;
import dev.weft.agent.http.json.PlanJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.metrics.MetricsText;
import dev.weft.agent.reconcile.tunnel.StandingWish;
import dev.weft.agent.routing.RoutingMachine;
import dev.weft.agent.rules.RulesControl;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The daemon's interface to the layer that carries the packets. */
interface Dataplane extends AutoCloseable {
    /** Brings the interface up to match the snapshot, and maintains it from then on. */
    void start(Snapshot lastKnown);

    /** Sets the listener for changes to this machine's network, and so possibly its addresses. It must not block. */
    void onNetworkChange(Runnable listener);

    /** Sets the listener for the peers' observed endpoints and for unreached peers. It must not block. */
    default void onPaths(Consumer<DataPath> listener) {}

    /** This machine's addresses have changed; lets every peer know immediately. */
    default void addressChanged() {}

    /** Accepts a new snapshot without blocking. */
    void view(Snapshot snapshot);

    /** The key file now holds this key; the interface switches to it once the membership lists it too. */
    void useKey(PublicKey32 key);

    /** Whether to relay from now on. */
    default void relays(boolean now) {}

    /** Why the interface is not in the desired state; empty when it is. */
    String problem();

    /** The changes that would be applied now. */
    PlanJson plan();

    /** Messages for the user about members that get no peer because their record is invalid. */
    default List<String> skipped() {
        return List.of();
    }

    /** Whether this machine forwards IPv6 packets that arrive on the mesh interface for other members. */
    default boolean passesIpv6() {
        return false;
    }

    /** Whether the mesh interface may have IPv6 addresses. */
    default boolean carriesIpv6() {
        return true;
    }

    /** The access rules and how this machine enforces them. */
    RulesControl rules(ControlPlane controlPlane);

    RoutingMachine routing();

    /** Warnings for the user about access rules that are not enforced. */
    default List<String> rulesWarnings(ControlPlane controlPlane) {
        return List.of();
    }

    /** Why a revocation or a rule cannot be applied, and the consequence; empty if all can. */
    default String enforcementFailure() {
        return "";
    }

    /**
     * Sets the listener for changes to the {@link #attributes}, the {@link #wish} and the state of {@link #routing}. It
     * must not block.
     */
    default void onAttributesChange(Runnable listener) {}

    /** The tunnels that this machine needs to be standing; null while that is unknown. */
    default @Nullable StandingWish wish() {
        return null;
    }

    /** The data plane attributes that this machine announces. */
    default Map<String, String> attributes() {
        return Map.of();
    }

    /** The state of each tunnel, by the peer's key. */
    Map<PublicKey32, TunnelJson> tunnels();

    /** The changes that this machine made to a member's peer, oldest first. */
    default List<ExplanationJson.PeerChangeJson> peerChanges(NodeId member) {
        return List.of();
    }

    /** Adds the data plane's metrics. */
    default void writeMetrics(MetricsText text) {}

    /** The addresses at which others may reach this machine, best first. */
    List<InetAddress> localAddresses();

    /** Stops and removes everything that the data plane created. */
    void tearDown();

    /** Stops and leaves the interface as it is. */
    @Override
    void close();
}
