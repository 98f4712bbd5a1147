package dev.weft.agent.os.network;

import dev.weft.controlplane.identity.IpPrefix;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A routing rule for packets that arrive on an interface.
 *
 * @param priority lower values are evaluated first
 * @param ipv4 true for IPv4, false for IPv6
 * @param input the interface
 * @param destination the range to match; null matches everything
 * @param prohibits whether matching packets are rejected instead of routed by the main table
 * @param lasts whether the rule is marked as the kernel's own; systemd-networkd removes all others on every reload
 */
public record Rule(
        int priority, boolean ipv4, String input, @Nullable IpPrefix destination, boolean prohibits, boolean lasts)
        implements Comparable<Rule> {
    /** Extra arguments to {@code ip rule add} that mark a rule as the kernel's own. */
    public static final String OWNER = " protocol kernel";

    private static final Comparator<Rule> ORDER = Comparator.comparing((Rule rule) -> !rule.ipv4)
            .thenComparingInt(Rule::priority)
            .thenComparing(Rule::toString);

    /** Creates a rule that is marked as the kernel's own. */
    public Rule(int priority, boolean ipv4, String input, @Nullable IpPrefix destination, boolean prohibits) {
        this(priority, ipv4, input, destination, prohibits, true);
    }

    @Override
    public int compareTo(Rule other) {
        return ORDER.compare(this, other);
    }

    /** The arguments of {@code ip rule del}, and of {@code add} without {@link #OWNER}. */
    public String words() {
        return "pref " + priority + " iif " + input + (destination == null ? "" : " to " + destination)
                + (prohibits ? " prohibit" : " lookup main");
    }

    @Override
    public String toString() {
        return (ipv4 ? "IPv4 " : "IPv6 ") + words() + (lasts ? "" : " (not the kernel's)");
    }
}
