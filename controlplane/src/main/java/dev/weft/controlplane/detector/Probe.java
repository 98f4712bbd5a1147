package dev.weft.controlplane.detector;

import dev.weft.controlplane.ledger.event.Event.Incarnation;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to reach a member: first directly, then also through helpers while the ping is repeated. On a lossy link
 * a single ping says little; on a good link the repeats cost nothing, because a response ends the probe.
 */
final class Probe {
    private static final long NOT_ASKED = Long.MAX_VALUE;

    final long id;
    final long startedAt;
    /** The incarnation being probed; null if the target is not a member. */
    final @Nullable Incarnation life;

    long deadline;
    boolean indirect;
    /** Whether more than one ping was sent, so that a response could belong to any of them. */
    boolean isRepeated;

    boolean refused;
    boolean heard;

    /** Whether a stall of this node has already caused another ping. */
    boolean wasResumed;
    /** When helpers were asked. */
    long askedAt = NOT_ASKED;
    /** Whether the probe is only a check, which leads to no accusation; see {@link Probes#check}. */
    boolean isCheck;

    /** Whether the probe is part of a {@link RollCall}, which sets its own pace. */
    boolean isCall;

    /** Whether it is a check of only two pings. */
    boolean isBrief;

    int askedHelpers;
    int unheardHelpers;
    private int repeatsLeft;
    private long repeatMillis;
    private long nextRepeatAt = Long.MAX_VALUE;

    Probe(long id, long startedAt, @Nullable Incarnation life, boolean isCheck) {
        this.id = id;
        this.startedAt = startedAt;
        this.life = life;
        this.isCheck = isCheck;
    }

    /** Starts the indirect phase, which lasts {@code millis} and sends {@code repeats} more pings at even intervals. */
    void goIndirect(long now, long millis, int repeats) {
        indirect = true;
        isRepeated = true;
        deadline = now + millis;
        repeatsLeft = repeats;
        repeatMillis = Math.max(1, millis / (repeats + 1));
        planRepeat(now);
    }

    boolean hasAsked() {
        return askedAt != NOT_ASKED;
    }

    boolean isRepeatDue(long now) {
        return now >= nextRepeatAt;
    }

    void repeated(long now) {
        repeatsLeft--;
        planRepeat(now);
    }

    /** Restarts the timeout after this node has stalled. */
    void resume(long now, long millis) {
        isRepeated = true;
        deadline = now + millis;
        planRepeat(now);
    }

    private void planRepeat(long now) {
        nextRepeatAt = repeatsLeft > 0 ? now + repeatMillis : Long.MAX_VALUE;
    }

    long nextWakeMillis() {
        return Math.min(deadline, nextRepeatAt);
    }
}
