package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.ControlPlane.Listener;
import dev.weft.controlplane.ControlPlane.Subscription;
import dev.weft.controlplane.ControlPlaneStatus;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.Snapshot.Standing;
import dev.weft.controlplane.TunnelProbe;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Contradictions;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.time.SystemTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes the core's state to other threads. Only the core's thread calls {@link #publish}. */
final class Publisher {
    static final int MAX_LISTENERS = 256;

    private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);

    private final Supplier<NodeCore> core;
    private final AuthorityNotes notes = new AuthorityNotes();
    private final List<Listener> listeners = new ArrayList<>();
    private volatile Snapshot snapshot;
    private volatile Map<NodeId, TunnelProbe> tunnelProbes = Map.of();
    private volatile Set<NodeId> closedPorts = Set.of();
    private volatile ControlPlaneStatus status;

    Publisher(Supplier<NodeCore> core) {
        this.core = core;
        View view = core.get().shownView();
        this.snapshot = new Snapshot(
                0,
                core.get().self(),
                core.get().standing(),
                view,
                core.get().reachability().reach(),
                LedgerEvidence.of(view, core.get().ledger()));
        this.status = currentStatus("", "");
    }

    Snapshot snapshot() {
        return snapshot;
    }

    ControlPlaneStatus status() {
        return status;
    }

    synchronized Subscription subscribe(Listener listener) {
        if (listeners.size() >= MAX_LISTENERS) {
            throw new IllegalStateException("more than " + MAX_LISTENERS + " listeners");
        }
        listeners.add(listener);
        listener.changed(snapshot, List.of());
        return () -> remove(listener);
    }

    private synchronized void remove(Listener listener) {
        listeners.remove(listener);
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

    /** Notifies the listeners if anything has changed since the last snapshot. */
    synchronized void publish() {
        View view = core.get().shownView();
        Standing standing = core.get().standing();
        Reach reach = core.get().reachability().reach();
        boolean sameView = view.equals(snapshot.view()) && standing == snapshot.standing();
        if (sameView && reach.equals(snapshot.reach())) {
            return;
        }
        if (standing != snapshot.standing()) {
            // A caller that sees the new standing needs the reason too.
            refreshStatus("", status.storeTrouble());
        }
        List<MembershipEvent> events = ViewDiff.events(
                snapshot.view(),
                view,
                core.get().ledger()::overruledBy,
                core.get().ledger().times()::at);
        long version = sameView ? snapshot.version() : snapshot.version() + 1;
        snapshot = new Snapshot(
                version,
                core.get().self(),
                standing,
                view,
                reach,
                LedgerEvidence.of(view, core.get().ledger()));
        for (Listener listener : List.copyOf(listeners)) {
            try {
                listener.changed(snapshot, events);
            } catch (OutOfMemoryError e) {
                throw e;
            } catch (Throwable e) {
                // Also a failed assertion or a missing class, which harm the listener alone.
                LOG.error("listener.failed", e);
            }
        }
    }

    private ControlPlaneStatus currentStatus(String failure, String storeTrouble) {
        if (!core.get().isCatchingUp()) {
            notes.refresh(core.get().ledger(), SystemTime.now().wallMillis());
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
