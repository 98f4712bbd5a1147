package dev.weft.agent.reconcile;

import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.Ipv4Settings;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.reconcile.plan.Routing;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The IPv4 settings of the machine's interfaces, and which of them the agent has switched on. What somebody else has
 * switched on is left alone.
 */
record InterfaceSettings(Map<String, Ipv4Settings> byName, Routing.Numbers numbers, Collection<Rule> rules) {
    /** A host of containers may have an interface for each, and every receipt is a routing rule. */
    private static final int MAX_SOURCE_MARKS = 256;

    private static final String LOOPBACK = "lo";

    static InterfaceSettings read(Machine machine, Routing.Numbers numbers) {
        return new InterfaceSettings(machine.ipv4Settings(), numbers, machine.rules());
    }

    /** Those of these interfaces that forward only if the agent sees to it. */
    SortedSet<String> toForward(Collection<String> needed) {
        SortedSet<String> switched = switchedForwarding();
        return select(
                needed.stream(), name -> !forwardsEverywhere() && (!of(name).forwards() || switched.contains(name)));
    }

    /**
     * The interfaces whose check of sources would drop what they forward, unless the agent lets it see the packets'
     * marks.
     *
     * @param forwarding those that are about to forward
     * @param own Weft's interfaces, which are left out
     */
    SortedSet<String> toUseSourceMark(Collection<String> forwarding, List<String> own) {
        SortedSet<String> switched = switchedSourceMarks(List.of());
        return select(
                byName.keySet().stream()
                        .filter(name -> !name.equals(LOOPBACK) && !own.contains(name))
                        .filter(name -> of(name).checksSource() && (of(name).forwards() || forwarding.contains(name)))
                        .sorted(Comparator.comparing(name -> !forwarding.contains(name)))
                        .limit(MAX_SOURCE_MARKS),
                name -> !of(name).usesSourceMark() || switched.contains(name));
    }

    SortedSet<String> switchedForwarding() {
        return select(
                numbers.receipts(Routing.Setting.FORWARDING, rules).stream(),
                name -> of(name).forwards() && !forwardsEverywhere());
    }

    /** @param own interfaces that count without a receipt */
    SortedSet<String> switchedSourceMarks(List<String> own) {
        return select(
                Stream.concat(numbers.receipts(Routing.Setting.SOURCE_MARK, rules).stream(), own.stream()),
                name -> of(name).usesSourceMark());
    }

    /** {@code net.ipv4.ip_forward} sets every interface. Whoever has set it, Docker for one, needs it to stay. */
    private boolean forwardsEverywhere() {
        return of(LOOPBACK).forwards();
    }

    private Ipv4Settings of(String name) {
        return byName.getOrDefault(name, Ipv4Settings.OFF);
    }

    private static SortedSet<String> select(Stream<String> names, Predicate<String> which) {
        return names.filter(which).collect(Collectors.toCollection(TreeSet::new));
    }
}
