package dev.weft.agent.hosts;

import java.util.List;

/**
 * Tracks whether a helper applies the names that this agent may not write itself. The helper may be slow and lag behind
 * a changing membership, so it counts as working as long as the file keeps changing.
 */
final class HandOver {
    private final long withinMillis;
    private List<String> inFile = List.of();
    private long sinceMillis = Long.MAX_VALUE;

    /** @param withinMillis how long a change may take */
    HandOver(long withinMillis) {
        this.withinMillis = withinMillis;
    }

    /** The names are in the file. */
    void done() {
        sinceMillis = Long.MAX_VALUE;
    }

    /**
     * Called whenever the names have been handed over but the hosts file does not match them.
     *
     * @param nowInFile this network's current lines in the file
     * @return whether no helper is applying the names
     */
    boolean isOverdue(List<String> nowInFile, long nowMillis) {
        sinceMillis = nowInFile.equals(inFile) ? Math.min(sinceMillis, nowMillis) : nowMillis;
        inFile = nowInFile;
        return nowMillis - sinceMillis >= withinMillis;
    }
}
