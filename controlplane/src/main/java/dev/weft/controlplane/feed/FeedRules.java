package dev.weft.controlplane.feed;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which entries of a feed still count when its author releases its history. This package does not interpret the
 * entries itself.
 */
public interface FeedRules {
    /** How long an entry counts. */
    enum Weight {
        /** Counts until a later entry by its author releases it. */
        TRANSIENT,
        /** The newest such entry always counts: it is the author's latest statement about itself. */
        LATEST,
        /** Counts permanently; not even its author can retract it. */
        FINAL
    }

    /** Rules for feeds that never release entries. */
    FeedRules NONE = new FeedRules() {
        @Override
        public Optional<Set<Long>> keeps(Entry entry) {
            return Optional.empty();
        }

        @Override
        public Weight weightOf(Entry entry, List<Entry> first) {
            return Weight.TRANSIENT;
        }

        @Override
        public long reach() {
            return Long.MAX_VALUE;
        }
    };

    /** If the entry is a checkpoint, returns the numbers of the older entries that it keeps; it releases all others. */
    Optional<Set<Long>> keeps(Entry entry);

    /**
     * How long the entry counts.
     *
     * @param first the author's first entry, or several conflicting ones
     */
    Weight weightOf(Entry entry, List<Entry> first);

    /** Whether the weight is {@link Weight#FINAL}. This is asked of every released entry, so it should be quick. */
    default boolean isFinal(Entry entry, List<Entry> first) {
        return weightOf(entry, first) == Weight.FINAL;
    }

    /**
     * How many numbers past its newest checkpoint, or its first entry if it has none, an author's entries still count.
     */
    long reach();
}
