package dev.weft.chat.net;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Backoff;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Schedules when to dial each peer. Does no I/O: it receives events and returns the peers that are due.
 *
 * <p>Either side may dial. The side with the higher id briefly delays its first attempt, so that there is nearly always
 * just one connection.
 */
final class Dialling {
    static final long FIRST_BACKOFF_MILLIS = 1_000;
    static final long LONGEST_BACKOFF_MILLIS = 30_000;
    static final long HIGHER_WAITS_MILLIS = 300;
    /** A connection that lasted this long resets the backoff. */
    static final long GOOD_MILLIS = 5_000;

    private static final class Plan {
        Peer peer;
        long dueAt;
        final Backoff backoff = new Backoff(FIRST_BACKOFF_MILLIS, LONGEST_BACKOFF_MILLIS);
        int tries;
        boolean busy;
        long since;

        Plan(Peer peer, long dueAt) {
            this.peer = peer;
            this.dueAt = dueAt;
        }
    }

    private final NodeId self;
    private final RandomGenerator random;
    private final Map<NodeId, Plan> plans = new HashMap<>();

    Dialling(NodeId self, RandomGenerator random) {
        this.self = self;
        this.random = random;
    }

    /** Sets the peers that the agent currently lists. New or changed peers are dialled without backoff. */
    void peers(Map<NodeId, Peer> present, long nowMillis) {
        plans.keySet().retainAll(present.keySet());
        present.forEach((chatId, peer) -> {
            Plan plan = plans.get(chatId);
            if (plan == null || !plan.peer.equals(peer)) {
                Plan fresh = new Plan(peer, nowMillis + (self.compareTo(chatId) < 0 ? 0 : HIGHER_WAITS_MILLIS));
                if (plan != null) {
                    fresh.busy = plan.busy;
                    fresh.since = plan.since;
                }
                plans.put(chatId, fresh);
            }
        });
    }

    /** The peers to dial now. */
    List<Peer> due(long nowMillis) {
        List<Peer> due = new ArrayList<>();
        for (Plan plan : plans.values()) {
            if (!plan.busy && plan.dueAt <= nowMillis) {
                due.add(plan.peer);
            }
        }
        return due;
    }

    /** The peer's next address to try, in rotation. */
    InetAddress address(Peer peer) {
        Plan plan = plans.get(peer.chatId());
        int tries = plan == null ? 0 : plan.tries;
        return peer.addresses().get(tries % peer.addresses().size());
    }

    /** Marks a peer as being dialled or connected; it is not due again until {@link #free}. */
    void busy(NodeId chatId, long nowMillis) {
        Plan plan = plans.get(chatId);
        if (plan != null) {
            plan.busy = true;
            plan.since = nowMillis;
        }
    }

    /**
     * Schedules a retry after a connection or an attempt has ended.
     *
     * @param wasOpen whether the connection had been authenticated
     */
    void free(NodeId chatId, boolean wasOpen, long nowMillis) {
        Plan plan = plans.get(chatId);
        if (plan == null) {
            return;
        }
        plan.busy = false;
        if (wasOpen && nowMillis - plan.since >= GOOD_MILLIS) {
            plan.backoff.reset();
            plan.tries = 0;
        } else {
            plan.tries++;
        }
        // Add jitter, so that two peers whose attempts collide do not keep colliding.
        long pauseMillis = plan.backoff.next();
        plan.dueAt = nowMillis + pauseMillis / 2 + random.nextLong(pauseMillis);
    }

    /** When the next attempt is due. */
    long nextMillis() {
        return plans.values().stream()
                .filter(plan -> !plan.busy)
                .mapToLong(plan -> plan.dueAt)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
