package dev.weft.controlplane.nodeplane.replication;

import java.util.Map;

/**
 * Tells whether another machine runs with this one's keys. A machine that was restored from a backup also gets entries
 * of its own from outside, but only at its start; those of a running copy keep coming, because of {@link CloneEcho}.
 * The entries are signed and count only while they are new, so nobody without the keys can fake or replay them.
 */
public final class CloneEvidence {
    /** How many recent checks are remembered, and how many of them must have found new entries. */
    private static final int WINDOW_CHECKS = 6;

    private static final int EVIDENCE = 3;

    private long entries;

    /** One bit per check; the newest is the lowest. */
    private int found;

    private boolean runsTwice;

    /** Takes the control plane's counters, once in every {@link CloneEcho#PERIOD_MILLIS}, and returns the verdict. */
    public boolean check(Map<String, Long> counters) {
        long now = counters.getOrDefault(CloneWarning.NAME, 0L);
        found = ((found << 1) | (now > entries ? 1 : 0)) & ((1 << WINDOW_CHECKS) - 1);
        entries = now;
        runsTwice = Integer.bitCount(found) >= (runsTwice ? 1 : EVIDENCE);
        return runsTwice;
    }
}
