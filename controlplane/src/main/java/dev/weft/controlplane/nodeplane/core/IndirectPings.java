package dev.weft.controlplane.nodeplane.core;

import dev.weft.controlplane.detector.DetectorConfig;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tracks pings that this node sends on behalf of others, until they are answered or expire. */
public final class IndirectPings {
    public static final int MAX_RELAYS = 256;

    /** Keeps one busy requester from crowding out the others. */
    public static final int MAX_PER_REQUESTER = 64;

    private final Map<Long, Relay> relays = new HashMap<>();

    /** A pending indirect ping, and the requester to notify of its outcome. */
    static final class Relay {
        final NodeId requester;
        final long probeId;
        final NodeId target;
        private final long startedAt;
        private boolean nacked;

        Relay(NodeId requester, long probeId, NodeId target, long now) {
            this.requester = requester;
            this.probeId = probeId;
            this.target = target;
            this.startedAt = now;
        }
    }

    /** Adds the relay, and returns whether there was room. */
    boolean add(long ownProbeId, Relay relay) {
        if (relays.size() >= MAX_RELAYS || of(relay.requester) >= MAX_PER_REQUESTER) {
            removeExpired(relay.startedAt);
        }
        return relays.size() < MAX_RELAYS
                && of(relay.requester) < MAX_PER_REQUESTER
                && relays.putIfAbsent(ownProbeId, relay) == null;
    }

    private long of(NodeId requester) {
        return relays.values().stream()
                .filter(relay -> relay.requester.equals(requester))
                .count();
    }

    /** Removes and returns the relay that a response belongs to. */
    Optional<Relay> answered(NodeId target, long ownProbeId) {
        Relay relay = relays.get(ownProbeId);
        if (relay == null || !relay.target.equals(target)) {
            return Optional.empty();
        }
        relays.remove(ownProbeId);
        return Optional.of(relay);
    }

    /** The relays whose requester is now due a nack because the target has not responded. */
    List<Relay> dueForNack(long now) {
        removeExpired(now);
        List<Relay> due = new ArrayList<>();
        for (Relay relay : relays.values()) {
            if (!relay.nacked && now - relay.startedAt >= DetectorConfig.NACK_MILLIS) {
                relay.nacked = true;
                due.add(relay);
            }
        }
        return due;
    }

    private void removeExpired(long now) {
        relays.values().removeIf(relay -> now - relay.startedAt >= DetectorConfig.RELAY_MILLIS);
    }

    long nextWakeMillis() {
        if (relays.isEmpty()) { // the usual case, and this runs on every turn
            return Long.MAX_VALUE;
        }
        return relays.values().stream()
                .filter(relay -> !relay.nacked)
                .mapToLong(relay -> relay.startedAt + DetectorConfig.NACK_MILLIS)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
