package dev.weft.agent;

import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.NodeId;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Caches this machine's addresses until they may have changed, because a refresh costs one query per peer. */
final class OwnAddresses {
    private final Dataplane dataplane;
    private final FactsSource facts;
    private @Nullable List<InetAddress> known;
    private volatile boolean areOld = true;
    private volatile Map<NodeId, Endpoint> sessions = Map.of();

    OwnAddresses(Dataplane dataplane, FactsSource facts) {
        this.dataplane = dataplane;
        this.facts = facts;
    }

    void mayHaveChanged() {
        areOld = true;
    }

    /**
     * Whether the sessions changed; they determine which addresses lead to peers. Identical reports arrive repeatedly.
     */
    boolean mayChangeWith(DataPath path) {
        boolean isNews = !path.sessions().equals(sessions);
        sessions = path.sessions();
        return isNews;
    }

    synchronized List<InetAddress> now() {
        List<InetAddress> before = known;
        if (before != null && !areOld) {
            return before;
        }
        areOld = false;
        List<InetAddress> local;
        try {
            local = dataplane.localAddresses();
        } catch (RuntimeException e) {
            areOld = true;
            throw e;
        }
        known = local;
        if (before != null && !Set.copyOf(before).equals(Set.copyOf(local))) {
            // A peer that only listens would not notice that this machine has moved.
            dataplane.addressChanged();
        }
        facts.carriesIpv6(dataplane.carriesIpv6());
        if (facts.isRelay()) {
            facts.passesIpv6(dataplane.passesIpv6());
        }
        return local;
    }
}
