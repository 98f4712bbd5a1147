package dev.weft.agent.announcement;

import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.SideVpns;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.time.Clock;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Caches this machine's addresses until they may have changed, because a refresh costs one query per peer. */
public final class OwnAddresses {
    private final Machine machine;
    private final Runnable movedListener;
    private final FactsSource facts;
    private final Supplier<DataPath> path;
    private final SteadyTime time = new SteadyTime(Clock.system());
    private long clockOffsetSeconds;
    private @Nullable List<InetAddress> known;
    private boolean areStale = true;

    /**
     * @param path its sessions determine which addresses lead to peers
     * @param movedListener is called when the addresses turn out to have changed, or to be back after a sleep
     */
    public OwnAddresses(Machine machine, FactsSource facts, Supplier<DataPath> path, Runnable movedListener) {
        this.path = path;
        this.machine = machine;
        this.movedListener = movedListener;
        this.facts = facts;
    }

    public void mayHaveChanged() {
        areStale = true;
    }

    public List<InetAddress> now() {
        List<InetAddress> before = known;
        if (before != null && !areStale) {
            return before;
        }
        facts.inVpns(SideVpns.addresses(machine.links(), List.of()));
        List<InetAddress> local = machine.localAddresses(
                path.get().sessions().values().stream()
                        .map(Endpoint::address)
                        .distinct()
                        .toList(),
                facts.config().interfaceName());
        areStale = false;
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
