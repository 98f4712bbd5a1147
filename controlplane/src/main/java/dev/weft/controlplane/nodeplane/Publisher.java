package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.ControlPlane.Listener;
import dev.weft.controlplane.ControlPlane.Subscription;
import dev.weft.controlplane.ControlPlaneStatus;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.Snapshot.Standing;
import dev.weft.controlplane.TunnelProbe;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Contradictions;
import dev.weft.controlplane.ledger.inquiry.NamingOrder;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Publishes the core's state to other threads. Only the core's thread calls {@link #publish}. */
final class Publisher {
    private final Supplier<NodeCore> core;
    private final AuthorityNotes notes = new AuthorityNotes();
    private final Listeners listeners = new Listeners(this);
    private volatile Snapshot snapshot;
    private volatile boolean isAmidPull;
    private volatile Map<NodeId, TunnelProbe> tunnelProbes = Map.of();
    private volatile Set<NodeId> closedPorts = Set.of();
    private volatile List<NodeId> namesakes;
    volatile Consumer<List<Entry>> arrivals = entries -> {};
    private volatile ControlPlaneStatus status;

    Publisher(Supplier<NodeCore> core) {
        this.core = core;
        View view = core.get().shownView();
        this.snapshot = snapshotOf(
                0, core.get().standing(), view, core.get().reachability().reach());
        this.namesakes = NamingOrder.of(view, core.get().ledger());
        this.status = currentStatus("", "");
    }

    Snapshot snapshot() {
        return snapshot;
    }

    /** Whether further entries were being pulled when the snapshot was made. */
    boolean isAmidPull() {
        return isAmidPull;
    }

    ControlPlaneStatus status() {
        return status;
    }

    synchronized Subscription subscribe(Listener listener) {
        return listeners.add(listener, snapshot);
    }

    /**
     * Refreshes the state published alongside the view.
     *
     * @param failure why the node has stopped, or empty
     * @param storeTrouble what is wrong with the store, or empty
     */
    void refreshStatus(String failure, String storeTrouble) {
        status = currentStatus(failure, storeTrouble);
        tunnelProbes = core.get().reachability().tunnelProbes();
        closedPorts = core.get().reachability().closedPorts();
    }

    Map<NodeId, TunnelProbe> tunnelProbes() {
        return tunnelProbes;
    }

    Set<NodeId> closedPorts() {
        return closedPorts;
    }

    List<NodeId> namesakes() {
        return namesakes;
    }

    /** Notifies the listeners if anything has changed since the last snapshot. */
    synchronized void publish() {
        View view = core.get().shownView();
        Standing standing = core.get().standing();
        Reach reach = core.get().reachability().reach();
        boolean sameView = view.equals(snapshot.view()) && standing == snapshot.standing();
        boolean hasPulled = isAmidPull && !core.get().isPulling();
        if (sameView && reach.equals(snapshot.reach()) && !hasPulled) {
            return;
        }
        isAmidPull = core.get().isPulling();
        if (standing != snapshot.standing()) {
            // A caller that sees the new standing needs the reason too.
            refreshStatus("", status.storeTrouble());
        }
        List<MembershipEvent> events = ViewDiff.events(
                snapshot.view(),
                view,
                core.get().ledger()::overruledBy,
                core.get().ledger().times()::at);
        if (!hasSameNames(snapshot.view().members(), view.members())) {
            namesakes = NamingOrder.of(view, core.get().ledger());
        }
        long version = sameView ? snapshot.version() : snapshot.version() + 1;
        snapshot = snapshotOf(version, standing, view, reach);
        listeners.tell(snapshot, events);
    }

    private Snapshot snapshotOf(long version, Standing standing, View view, Reach reach) {
        NodeCore node = core.get();
        return new Snapshot(
                version, node.self(), standing, view, reach, LedgerEvidence.of(view, node.ledger(), node::isHeard));
    }

    /** Most views differ only in who is alive, and must cost no reading of feeds. */
    private static boolean hasSameNames(List<Member> before, List<Member> after) {
        return before.size() == after.size()
                && IntStream.range(0, after.size())
                        .allMatch(i -> before.get(i).id().equals(after.get(i).id())
                                && before.get(i).name().equals(after.get(i).name())
                                && MemberNames.isCurrent(before.get(i)) == MemberNames.isCurrent(after.get(i)));
    }

    private ControlPlaneStatus currentStatus(String failure, String storeTrouble) {
        if (!core.get().isCatchingUp()) {
            notes.refresh(core.get().ledger(), Clock.system().wallMillis());
        }
        return new ControlPlaneStatus(
                "nodeplane",
                core.get().ledger().feeds().entryCount(),
                HexFormat.of().toHexDigits(core.get().ledger().digest()),
                failure.isEmpty() ? core.get().note() : failure,
                storeTrouble,
                Contradictions.forks(core.get().ledger()),
                core.get().counters(),
                notes.conflicts(),
                notes.limits());
    }
}
