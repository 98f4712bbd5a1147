package dev.weft.controlplane.planes;

import dev.weft.controlplane.ControlPlane.Listener;
import dev.weft.controlplane.ControlPlane.Subscription;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.account.AccountEvents;
import dev.weft.controlplane.account.Accounts;
import dev.weft.controlplane.account.JournalKeeper;
import dev.weft.controlplane.nodeplane.Listeners;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Moment;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Forwards the leading plane's snapshots as one continuous series, across switches, and with the accounts. */
final class SnapshotForwarder {

    private final Listeners listeners = new Listeners(this);
    private int sources;
    private int leading;
    private final Accounts accounts;
    private final JournalKeeper journal;
    private final Clock clock;
    private final ScheduledExecutorService worker;
    private long wakeAt = Long.MAX_VALUE;
    private boolean isClosed;

    private final InheritedStatuses inheritedDoubts = new InheritedStatuses();
    private Snapshot latest;

    private volatile Snapshot shown;

    SnapshotForwarder(Snapshot first, JournalKeeper journal, Clock clock, ScheduledExecutorService worker) {
        this.journal = journal;
        this.clock = clock;
        this.worker = worker;
        this.accounts = journal.resumeAccounts(clock.now());
        this.shown = accounts.see(first, Set.of(), clock.now());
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
        return listeners.add(listener, shown);
    }

    private synchronized void pass(int source, Snapshot snapshot, List<MembershipEvent> events) {
        if (source < leading) {
            return;
        }
        if (source > leading) {
            leading = source;
            if (source > 1) {
                inheritedDoubts.take(shown);
            }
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

    private synchronized void wake() {
        wakeAt = Long.MAX_VALUE;
        show(List.of());
    }

    /** Call it just before the node starts. */
    synchronized void start() {
        journal.start(shown);
    }

    /** Call it before the worker ends. */
    synchronized void close() {
        isClosed = true;
    }

    private void schedule(long now) {
        if (accounts.nextWakeMillis() < wakeAt) {
            wakeAt = accounts.nextWakeMillis();
            worker.schedule(this::wake, wakeAt - now, TimeUnit.MILLISECONDS);
        }
    }

    private void show(List<MembershipEvent> events) {
        if (isClosed) {
            return;
        }
        Snapshot before = shown;
        Moment now = clock.now();
        Snapshot seen = accounts.see(latest, inheritedDoubts.in(latest.view()), now);
        boolean hasNews = !seen.accounts().equals(before.accounts());
        schedule(now.millis());
        boolean same = !hasNews && seen.view().equals(before.view()) && seen.standing() == before.standing();
        if (same && seen.reach().equals(before.reach())) {
            return;
        }
        Snapshot next = new Snapshot(
                same ? before.version() : before.version() + 1,
                seen.self(),
                seen.standing(),
                seen.view(),
                seen.reach(),
                seen.accounts());
        List<MembershipEvent> reported = same ? List.of() : AccountEvents.between(before, next, events);
        if (!same) {
            journal.see(next, reported);
        }
        shown = next;
        reported.forEach(event -> MemberLog.write(event, next));
        listeners.tell(next, reported);
    }
}
