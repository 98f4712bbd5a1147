package dev.weft.controlplane.ledger.event;

/** The limits of a ledger; anything beyond them is rejected and counted. */
public final class LedgerLimits {
    /** An entry has to fit into one sealed datagram. */
    public static final int MAX_ENTRY_BYTES = 1_024;

    /** Members of one network, whatever their state. */
    public static final int MAX_MEMBERS = 20_000;

    /**
     * Maximum entries of one author after its newest checkpoint; beyond that only another checkpoint is accepted. An
     * author that checkpoints on time needs a quarter of this. Times are ignored, since the author's clock is
     * arbitrary.
     */
    public static final int MAX_ENTRIES_SINCE_CHECKPOINT = 2_000;

    /** After so many entries, a node writes a checkpoint even if a member runs version 0.8, which cannot follow it. */
    public static final int MAX_ENTRIES_BESIDE_OLDER = 900;

    /**
     * If more of an author's released entries are held when it writes a checkpoint, its history is pruned immediately.
     */
    public static final int MAX_PAST_ENTRIES_PER_AUTHOR = 5_000;

    /**
     * Maximum held entries per author. An author with a single feed, or with as many forks as are accepted, never
     * reaches it, so all nodes accept the same entries. At the maximum entry size this is a quarter of the agent's
     * memory.
     */
    public static final int MAX_ENTRIES_PER_AUTHOR = 25_000;

    /**
     * Above this many entries in total, history is pruned before the retention period ends: each entry takes at least
     * 600 bytes of memory, and the agent has 128 MiB.
     */
    public static final int MAX_PAST_ENTRIES = 50_000;

    /** Maximum entries that a node writes per hour. */
    public static final int MAX_ENTRIES_PER_HOUR = 10_000;

    /** The facts that one member states about itself; further ones are ignored. */
    public static final int MAX_OWN_FACTS = 64;

    /** The facts that the owners share; no owner signs a further one. */
    public static final int MAX_OWNERS_FACTS = 1_000;

    /** The entries with rules and offers that last, of a member that has never been an admin. */
    public static final int MAX_DECISIONS_OF_MEMBER = 2_000;

    private LedgerLimits() {}
}
