package dev.weft.agent.reconcile.plan;

import dev.weft.agent.os.network.Rule;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * How the kernel handles packets that arrive on the interface for other hosts. A relay forwards them, with two routing
 * rules per address family: mesh traffic is routed normally, back out of the same interface, and everything else is
 * rejected so that the relay does not expose its owner's network.
 *
 * @param on whether the kernel forwards IPv4 packets; IPv6 follows {@code net.ipv6.conf.all.forwarding}, which the
 *     agent leaves alone
 * @param rules routing rules for packets that arrive on the interface
 */
public record Forwarding(boolean on, SortedSet<Rule> rules) {
    public static final Forwarding NONE = new Forwarding(false, new TreeSet<>());

    /** Between the local table (0) and the main one (32766). */
    static final int FIRST_PRIORITY = 5_182;

    public Forwarding {
        rules = Collections.unmodifiableSortedSet(new TreeSet<>(rules));
    }

    /** The configuration that a relay needs. */
    public static Forwarding ofRelay(String interfaceName, Collection<IpPrefix> meshAddresses) {
        SortedSet<Rule> rules = new TreeSet<>();
        for (IpPrefix address : meshAddresses) {
            rules.add(new Rule(FIRST_PRIORITY, address.isIpv4(), interfaceName, address.network(), Rule.LOOKUP_MAIN));
            rules.add(new Rule(FIRST_PRIORITY + 1, address.isIpv4(), interfaceName, null, Rule.PROHIBIT));
        }
        return new Forwarding(!rules.isEmpty(), rules);
    }

    /** This, and forwarding by further rules. */
    Forwarding and(SortedSet<Rule> more) {
        SortedSet<Rule> all = new TreeSet<>(rules);
        all.addAll(more);
        return new Forwarding(on || !more.isEmpty(), all);
    }

    /**
     * The steps from {@code actual} to this state. Rules are added before forwarding is enabled and removed after it is
     * disabled. Forwarding is left alone on an interface that was never a relay's.
     */
    public List<Step> stepsFrom(Forwarding actual, String interfaceName) {
        List<Step> steps = new java.util.ArrayList<>();
        if (!on && actual.on && !actual.rules.isEmpty()) {
            steps.add(new Step.SetForwarding(interfaceName, false));
        }
        actual.rules.stream()
                .filter(rule -> !rules.contains(rule))
                .map(Step.RemoveRule::new)
                .forEach(steps::add);
        rules.stream()
                .filter(rule -> !actual.rules.contains(rule))
                .map(Step.AddRule::new)
                .forEach(steps::add);
        if (on && !actual.on) {
            steps.add(new Step.SetForwarding(interfaceName, true));
        }
        return steps;
    }
}
