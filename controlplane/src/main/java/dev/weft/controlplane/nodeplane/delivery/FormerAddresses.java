package dev.weft.controlplane.nodeplane.delivery;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Former addresses of members that cannot be reached at their current ones. A member's last announcement may be wrong,
 * and a member cut off by it cannot correct it. So its earlier addresses are tried, a few at a time, and a partitioned
 * mesh heals once the cause is gone.
 */
final class FormerAddresses {
    /** Addresses tried per attempt, in rotation. */
    static final int ADDRESSES_PER_ATTEMPT = 2;

    static final int MAX_ADDRESSES = 16;

    /** How many of a feed's newest entries are searched. */
    private static final int MAX_ENTRIES = 256;

    private static final int MAX_PEERS = 1_024;

    private final PeerDirectory directory;
    private final LruMap<NodeId, Known> known = new LruMap<>(MAX_PEERS);

    private static final class Known {
        final long headSequence;
        final List<InetSocketAddress> addresses;
        int turn;

        Known(long headSequence, List<InetSocketAddress> addresses) {
            this.headSequence = headSequence;
            this.addresses = addresses;
        }
    }

    FormerAddresses(PeerDirectory directory) {
        this.directory = directory;
    }

    /** The next addresses to try, excluding those that are tried anyway. */
    List<InetSocketAddress> next(NodeId peer, Collection<InetSocketAddress> tried) {
        Known all = knownOf(peer);
        List<InetSocketAddress> left = new ArrayList<>(all.addresses);
        left.removeAll(tried);
        List<InetSocketAddress> chosen = new ArrayList<>();
        for (int i = 0; i < Math.min(ADDRESSES_PER_ATTEMPT, left.size()); i++) {
            chosen.add(left.get(Math.floorMod(all.turn++, left.size())));
        }
        return chosen;
    }

    private Known knownOf(NodeId peer) {
        long head = directory.ledger().feeds().headSequence(peer);
        Known before = known.get(peer);
        if (before != null && before.headSequence == head) {
            return before;
        }
        Known now = new Known(head, addressesOf(peer, head));
        known.put(peer, now);
        return now;
    }

    private List<InetSocketAddress> addressesOf(NodeId peer, long head) {
        Set<InetSocketAddress> addresses = new LinkedHashSet<>();
        directory.endpointsOf(peer).stream().map(Endpoint::toSocketAddress).forEach(addresses::add);
        List<Entry> newest = directory.ledger().feeds().range(peer, Math.max(1, head - MAX_ENTRIES), head);
        for (int i = newest.size() - 1; i >= 0 && addresses.size() < MAX_ADDRESSES; i--) {
            if (EventCodec.decode(newest.get(i)) instanceof Announced announced) {
                announced.controlEndpoints().stream()
                        .map(Endpoint::toSocketAddress)
                        .forEach(addresses::add);
            }
        }
        return addresses.stream().limit(MAX_ADDRESSES).toList();
    }

    void retain(Predicate<NodeId> isKnown) {
        known.keySet().removeIf(isKnown.negate());
    }
}
