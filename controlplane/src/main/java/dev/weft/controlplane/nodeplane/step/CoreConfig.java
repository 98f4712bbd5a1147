package dev.weft.controlplane.nodeplane.step;

import dev.weft.controlplane.detector.DetectorConfig;

/**
 * The settings of one node's protocol.
 *
 * @param detector failure detection
 * @param gossipPeriodMillis how often new entries are passed on to a few random peers; the first round follows a new
 *     entry at once
 * @param gossipPeers how many peers a round goes to
 * @param gossipFactor λ: an entry is sent about λ · log10(n + 1) times by each node
 * @param syncRetryMillis minimum interval between syncs with a peer while the ledgers still differ
 * @param syncQuietMillis how long the ledger must be unchanged before a differing digest starts a sync; entries still
 *     spreading by gossip need none
 * @param syncWindowPackets maximum datagrams of entries in one response
 * @param recoveryMillis how long a starting node waits for the first peer to report the last entry of the node's feed
 * @param introductionMillis how often a node that nobody has answered yet introduces itself
 * @param retention how long history is kept
 */
public record CoreConfig(
        DetectorConfig detector,
        long gossipPeriodMillis,
        int gossipPeers,
        int gossipFactor,
        long syncRetryMillis,
        long syncQuietMillis,
        int syncWindowPackets,
        long recoveryMillis,
        long introductionMillis,
        RetentionConfig retention) {
    public static final CoreConfig DEFAULT =
            new CoreConfig(DetectorConfig.DEFAULT, 200, 3, 4, 300, 300, 16, 500, 1_000, RetentionConfig.DEFAULT);
}
