package dev.weft.agent.reconcile.plan;

import dev.weft.agent.os.network.Rule;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What routes, guests and exits need besides WireGuard, either as desired or as found.
 *
 * @param table the text of the nftables table; empty for none
 * @param rules the routing rules in the mesh interface's own {@link Numbers block}
 * @param forwarding the other interfaces on which the agent has switched forwarding on
 * @param sourceMarks the interfaces on which it has switched {@code src_valid_mark} on
 */
public record Routing(
        String table,
        SortedSet<Rule> rules,
        Set<TableRoute> routes,
        SortedSet<String> forwarding,
        SortedSet<String> sourceMarks) {
    public static final Routing NONE = new Routing("", new TreeSet<>(), Set.of(), new TreeSet<>(), new TreeSet<>());

    /**
     * The bit of a packet's mark that lets it pass the routing rules of the mesh's interfaces. Without the nftables
     * table, no packet has it.
     */
    static final int ADMITTED = 0x0200_0000;

    /** The bit for connections that came in beside the exit, and whose replies therefore leave beside it. */
    static final int BESIDE_EXIT = 0x0800_0000;

    /** The bit for IPv6 packets that came out of the mesh, so that a check of their source finds the way back there. */
    static final int FROM_MESH = 0x1000_0000;

    /** A setting of an interface that the agent switches on, and off again when it no longer needs it. */
    public enum Setting {
        FORWARDING(15),
        SOURCE_MARK(14);

        private final int receiptOffset;

        Setting(int receiptOffset) {
            this.receiptOffset = receiptOffset;
        }
    }

    /**
     * The rule priorities and the tables that belong to one mesh interface. They follow from its name, so that a
     * machine can be in several networks, and {@code weft down} finds them without any record.
     */
    public record Numbers(int block) {
        private static final int BLOCKS = 1_000;
        private static final int PRIORITIES = 16;

        public static Numbers of(String interfaceName) {
            return new Numbers(Math.floorMod(interfaceName.hashCode(), BLOCKS));
        }

        int priority(int offset) {
            return 10_000 + PRIORITIES * block + offset;
        }

        int routesTable() {
            return 5_180_000 + 2 * block;
        }

        int exitTable() {
            return routesTable() + 1;
        }

        public boolean owns(Rule rule) {
            return rule.lasts() && rule.priority() >= priority(0) && rule.priority() < priority(PRIORITIES);
        }

        public boolean owns(TableRoute route) {
            return route.table() == routesTable() || route.table() == exitTable();
        }

        /**
         * A rule that changes nothing, and records that the agent has switched a setting on for an interface. Like that
         * setting, it outlives the agent and ends with a reboot.
         */
        Rule receipt(Setting setting, String device) {
            return new Rule(
                    priority(setting.receiptOffset), true, device, IpPrefix.parse("127.0.0.1"), Rule.LOOKUP_MAIN);
        }

        /** The interfaces for which these rules hold a receipt. */
        public SortedSet<String> receipts(Setting setting, Collection<Rule> rules) {
            return rules.stream()
                    .filter(rule -> rule.equals(receipt(setting, rule.input())))
                    .map(Rule::input)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    public static String tableName(String interfaceName) {
        return AccessTable.nameOf(interfaceName) + ".routing";
    }

    /** Forwarding is switched off before its filter goes, and on only after that is in place. */
    public List<Step> stepsFrom(Routing actual, String interfaceName) {
        List<Step> steps = new ArrayList<>();
        missing(actual.forwarding, forwarding).forEach(device -> steps.add(new Step.SetForwarding(device, false)));
        missing(actual.sourceMarks, sourceMarks).forEach(device -> steps.add(new Step.SetSourceMark(device, false)));
        if (!table.equals(actual.table)) {
            steps.add(new Step.SetTable(tableName(interfaceName), table));
        }
        missing(actual.routes, routes).forEach(route -> steps.add(new Step.RemoveTableRoute(route)));
        missing(routes, actual.routes).forEach(route -> steps.add(new Step.AddTableRoute(route)));
        missing(actual.rules, rules).forEach(rule -> steps.add(new Step.RemoveRule(rule)));
        missing(rules, actual.rules).forEach(rule -> steps.add(new Step.AddRule(rule)));
        missing(sourceMarks, actual.sourceMarks).forEach(device -> steps.add(new Step.SetSourceMark(device, true)));
        missing(forwarding, actual.forwarding).forEach(device -> steps.add(new Step.SetForwarding(device, true)));
        return steps;
    }

    private static <T> Stream<T> missing(Set<T> these, Set<T> from) {
        return these.stream().filter(each -> !from.contains(each));
    }
}
