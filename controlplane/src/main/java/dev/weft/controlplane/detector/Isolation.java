package dev.weft.controlplane.detector;

/**
 * Detects when this node hears from no member at all. Its own link is then far more likely to be down than all the
 * others, and its accusations would only have to be refuted once it is back. It does accuse them eventually: they may
 * really all be gone, and a long outage should be visible.
 */
final class Isolation {
    private final DetectorConfig config;
    private long heardAt;
    private boolean isLikely;
    private boolean hasRested;

    Isolation(DetectorConfig config) {
        this.config = config;
    }

    /** Called when this node starts. */
    void start(long now) {
        heardAt = now;
        isLikely = false;
        hasRested = false;
    }

    /** Where metered members make it normal to hear nothing for a while, silence counts from the first probe. */
    void rested(long now) {
        if (!hasRested) {
            hasRested = true;
            heardAt = now;
        }
    }

    /** Records a message from a member, and returns whether this node appeared to be cut off until now. */
    boolean heard(long now) {
        boolean wasLikely = isLikely;
        start(now);
        return wasLikely;
    }

    /**
     * Whether an unanswered probe points to this node rather than the target: since the helpers were asked, neither
     * they nor any other member has been heard from.
     */
    boolean explains(Probe probe, long now) {
        isLikely = probe.askedHelpers > 0 && heardAt < probe.askedAt && now - heardAt < config.isolationMillis();
        return isLikely;
    }
}
