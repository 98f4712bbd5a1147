package dev.weft.controlplane.feed;

/** How a {@link FeedSet} classifies an offered entry. */
public enum EntryFit {
    /** Extends its feed. */
    NEXT,
    /** Extends its feed even though its predecessor is missing, because the author releases the predecessor. */
    AHEAD,
    /** Conflicts with a held entry, and its predecessor is held: its feed forks. */
    FORK,
    /** Is already held. */
    DUPLICATE,
    /** Its author has released it. */
    RELEASED,
    /** Its author has written too many entries since its newest checkpoint; only another checkpoint is accepted. */
    TOO_FAR,
    /** Arrives before its predecessor. */
    GAP,
    /** Conflicts with a held entry, and its predecessor is missing. */
    DETACHED,
    /** Lies beyond its feed's cut, or is not among the entries that the cut names. */
    BEYOND_CUT,
    /** Its feed has forked too often. */
    TOO_MANY_BRANCHES
}
