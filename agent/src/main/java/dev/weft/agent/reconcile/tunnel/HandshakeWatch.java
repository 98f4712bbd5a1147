package dev.weft.agent.reconcile.tunnel;

import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Gets new peers their first handshake quickly, even if the initiation is lost.
 *
 * <p>An initiation is lost if the other side has not added us yet. It is useless if both sides send one within a round
 * trip: each abandons its own for the other's, and both responses come too late (7 of 30 tries, two namespaces, both
 * peers added at the same moment). WireGuard retries after 5 s and cannot be made to retry sooner. Measured with
 * wireguard-go 0.0.20220316, from when the other side was ready: 4.8 s with datagrams every 100 ms; 4.9 s with
 * persistent-keepalive toggled; 5 ms with the peer removed and re-added in one {@code wg set}. A peer that never had a
 * handshake has no session that this could harm.
 *
 * <p>If the other side's initiation and its response to ours arrive together, wireguard-go can end up with a one-way
 * session until WireGuard starts over after 15 s. The byte count reveals this: one message of each kind and no session
 * data (seen in 3 of 6 runs of 20 tries).
 *
 * <p>So a peer with no handshake, or with such a crossed one, is re-added a few times at growing intervals. The two
 * sides do so at different times, the lower key first. A handshake in progress is left alone for longer than most round
 * trips on earth; the first attempt comes sooner only if WireGuard has sent nothing, because it tried just before.
 */
public final class HandshakeWatch {
    static final long POLL_MILLIS = 100;
    static final long SLOW_POLL_MILLIS = 1_000;
    /** The size of a handshake response. */
    static final long ANSWER_BYTES = 92;
    /** The size of a handshake initiation plus a response. */
    static final long CROSSED_BYTES = 148 + ANSWER_BYTES;
    /** How long the other side's initiation may still be in flight after only a response has arrived. */
    static final long MAY_CROSS_MILLIS = 1_000;

    /** How long a handshake message gets for its answer. */
    static final long LOWER_KEY_TIMEOUT_MILLIS = 450;

    /** Longer by a round trip, so that the other side's new attempt arrives first. */
    static final long HIGHER_KEY_TIMEOUT_MILLIS = 850;

    private static final long YOUNG_MILLIS = 5_000;
    private static final long NEVER = Long.MAX_VALUE;
    private static final List<Long> LOWER_KEY_ATTEMPTS_MILLIS =
            List.of(150L, 500L, 1_200L, 2_600L, 7_000L, 15_000L, 31_000L);
    private static final List<Long> HIGHER_KEY_ATTEMPTS_MILLIS =
            List.of(300L, 800L, 1_800L, 3_600L, 9_000L, 19_000L, 37_000L);

    private PublicKey32 ownKey;
    private final Map<PublicKey32, Watched> watched = new HashMap<>();

    private static final class Watched {
        private final long sinceMillis;
        private int attempts;
        private long receivedBytes;
        private long sentBytes;
        private long movedMillis = Long.MIN_VALUE / 2;
        private long answeredMillis = NEVER;

        private Watched(long sinceMillis, @Nullable PeerState before) {
            this.sinceMillis = sinceMillis;
            if (before != null) {
                receivedBytes = before.receivedBytes();
                sentBytes = before.sentBytes();
            }
        }
    }

    public HandshakeWatch(PublicKey32 ownKey) {
        this.ownKey = ownKey;
    }

    public void setOwnKey(PublicKey32 now) {
        ownKey = now;
    }

    /** Begins to watch peers whose handshake has just begun. */
    public void added(Collection<PublicKey32> keys, long nowMillis) {
        added(keys, Map.of(), nowMillis);
    }

    /**
     * Begins to watch peers that should begin a handshake now.
     *
     * @param before those that have counters from earlier attempts
     */
    public void added(Collection<PublicKey32> keys, Map<PublicKey32, PeerState> before, long nowMillis) {
        keys.forEach(key -> watched.put(key, new Watched(nowMillis, before.get(key))));
    }

    public boolean isEmpty() {
        return watched.isEmpty();
    }

    /** Checks the current peers and returns those to re-add. */
    public List<PublicKey32> due(SortedMap<PublicKey32, PeerState> peers, long nowMillis) {
        List<PublicKey32> due = new ArrayList<>();
        for (Iterator<Map.Entry<PublicKey32, Watched>> entries =
                        watched.entrySet().iterator();
                entries.hasNext(); ) {
            Map.Entry<PublicKey32, Watched> entry = entries.next();
            PeerState peer = peers.get(entry.getKey());
            Watched state = entry.getValue();
            List<Long> schedule = schedule(entry.getKey());
            if (peer == null || isSettled(peer) || state.attempts >= schedule.size()) {
                entries.remove();
                continue;
            }
            if (isAnswered(peer)) {
                if (state.answeredMillis == NEVER) {
                    state.answeredMillis = nowMillis;
                } else if (nowMillis - state.answeredMillis >= MAY_CROSS_MILLIS) {
                    entries.remove();
                }
                continue;
            }
            // A one-way session sends data all the time, which does not count as progress.
            boolean hasAsked = !peer.hasHandshake() && peer.sentBytes() > state.sentBytes;
            if (hasAsked || peer.receivedBytes() != state.receivedBytes) {
                state.movedMillis = nowMillis;
            }
            state.receivedBytes = peer.receivedBytes();
            state.sentBytes = peer.sentBytes();
            if (nowMillis - state.movedMillis >= timeoutMillis(entry.getKey())
                    && nowMillis - state.sinceMillis >= schedule.get(state.attempts)) {
                state.attempts++;
                state.receivedBytes = 0;
                state.sentBytes = 0;
                due.add(entry.getKey());
            }
        }
        due.sort(null);
        return due;
    }

    private static boolean isSettled(PeerState peer) {
        return peer.hasHandshake() && peer.receivedBytes() != CROSSED_BYTES && !isAnswered(peer);
    }

    private static boolean isAnswered(PeerState peer) {
        return peer.hasHandshake() && peer.receivedBytes() == ANSWER_BYTES;
    }

    public OptionalLong nextPollMillis(long nowMillis) {
        boolean young = watched.values().stream().anyMatch(state -> nowMillis - state.sinceMillis < YOUNG_MILLIS);
        long every = young ? POLL_MILLIS : SLOW_POLL_MILLIS;
        return watched.isEmpty() ? OptionalLong.empty() : OptionalLong.of(nowMillis + every);
    }

    private long timeoutMillis(PublicKey32 key) {
        return ownKey.compareTo(key) < 0 ? LOWER_KEY_TIMEOUT_MILLIS : HIGHER_KEY_TIMEOUT_MILLIS;
    }

    private List<Long> schedule(PublicKey32 key) {
        return ownKey.compareTo(key) < 0 ? LOWER_KEY_ATTEMPTS_MILLIS : HIGHER_KEY_ATTEMPTS_MILLIS;
    }
}
