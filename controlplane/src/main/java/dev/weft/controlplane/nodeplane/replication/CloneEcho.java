package dev.weft.controlplane.nodeplane.replication;

import dev.weft.controlplane.nodeplane.step.CoreClock;

/**
 * Answers an entry of this node's that came from outside with a new one, even if there is nothing new to announce.
 * Every run begins with an entry, so two machines with one identity answer each other for as long as both run, which
 * gives each its {@link CloneEvidence}. A machine that was restored from a backup answers its past, and gets no reply.
 *
 * <p>Writing at the same time forks the feed, and too many forks expel a member. So the two take turns: the one that
 * wrote the feed's last entry never answers.
 */
public final class CloneEcho {
    /**
     * Minimum interval between an entry of this run and its next answer, since the other machine answers each of them.
     */
    public static final long PERIOD_MILLIS = 10_000;

    private final CoreClock clock;
    private final OwnFeed ownFeed;
    private final EntryIntake intake;
    private final Runnable announce;

    private long answerAt = Long.MAX_VALUE;

    public CloneEcho(CoreClock clock, OwnFeed ownFeed, EntryIntake intake, Runnable announce) {
        this.clock = clock;
        this.ownFeed = ownFeed;
        this.intake = intake;
        this.announce = announce;
    }

    /** Called when an entry that another run wrote with this node's key has arrived. */
    public void heard() {
        long rest = PERIOD_MILLIS - ownFeed.idleMillis(clock.wallMillis());
        answerAt = clock.millis() + Math.max(OwnFeed.SETTLED_MILLIS, rest);
    }

    public long nextWakeMillis() {
        return answerAt;
    }

    public void wake(long now) {
        if (now < answerAt) {
            return;
        }
        answerAt = Long.MAX_VALUE;
        if (ownFeed.wroteHead()) {
            return;
        }
        if (intake.hasRoom()) {
            announce.run();
        } else {
            answerAt = now + PERIOD_MILLIS;
        }
    }
}
