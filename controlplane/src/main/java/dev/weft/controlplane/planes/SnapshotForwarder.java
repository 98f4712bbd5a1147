package dev.weft.controlplane.planes;

import dev.weft.controlplane.ControlPlane.Listener;
import dev.weft.controlplane.ControlPlane.Subscription;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.nodeplane.ViewDiff;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Forwards the leading plane's snapshots as one continuous series, across switches. */
final class SnapshotForwarder {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotForwarder.class);

    private final List<Listener> listeners = new ArrayList<>();
    private int sources;
    private int leading;
    /** True until the first switch; until then the plane's events are forwarded unchanged. */
    private boolean isDirect;

    private final InheritedStatuses inheritedDoubts = new InheritedStatuses();
    private Snapshot latest;

    private volatile Snapshot shown;

    SnapshotForwarder(Snapshot first) {
        this.shown = first;
        this.latest = first;
    }

    /**
     * The listener for one plane. Its first update makes that plane the leader, and earlier planes are then ignored.
     */
    final class Source implements Listener {
        private final int number;

        private Source(int number) {
            this.number = number;
        }

        @Override
        public void changed(Snapshot snapshot, List<MembershipEvent> events) {
            pass(number, snapshot, events);
        }

        void trust() {
            SnapshotForwarder.this.trust(number);
        }
    }

    synchronized Source next() {
        return new Source(++sources);
    }

    Snapshot shown() {
        return shown;
    }

    synchronized Subscription subscribe(Listener listener) {
        if (listeners.size() >= LedPlane.MAX_LISTENERS) {
            throw new IllegalStateException("more than " + LedPlane.MAX_LISTENERS + " listeners");
        }
        listeners.add(listener);
        listener.changed(shown, List.of());
        return () -> remove(listener);
    }

    private synchronized void remove(Listener listener) {
        listeners.remove(listener);
    }

    private synchronized void pass(int source, Snapshot snapshot, List<MembershipEvent> events) {
        if (source < leading) {
            return;
        }
        if (source > leading) {
            leading = source;
            inheritedDoubts.take(shown.view());
            isDirect = source == 1;
        }
        latest = snapshot;
        show(events);
    }

    /** Drops the inherited statuses once the leading plane has had time to check the members itself. */
    private synchronized void trust(int source) {
        // After another switch the statuses belong to a later plane, which gets its own time.
        if (source == leading) {
            inheritedDoubts.forget();
            show(List.of());
        }
    }

    private void show(List<MembershipEvent> events) {
        Snapshot before = shown;
        View view = inheritedDoubts.on(latest.view());
        boolean same = view.equals(before.view()) && latest.standing() == before.standing();
        if (same && latest.reach().equals(before.reach())) {
            return;
        }
        Snapshot next = new Snapshot(
                same ? before.version() : before.version() + 1, latest.self(), latest.standing(), view, latest.reach());
        List<MembershipEvent> reported = isDirect ? events : ViewDiff.events(before.view(), view, events);
        shown = next;
        for (Listener listener : List.copyOf(listeners)) {
            try {
                listener.changed(next, reported);
            } catch (RuntimeException e) {
                LOG.error("listener.failed", e);
            }
        }
    }
}
