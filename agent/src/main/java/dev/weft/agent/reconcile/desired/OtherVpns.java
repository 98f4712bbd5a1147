package dev.weft.agent.reconcile.desired;

import dev.weft.agent.os.network.Rule;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * Finds routing rules with which another VPN takes traffic before Weft's rules see it. wg-quick names no priority, so
 * the kernel puts its rules ahead of all that exist when it starts.
 */
final class OtherVpns {
    /** A rule for all packets but the VPN's own. */
    private static final Pattern FOR_ALL = Pattern.compile("(?:not fwmark \\S+ )?lookup (\\S+).*");

    private OtherVpns() {}

    /** The priority of the first such rule in an address family; empty if none stands ahead of Weft's block. */
    static OptionalInt firstPriority(RoutingLayout layout, boolean ipv4) {
        List<Rule> ahead = layout.host().routing().otherRules().stream()
                .filter(rule -> rule.ipv4() == ipv4
                        && !rule.lasts()
                        && rule.priority() < layout.names().priority(0))
                .filter(rule -> rule.input().isEmpty() && rule.destination() == null)
                .filter(rule -> FOR_ALL.matcher(rule.effect()).matches())
                .toList();
        OptionalInt capturing = ahead.stream()
                .filter(rule -> captures(rule, layout))
                .mapToInt(Rule::priority)
                .min();
        // Right ahead of that rule, wg-quick has another, which looks up the main table for every packet.
        return capturing.stream()
                .map(at -> ahead.stream().anyMatch(rule -> rule.priority() == at - 1) ? at - 1 : at)
                .findFirst();
    }

    /** Whether the rule's table has a default route, or one that is wider than a range that a member carries. */
    private static boolean captures(Rule rule, RoutingLayout layout) {
        String table = FOR_ALL.matcher(rule.effect()).replaceFirst("$1");
        return layout.host().routes().stream()
                .filter(route -> route.destination().isIpv4() == rule.ipv4()
                        && Integer.toString(route.table()).equals(table))
                .anyMatch(route -> route.isDefault()
                        || layout.remoteRanges().stream()
                                .anyMatch(range -> route.destination().contains(range)
                                        && !route.destination().equals(range)));
    }
}
