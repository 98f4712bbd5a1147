package dev.weft.agent.os.network;

import dev.weft.controlplane.identity.IpPrefix;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A routing rule.
 *
 * @param priority lower values are evaluated first
 * @param ipv4 true for IPv4, false for IPv6
 * @param input the interface on which the packets arrive; empty matches all
 * @param destination the range to match; null matches everything
 * @param effect further selectors and the action, in the words and the order of {@code ip rule}
 * @param lasts whether the rule is marked as the kernel's own; systemd-networkd removes all others on every reload
 */
public record Rule(
        int priority, boolean ipv4, String input, @Nullable IpPrefix destination, String effect, boolean lasts)
        implements Comparable<Rule> {
    /** Extra arguments to {@code ip rule add} that mark a rule as the kernel's own. */
    public static final String OWNER = " protocol kernel";

    public static final String LOOKUP_MAIN = "lookup main";
    public static final String PROHIBIT = "prohibit";
    public static final String NOP = "nop";

    /** The mark on the agent's questions about routes outside the mesh, which an exit must not answer. */
    public static final int UNDERLAY_MARK = 0x0400_0000;

    private static final Comparator<Rule> ORDER = Comparator.comparing((Rule rule) -> !rule.ipv4)
            .thenComparingInt(Rule::priority)
            .thenComparing(Rule::toString);

    /** Creates a rule that is marked as the kernel's own. */
    public Rule(int priority, boolean ipv4, String input, @Nullable IpPrefix destination, String effect) {
        this(priority, ipv4, input, destination, effect, true);
    }

    @Override
    public int compareTo(Rule other) {
        // Each poll compares every rule with its like, which must not cost their texts.
        return equals(other) ? 0 : ORDER.compare(this, other);
    }

    /** Whether both stand at the same priority, for the same packets' interface, family and destination. */
    public boolean hasSamePlace(Rule other) {
        return priority == other.priority
                && ipv4 == other.ipv4
                && input.equals(other.input)
                && Objects.equals(destination, other.destination);
    }

    /** The selector for packets that have this bit of their mark set. */
    public static String marked(int bit) {
        return marked(bit, 0);
    }

    /** The selector for packets that have this bit set, and none of the others. */
    public static String marked(int bit, int others) {
        return "fwmark 0x%x/0x%x".formatted(bit, bit | others);
    }

    /** The arguments of {@code ip rule del}, and of {@code add} without {@link #OWNER}. */
    public String words() {
        return "pref " + priority + (input.isEmpty() ? "" : " iif " + input)
                + (destination == null ? "" : " to " + destination) + " " + effect;
    }

    @Override
    public String toString() {
        return (ipv4 ? "IPv4 " : "IPv6 ") + words() + (lasts ? "" : " (not the kernel's)");
    }
}
