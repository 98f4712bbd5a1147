package dev.weft.controlplane;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Statistics for display and metrics.
 *
 * @param kind {@code nodeplane}, {@code coordinator} or {@code static}
 * @param ledgerEntries how many entries this node holds
 * @param ledgerDigest short digest of the ledger, as hexadecimal; equal on nodes that hold the same entries
 * @param note a notice for the user, such as why joining fails; empty when all is well
 * @param storeTrouble describes a non-fatal problem with the disk that holds the ledger; empty when all is well
 * @param forks proofs that a member is running twice or was rolled back; almost always empty
 * @param counters since the start, by name: datagrams, drops by reason ({@code dropped.REASON}), entries, probes
 * @param conflicts on an owner, a sentence for each recent case in which two decisions did not know of each other
 * @param limits a sentence for each limit that is near or reached, with the way out
 */
public record ControlPlaneStatus(
        String kind,
        long ledgerEntries,
        String ledgerDigest,
        String note,
        String storeTrouble,
        List<Fork> forks,
        SortedMap<String, Long> counters,
        List<String> conflicts,
        List<String> limits) {
    public ControlPlaneStatus {
        forks = List.copyOf(forks);
        counters = java.util.Collections.unmodifiableSortedMap(new TreeMap<>((Map<String, Long>) counters));
        conflicts = List.copyOf(conflicts);
        limits = List.copyOf(limits);
    }
}
