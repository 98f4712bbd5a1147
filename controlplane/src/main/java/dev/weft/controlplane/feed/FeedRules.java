package dev.weft.controlplane.feed;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which entries of a feed outlast its author's checkpoints. This package does not interpret the entries itself.
 */
public interface FeedRules {
    /** How long an entry counts. */
    enum Weight {
        /** Counts until a checkpoint omits it. */
        TRANSIENT,
        /** The newest such entry always counts: it is the author's latest statement about itself. */
        LATEST,
        /** Counts until a checkpoint omits it, and says that its {@link FeedRules#expiry} has passed. */
        EXPIRING,
        /** Counts permanently, unless an {@linkplain Release#isOld old checkpoint} has released it. */
        DECISION,
        /** Counts permanently. */
        FINAL
    }

    /**
     * What a checkpoint says.
     *
     * @param kept the numbers of the older entries that it does not release
     * @param isOld whether an agent up to version 0.8 wrote it; it then releases decisions too
     * @param expiredBefore see {@link Weight#EXPIRING}
     * @param lasting how many permanent entries precede it
     */
    record Release(Set<Long> kept, boolean isOld, long expiredBefore, long lasting) {}

    /** Rules for feeds that never release entries. */
    FeedRules NONE = new FeedRules() {};

    /** Empty unless the entry is a checkpoint. */
    default Optional<Release> release(Entry entry) {
        return Optional.empty();
    }

    /**
     * Whether the author may pile up permanent entries. Of any other, only the first {@link #maxDecisions} last.
     *
     * @param first its first entry, or several conflicting ones
     */
    default boolean isTrusted(List<Entry> first) {
        return false;
    }

    default int maxDecisions() {
        return 0;
    }

    /** This is asked of every older entry, so it should be quick. */
    default Weight weightOf(Entry entry, boolean isTrusted) {
        return Weight.TRANSIENT;
    }

    /** When an entry of the weight {@link Weight#EXPIRING} expires. */
    default long expiry(Entry entry) {
        return 0;
    }

    /**
     * How many numbers past its newest checkpoint, or its first entry if it has none, an author's entries still count.
     */
    default long reach() {
        return Long.MAX_VALUE;
    }
}
