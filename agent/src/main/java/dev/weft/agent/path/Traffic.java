package dev.weft.agent.path;

import dev.weft.agent.wireguard.PeerState;

/**
 * Tells from one peer's byte counters, which are all that WireGuard reports, what was sent and whether it was answered.
 */
final class Traffic {
    static final long KEEPALIVE_BYTES = 32;
    private static final long RESPONSE_BYTES = 92;

    /** WireGuard answers any data with a keepalive after this time. */
    private static final long PASSIVE_KEEPALIVE_MILLIS = 10_000;

    /** WireGuard repeats an initiation after this time. */
    private static final long REKEY_TIMEOUT_MILLIS = 5_000;

    /** Long enough to tell a stream from a probe of full size. */
    private static final long RATE_MILLIS = 5_000;

    private static final long NEVER = Long.MAX_VALUE;

    private long receivedBytes;
    private long sentBytes;
    private long countedMillis;
    private long heardMillis;
    private boolean hadSentData;
    private boolean isInUse;
    private long recentBytes;
    private long recentMillis;
    private long bytesPerSecond;

    /** When unanswered traffic may have begun. */
    private long askedMillis = NEVER;

    /** When that traffic was first seen, which is much later if the agent stood still. */
    private long noticedMillis = NEVER;

    private long arrivedMillis = NEVER;

    /** Whether the last arrival came more than the slowest round trip after the one before. */
    private boolean hasPaused;

    /**
     * What has happened between two readings.
     *
     * @param isHeard whether more has arrived than initiations, which a peer also sends when it has lost the session
     * @param hasReceivedData whether more has arrived than initiations and keepalives, which a peer also sends when it
     *     drops every packet
     * @param hasSentData whether more was sent than WireGuard sends by itself
     */
    record Change(
            boolean hasReceived, boolean isHeard, boolean hasReceivedData, boolean hasSent, boolean hasSentData) {}

    Traffic(long receivedBytes, long sentBytes, long nowMillis) {
        this.receivedBytes = receivedBytes;
        this.sentBytes = sentBytes;
        countedMillis = nowMillis;
        heardMillis = nowMillis;
    }

    Change count(PeerState peer, long nowMillis) {
        boolean isRecreated = peer.receivedBytes() < receivedBytes || peer.sentBytes() < sentBytes;
        long received = peer.receivedBytes() - (isRecreated ? 0 : receivedBytes);
        long sent = peer.sentBytes() - (isRecreated ? 0 : sentBytes);
        long millis = nowMillis - countedMillis;
        long keepalives = 1
                + millis / PASSIVE_KEEPALIVE_MILLIS
                + (peer.keepaliveSeconds() == 0 ? 0 : 1 + millis / (1_000L * peer.keepaliveSeconds()));
        boolean isHeard = received > 0 && !PeerState.isOnlyInitiations(received);
        if (isHeard || isRecreated) {
            heardMillis = nowMillis;
            askedMillis = NEVER;
            noticedMillis = NEVER;
        } else if (sent > keepalives * KEEPALIVE_BYTES) {
            askedMillis = Math.min(askedMillis, countedMillis);
            noticedMillis = Math.min(noticedMillis, nowMillis);
        }
        if (received > 0) {
            hasPaused = received < peer.receivedBytes() && countedMillis - arrivedMillis > Tries.SLOW_MILLIS;
            arrivedMillis = nowMillis;
        }
        receivedBytes = peer.receivedBytes();
        sentBytes = peer.sentBytes();
        countedMillis = nowMillis;
        long initiations = 1 + millis / REKEY_TIMEOUT_MILLIS;
        // The peer may have persistent keepalives as well.
        boolean hasReceivedData = !isOwn(received, 2 + millis / PASSIVE_KEEPALIVE_MILLIS, initiations);
        boolean hasSentData = !isOwn(sent, keepalives, initiations);
        isInUse = hasSentData && hadSentData;
        hadSentData = hasSentData;
        recentBytes += received + sent;
        recentMillis += millis;
        if (recentMillis >= RATE_MILLIS) {
            bytesPerSecond = 1_000 * recentBytes / recentMillis;
            recentBytes = 0;
            recentMillis = 0;
        }
        return new Change(received > 0, isHeard, hasReceivedData, sent > 0, hasSentData);
    }

    /** In both directions together, during the last seconds. */
    long bytesPerSecond() {
        return bytesPerSecond;
    }

    /** Whether all is answered, and no more was sent than a probe now and then. */
    boolean isAtRest() {
        return !isInUse && !owesAnswer();
    }

    private static boolean isOwn(long bytes, long keepalives, long initiations) {
        for (long rest = bytes;
                rest >= Math.max(0, bytes - initiations * PeerState.INITIATION_BYTES);
                rest -= PeerState.INITIATION_BYTES) {
            if (rest % KEEPALIVE_BYTES == 0 && rest <= keepalives * KEEPALIVE_BYTES) {
                return true;
            }
        }
        return false;
    }

    /** A nudge is sent, which is too small to be told from keepalives. */
    void asked() {
        askedMillis = Math.min(askedMillis, countedMillis);
    }

    boolean owesAnswer() {
        return askedMillis != NEVER;
    }

    /** The longest that traffic may have gone unanswered. */
    long unansweredMillis() {
        return owesAnswer() ? countedMillis - askedMillis : 0;
    }

    /** How long traffic has certainly gone unanswered. */
    long overdueMillis() {
        return noticedMillis == NEVER ? 0 : countedMillis - noticedMillis;
    }

    long unheardMillis() {
        return countedMillis - heardMillis;
    }

    /** Whether only a response has arrived, so that the peer's own initiation may still be under way. */
    boolean mayCross() {
        return receivedBytes == RESPONSE_BYTES;
    }

    /**
     * Whether both ends have begun a handshake at once, and no data has followed. That can leave wireguard-go with a
     * session that works in one direction, for 15 s. A response that comes long after the peer's initiation answers a
     * later handshake.
     */
    boolean hasCrossed() {
        return receivedBytes == PeerState.INITIATION_BYTES + RESPONSE_BYTES && !hasPaused;
    }
}
