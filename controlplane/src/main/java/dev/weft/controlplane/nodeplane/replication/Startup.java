package dev.weft.controlplane.nodeplane.replication;

import dev.weft.controlplane.identity.NodeId;
import java.util.HashSet;
import java.util.Set;

/**
 * Tracks what a starting node has learned about its own feed. The node sends new entries only once it knows that it
 * holds the whole feed: a machine restored from a backup would otherwise reuse a sequence number.
 *
 * <p>Startup is done when {@link #ENOUGH_ANSWERS} peers (or all that were asked) have responded and all entries they
 * reported have arrived, or on a timeout. The timeout is shorter once any peer has responded, and longer while a peer
 * claims to hold more. A newcomer has written only its admission, so one response is enough.
 *
 * <p>Once the node sees one of its own entries that it lacks, it waits as long as a peer keeps presenting it: writing
 * would fork the feed, and that peer can supply the earlier entries. When no peer presents it any more, they may be
 * unobtainable. The answers to introductions cannot supply the other branches of a forked feed, so the node then begins
 * its session early and requests them. Otherwise every further restore would add a fork.
 */
public final class Startup {
    public static final int ENOUGH_ANSWERS = 3;
    public static final int MAX_ASKED = 5;
    public static final long ASK_AGAIN_MILLIS = 150;
    /**
     * How long to wait for more responses after the first: enough for one retry, without letting a peer that is down
     * delay the start.
     */
    static final long OTHERS_MILLIS = 200;

    private static final int PATIENCE_FACTOR = 6;
    /**
     * Only a few peers are asked at a time, so it may take this many recovery periods to reach one that presents the
     * entry again.
     */
    private static final int PROOF_FACTOR = 20;

    private long deadline;
    private final long patientDeadline;
    private final long proofMillis;
    private final int needed;
    private final Set<NodeId> answered = new HashSet<>();
    private long highestReported;
    private long highestProven;
    private long provenAt;
    private long askAgainAt;
    private boolean patient;
    private boolean proving;
    private boolean forked;
    private boolean isAnswered;

    /**
     * Starts querying peers.
     *
     * @param peers how many can be asked
     * @param isNewcomer whether this node holds nothing but its admission
     */
    public Startup(long now, long recoveryMillis, int peers, boolean isNewcomer) {
        this.deadline = now + recoveryMillis;
        this.patientDeadline = now + PATIENCE_FACTOR * recoveryMillis;
        this.proofMillis = PROOF_FACTOR * recoveryMillis;
        this.needed = isNewcomer ? 1 : Math.min(peers, ENOUGH_ANSWERS);
        this.askAgainAt = now;
    }

    public void reported(NodeId peer, long headSequence, long now) {
        answered.add(peer);
        highestReported = Math.max(highestReported, headSequence);
        answered(now);
    }

    /** Records an answer, which may also be a coordinator's. */
    public void answered(long now) {
        isAnswered = true;
        deadline = Math.min(deadline, now + OTHERS_MILLIS);
    }

    /** Whether somebody has answered, and no entry that could still be fetched is known to be missing. */
    public boolean isConfirmed(long ownHead) {
        return isAnswered && (highestProven <= ownHead || forked);
    }

    /** Records that a validly signed entry of this node's feed was seen. */
    public void proven(long sequence, long now) {
        highestProven = Math.max(highestProven, sequence);
        provenAt = now;
    }

    /**
     * Records that an entry of this node's feed contradicts a local one, so that no answer may ever bring those before
     * it.
     */
    public void contradicted() {
        forked = true;
    }

    public boolean isDone(long ownHead, long now) {
        proving = highestProven > ownHead && !forked && now - provenAt < proofMillis;
        if (proving) {
            return false;
        }
        patient = highestReported > ownHead;
        if (patient) {
            return now >= patientDeadline;
        }
        return answered.size() >= needed || now >= deadline;
    }

    /** Whether it is time to ask (again). */
    public boolean shouldAsk(long now) {
        if (now < askAgainAt) {
            return false;
        }
        askAgainAt = now + ASK_AGAIN_MILLIS;
        return true;
    }

    public long nextWakeMillis() {
        return proving ? askAgainAt : Math.min(askAgainAt, patient ? patientDeadline : deadline);
    }
}
