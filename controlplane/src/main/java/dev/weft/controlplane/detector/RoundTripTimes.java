package dev.weft.controlplane.detector;

import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.identity.NodeId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Estimates each peer's round-trip time and derives its timeout: the smoothed time plus four times its deviation
 * (Jacobson and Karels; RFC 6298, section 2), clamped between two bounds. In a large mesh a peer is measured only every
 * few minutes, so a sample taken while this machine was busy, as at startup, would persist for a quarter of an hour. A
 * few slow responses therefore do not mark a peer as slow, and a much faster response halves the estimate. Most peers
 * in a large mesh have never been measured; they use the combined estimate of all measured peers.
 *
 * <p>A response that arrives after the ping was repeated could belong to any of the pings (Karn and Partridge, 1987),
 * so the time since the first ping is only an upper bound: datagrams may have been lost, or the peer may have stalled.
 * A late response counts only while the peer has few samples, or after several in a row; without these exceptions, a
 * distant peer would never be recognized as such.
 */
final class RoundTripTimes {
    static final int MAX_PEERS = 4_096;

    private final DetectorConfig config;
    private final Map<NodeId, Estimate> estimates = new LruMap<>(MAX_PEERS);

    private static final class Estimate {
        double smoothedMillis;
        double deviationMillis;
        int answers = 1;
        int lateInARow;

        Estimate(long millis) {
            smoothedMillis = millis;
            deviationMillis = millis / 2.0;
        }

        boolean isTrusted() {
            return answers >= DetectorConfig.TRUSTED_ANSWERS;
        }

        void add(long millis) {
            if (millis < smoothedMillis / 2) {
                deviationMillis /= 2;
                smoothedMillis /= 2;
            } else {
                deviationMillis += (Math.abs(millis - smoothedMillis) - deviationMillis) / 4;
                smoothedMillis += (millis - smoothedMillis) / 8;
            }
            answers = Math.min(answers + 1, DetectorConfig.TRUSTED_ANSWERS);
        }
    }

    /** The combined estimate for all peers. */
    private @Nullable Estimate all;

    RoundTripTimes(DetectorConfig config) {
        this.config = config;
    }

    /** Records the round-trip time of a ping that was not repeated. */
    void sample(NodeId peer, long millis) {
        updateOverallEstimate(millis);
        Estimate estimate = estimates.get(peer);
        if (estimate == null) {
            estimates.put(peer, new Estimate(millis));
        } else {
            estimate.lateInARow = 0;
            estimate.add(millis);
        }
    }

    private void updateOverallEstimate(long millis) {
        if (all == null) {
            all = new Estimate(millis);
        } else {
            all.add(millis);
        }
    }

    /** Records a response to one of several pings, {@code millis} after the first of them. */
    void late(NodeId peer, long millis) {
        Estimate estimate = estimates.get(peer);
        if (estimate == null) {
            estimates.put(peer, new Estimate(millis));
            return;
        }
        estimate.lateInARow = Math.min(estimate.lateInARow + 1, DetectorConfig.TRUSTED_ANSWERS);
        boolean isFar = estimate.lateInARow >= DetectorConfig.TRUSTED_ANSWERS;
        if (!estimate.isTrusted() || isFar) {
            estimate.add(millis);
        }
        if (isFar) {
            updateOverallEstimate(millis);
        }
    }

    /**
     * How long to keep waiting after the host has refused: four round trips, enough for a response through a helper,
     * and at most {@link DetectorConfig#refusedTimeoutMillis}.
     */
    long refusedTimeoutMillis(NodeId peer) {
        Estimate estimate = estimates.get(peer);
        if (estimate == null) {
            return config.refusedTimeoutMillis();
        }
        long timeout = Math.round(4 * (estimate.smoothedMillis + estimate.deviationMillis));
        return Math.min(config.refusedTimeoutMillis(), Math.max(DetectorConfig.MIN_REFUSED_TIMEOUT_MILLIS, timeout));
    }

    /** How long to wait for a direct response. An unmeasured peer uses the combined estimate. */
    long timeoutMillis(NodeId peer) {
        Estimate estimate = estimates.get(peer);
        if (estimate != null) {
            return bounded(estimate, estimate.isTrusted());
        }
        // Use the combined estimate, capped at the timeout that applies without any samples.
        return all != null && all.isTrusted() ? bounded(all, false) : config.probeTimeoutMillis();
    }

    private long bounded(Estimate estimate, boolean isKnown) {
        long timeout = Math.round(estimate.smoothedMillis + 4 * estimate.deviationMillis);
        long most = isKnown
                ? config.probeTimeoutMaxMillis()
                : Math.min(config.probeTimeoutMillis(), config.probeTimeoutMaxMillis());
        return Math.max(config.probeTimeoutMinMillis(), Math.min(timeout, most));
    }

    /**
     * How much longer to wait for responses through helpers and to repeated pings. A peer that is known to be slow gets
     * twice its direct timeout; a peer with few samples is reached by a repeated ping. If all members are far apart,
     * the timeout allows for a helper's two round trips and the delay before it is asked.
     */
    long indirectTimeoutMillis(NodeId peer) {
        Estimate own = estimates.get(peer);
        boolean isKnown = own != null && own.isTrusted();
        long timeout = Math.max(config.indirectTimeoutMillis(), isKnown ? 2 * timeoutMillis(peer) : 0);
        Estimate best = isKnown ? own : all;
        if (best == null || !best.isTrusted()) {
            return timeout;
        }
        double roundTrip = Math.min(best.smoothedMillis, (double) config.probeTimeoutMaxMillis());
        return Math.max(timeout, Math.round(DetectorConfig.HELPED_ROUND_TRIPS * roundTrip));
    }
}
