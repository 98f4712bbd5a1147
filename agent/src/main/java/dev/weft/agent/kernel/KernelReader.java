package dev.weft.agent.kernel;

import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.Ipv4Settings;
import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads all that the agent owns in the kernel. */
public final class KernelReader {
    /** Limits how long links and routes are taken as known, since not every change produces an event. */
    private static final long MAX_AGE_MILLIS = 15_000;

    private static final Pattern GUARDED_ADDRESS = Pattern.compile("ip6? daddr ([0-9a-f.:]+)(?:/32|/128)? drop");

    private final Machine machine;
    private final SteadyTime time;
    private final InterfaceReader mesh;
    private final Set<IpPrefix> savedForBoot;
    private final Map<String, InterfaceReader> interfaces = new HashMap<>();

    private volatile boolean hasChanged = true;
    private volatile boolean mayHaveLostRoutes;
    private ActualKernel.@Nullable Routing routing;
    private long readMillis;
    private List<IpPrefix> bootAddresses = List.of();

    /** @param savedForBoot the addresses that are the agent's if the loopback interface has them */
    public KernelReader(Machine machine, String meshInterface, Set<IpPrefix> savedForBoot, SteadyTime time) {
        this.savedForBoot = savedForBoot;
        this.machine = machine;
        this.time = time;
        this.mesh = new InterfaceReader(machine, meshInterface, time);
        interfaces.put(meshInterface, mesh);
    }

    public InterfaceReader mesh() {
        return mesh;
    }

    /** Makes the next read a whole one. */
    public void invalidate() {
        hasChanged = true;
    }

    /** Takes a change outside the mesh interface, which is how the kernel reports one of an unreachable route. */
    public void invalidateRoutes() {
        mayHaveLostRoutes = true;
    }

    /**
     * Reads the kernel. On a plain member, links and routes are read again only if they may have changed. Changes to
     * rules and settings produce no event, so a machine that has any is read whole.
     */
    public ActualKernel read(Ownership own) {
        ActualKernel.Routing known = routing;
        boolean isWhole = known == null
                || hasChanged
                || !known.rules().isEmpty()
                || known.routes().stream().anyMatch(route -> mayHaveLostRoutes || !route.isUnreachable())
                || time.monotonicMillis() - readMillis >= MAX_AGE_MILLIS;
        boolean readsLoopback = known == null || hasChanged;
        if (isWhole) {
            routing = null;
            hasChanged = false;
            mayHaveLostRoutes = false;
            readMillis = time.monotonicMillis();
        }
        Map<String, ActualInterface> found = new TreeMap<>();
        for (String name : own.interfaces().keySet()) {
            found.put(
                    name,
                    interfaces
                            .computeIfAbsent(name, same -> new InterfaceReader(machine, name, time))
                            .read(isWhole));
        }
        found.values().removeIf(each -> !each.exists());
        Map<String, String> tables = new TreeMap<>(machine.filterTables().read());
        tables.keySet().retainAll(own.tables().keySet());
        if (readsLoopback) {
            bootAddresses = readBootAddresses(own);
        }
        ActualKernel.Routing now = known == null || isWhole ? readRouting(own, found.keySet()) : known;
        routing = now;
        return new ActualKernel(found, tables, now, bootAddresses);
    }

    /** Either record may be gone: a firewall may have flushed the table, or a restore may have replaced the file. */
    private List<IpPrefix> readBootAddresses(Ownership own) {
        Set<IpPrefix> held = new HashSet<>(savedForBoot);
        GUARDED_ADDRESS
                .matcher(machine.filterTables().listing(own.addressTable()))
                .results()
                .forEach(match -> held.add(IpPrefix.parse(match.group(1))));
        return held.isEmpty()
                ? List.of()
                : machine.links().stream()
                        .filter(Link::loopback)
                        .flatMap(link -> link.addresses().stream())
                        .filter(held::contains)
                        .toList();
    }

    private ActualKernel.Routing readRouting(Ownership own, Set<String> devices) {
        SortedSet<Rule> rules = new TreeSet<>();
        List<Rule> others = new ArrayList<>();
        machine.network().rules().forEach(rule -> (own.of(rule).isPresent() ? rules : others).add(rule));
        Set<TableRoute> routes = Stream.concat(
                        devices.stream().flatMap(device -> machine.network().routesThrough(device).stream()),
                        machine.network().unreachableRoutes().stream())
                .filter(route -> own.of(route).isPresent())
                .collect(Collectors.toCollection(LinkedHashSet::new));
        Map<String, Ipv4Settings> settings = machine.network().ipv4Settings();
        return new ActualKernel.Routing(rules, others, routes, settings, own.switchedOn(rules, settings));
    }
}
