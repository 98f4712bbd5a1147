package dev.weft.controlplane.account;

import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Snapshot;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.BiFunction;

/**
 * The journal as its one reader of alerts sees it. An alert waits, also across restarts, until that reader confirms it.
 */
public interface Alerts {
    /**
     * Call it before the control plane starts. Without a reader, no alert is kept.
     *
     * @param writer makes the text that is kept of each alert of a snapshot
     * @param bell rung for new alerts, and for those that the last run has left; it must not block
     */
    void follow(BiFunction<List<MembershipEvent>, Snapshot, List<String>> writer, Runnable bell);

    /** By the numbers of their lines. */
    NavigableMap<Long, String> waiting();

    /** Notes that the alerts up to this number have been delivered. */
    void confirm(long number);
}
