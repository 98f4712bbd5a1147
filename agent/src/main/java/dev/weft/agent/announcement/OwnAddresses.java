package dev.weft.agent.announcement;

import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.SideVpns;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Clock;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Caches this machine's addresses until they may have changed, because a refresh costs one query per peer. */
public final class OwnAddresses {
    private final Machine machine;
    private final Runnable movedListener;
    private final FactsSource facts;
    private final SteadyTime time = new SteadyTime(Clock.system());
    private long clockOffsetSeconds;
    private @Nullable List<InetAddress> known;
    private volatile boolean areStale = true;
    private volatile Map<NodeId, Endpoint> sessions = Map.of();

    /** @param movedListener is called when the addresses turn out to have changed, or to be back after a sleep */
    public OwnAddresses(Machine machine, FactsSource facts, Runnable movedListener) {
        this.machine = machine;
        this.movedListener = movedListener;
        this.facts = facts;
    }

    public void mayHaveChanged() {
        areStale = true;
    }

    /**
     * Whether the sessions changed; they determine which addresses lead to peers. Identical reports arrive repeatedly.
     */
    public boolean mayChangeWith(DataPath path) {
        boolean hasChanged = !path.sessions().equals(sessions);
        sessions = path.sessions();
        return hasChanged;
    }

    public synchronized List<InetAddress> now() {
        List<InetAddress> before = known;
        if (before != null && !areStale) {
            return before;
        }
        areStale = false;
        List<InetAddress> local;
        try {
            facts.inVpns(SideVpns.addresses(machine.links(), List.of()));
            local = machine.localAddresses(
                    sessions.values().stream().map(Endpoint::address).distinct().toList(),
                    facts.config().interfaceName());
        } catch (RuntimeException e) {
            areStale = true;
            throw e;
        }
        known = local;
        // After a sleep the link may return before its absence was seen, and another LAN may lease the same address.
        long offset = time.clockOffsetSeconds();
        boolean hasSlept = offset > clockOffsetSeconds + 1;
        clockOffsetSeconds = offset;
        if (before != null && (hasSlept || !Set.copyOf(before).equals(Set.copyOf(local)))) {
            // A peer that only listens would not notice that this machine has moved.
            movedListener.run();
        }
        facts.carriesIpv6(machine.carriesIpv6(facts.config().interfaceName()));
        if (facts.isRelay()) {
            facts.passesIpv6(machine.passesIpv6());
        }
        return local;
    }
}
