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
import org.jspecify.annotations.Nullable;

/** Forwards the node's snapshots as one continuous series, with the leading plane's opinion and the accounts. */
final class SnapshotForwarder {

    private final Listeners listeners = new Listeners(this);
    private final Accounts accounts;
    private final JournalKeeper journal;
    private final Clock clock;
    private final ScheduledExecutorService worker;
    private long wakeAt = Long.MAX_VALUE;
    private boolean isClosed;

    private final InheritedStatuses inheritedDoubts = new InheritedStatuses();

    /** Null while the node judges by itself. */
    private @Nullable LedPlane leader;

    private int switches;

    /** As the node has published it. */
    private Snapshot latest;

    private boolean isAmidPull;

    private volatile Snapshot shown;

    SnapshotForwarder(
            Snapshot first,
            @Nullable LedPlane leader,
            JournalKeeper journal,
            Clock clock,
            ScheduledExecutorService worker) {
        this.journal = journal;
        this.clock = clock;
        this.worker = worker;
        this.accounts = journal.resumeAccounts(clock.now());
        this.leader = leader;
        this.latest = first;
        this.shown = accounts.see(judged(), Set.of(), clock.now());
    }

    Snapshot shown() {
        return shown;
    }

    synchronized Subscription subscribe(Listener listener) {
        return listeners.add(listener, shown);
    }

    /** Takes the node's next snapshot. Its version says whether the view has changed, so that is not compared again. */
    synchronized void pass(Snapshot snapshot, List<MembershipEvent> events, boolean amidPull) {
        isAmidPull = amidPull;
        boolean hasNewView = snapshot.version() != latest.version();
        latest = snapshot;
        show(hasNewView, events);
    }

    synchronized void judgeAgain() {
        show(false, List.of());
    }

    /**
     * Lets another plane lead.
     *
     * @return drops the inherited statuses; run it once that plane has had time to check the members itself
     */
    synchronized Runnable lead(@Nullable LedPlane next) {
        leader = next;
        inheritedDoubts.take(shown);
        judgeAgain();
        int number = ++switches;
        return () -> trust(number);
    }

    private synchronized void trust(int number) {
        // After another switch the statuses belong to a later plane, which gets its own time.
        if (number == switches) {
            inheritedDoubts.forget();
            judgeAgain();
        }
    }

    private Snapshot judged() {
        return leader == null ? latest : leader.judged(latest);
    }

    private synchronized void wake() {
        wakeAt = Long.MAX_VALUE;
        judgeAgain();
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

    private void show(boolean hasNewView, List<MembershipEvent> events) {
        if (isClosed) {
            return;
        }
        Snapshot before = shown;
        Moment now = clock.now();
        Snapshot said = judged();
        accounts.setCatchingUp(isAmidPull || (leader != null && leader.isCatchingUp()), now);
        Snapshot seen = accounts.see(said, inheritedDoubts.in(said), now);
        schedule(now.millis());
        // A plane changes only the members' statuses, which the accounts hold too.
        boolean same = !hasNewView && seen.accounts().equals(before.accounts());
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
