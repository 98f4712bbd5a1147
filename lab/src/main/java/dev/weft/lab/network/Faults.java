package dev.weft.lab.network;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The faults injected between the nodes, and the bridge rules that implement them.
 *
 * @param groups groups of node numbers that reach only each other; unlisted nodes form an extra group; empty if there
 *     is not a partition
 * @param lossPercents packet loss by node number, applied to each direction separately
 * @param delayMillis delay of incoming packets by node number, which is also the increase in round-trip time
 */
public record Faults(
        List<List<Integer>> groups, SortedMap<Integer, Integer> lossPercents, SortedMap<Integer, Integer> delayMillis) {
    public static final int MAX_DELAY_MILLIS = 10_000;
    public static final Faults NONE = new Faults(List.of(), new TreeMap<>(), new TreeMap<>());

    public Faults {
        groups = groups.stream().map(List::copyOf).toList();
        lossPercents = Collections.unmodifiableSortedMap(new TreeMap<>(lossPercents));
        // Absent in the state of a lab created by an earlier version.
        delayMillis =
                Collections.unmodifiableSortedMap(delayMillis == null ? new TreeMap<>() : new TreeMap<>(delayMillis));
    }

    /** Replaces the partition; losses are kept. */
    public Faults withGroups(List<List<Integer>> newGroups) {
        return new Faults(newGroups, lossPercents, delayMillis);
    }

    /** Cuts these nodes off from all others; those that were apart stay apart. */
    public Faults withCutOff(List<Integer> nodes) {
        Stream<List<Integer>> parts = groups.stream()
                .flatMap(group -> group.stream().collect(Collectors.partitioningBy(nodes::contains)).values().stream());
        List<Integer> fromTheRest = nodes.stream()
                .filter(node -> groups.stream().noneMatch(group -> group.contains(node)))
                .toList();
        return withGroups(Stream.concat(parts, Stream.of(fromTheRest))
                .filter(group -> !group.isEmpty())
                .toList());
    }

    /** Replaces the node's packet loss; 0 removes it. */
    public Faults withLoss(int node, int percent) {
        return new Faults(groups, with(lossPercents, node, percent), delayMillis);
    }

    /** Replaces the delay of these nodes' incoming packets; 0 removes it. */
    public Faults withDelay(List<Integer> nodes, int millis) {
        SortedMap<Integer, Integer> delays = delayMillis;
        for (int node : nodes) {
            delays = with(delays, node, millis);
        }
        return new Faults(groups, lossPercents, delays);
    }

    private static SortedMap<Integer, Integer> with(SortedMap<Integer, Integer> amounts, int node, int amount) {
        SortedMap<Integer, Integer> changed = new TreeMap<>(amounts);
        if (amount == 0) {
            changed.remove(node);
        } else {
            changed.put(node, amount);
        }
        return changed;
    }

    boolean none() {
        return groups.isEmpty() && lossPercents.isEmpty() && delayMillis.isEmpty();
    }

    /** The complete rule set for {@code nft -f}, which replaces the previous one in a single transaction. */
    public String toRules() {
        StringBuilder rules = new StringBuilder("""
                table bridge lab
                delete table bridge lab
                table bridge lab {
                  chain faults {
                    type filter hook forward priority 0; policy accept;
                """);
        for (List<Integer> group : groups) {
            rules.append("    iifname %1$s oifname != %1$s drop\n".formatted(ports(group)));
            rules.append("    iifname != %1$s oifname %1$s drop\n".formatted(ports(group)));
        }
        lossPercents.forEach((node, percent) -> {
            for (String direction : List.of("iifname", "oifname")) {
                String chance = percent == 100 ? "" : "numgen random mod 100 < %d ".formatted(percent);
                rules.append("    %s p%d %sdrop\n".formatted(direction, node, chance));
            }
        });
        return rules.append("  }\n}\n").toString();
    }

    /** The {@code tc -batch} lines that change the delays of {@code before} to these; empty if they are equal. */
    public String toDelays(Faults before) {
        StringBuilder lines = new StringBuilder();
        before.delayMillis.keySet().stream()
                .filter(node -> !delayMillis.containsKey(node))
                .forEach(node -> lines.append("qdisc del dev p%d root\n".formatted(node)));
        delayMillis.forEach((node, millis) -> {
            if (!millis.equals(before.delayMillis.get(node))) {
                lines.append("qdisc replace dev p%d root netem delay %dms limit 10000\n".formatted(node, millis));
            }
        });
        return lines.toString();
    }

    private static String ports(List<Integer> group) {
        return group.stream().map(node -> "p" + node).collect(Collectors.joining(", ", "{ ", " }"));
    }

    /** Describes the faults for users who do not know the commands; empty if there are none. */
    public String sentence() {
        List<String> clauses = new ArrayList<>();
        if (groups.size() == 1) {
            List<Integer> group = groups.get(0);
            clauses.add(names(group, ", ") + (group.size() == 1 ? " is" : " are") + " cut off from the others");
        } else if (!groups.isEmpty()) {
            clauses.add("The network is cut between "
                    + groups.stream().map(group -> names(group, ", ")).collect(Collectors.joining(" and ")));
        }
        lossPercents.forEach((node, percent) ->
                clauses.add("%s loses %d %% of its packets".formatted(LabState.nameOf(node), percent)));
        delayMillis.forEach(
                (node, millis) -> clauses.add("%s is %d ms slower".formatted(LabState.nameOf(node), millis)));
        return String.join("; ", clauses);
    }

    private static String names(List<Integer> nodes, String separator) {
        return nodes.stream().map(LabState::nameOf).collect(Collectors.joining(separator));
    }

    /** A human-readable one-line summary. */
    public String describe() {
        if (none()) {
            return "none";
        }
        StringBuilder text = new StringBuilder();
        if (!groups.isEmpty()) {
            text.append("partition ")
                    .append(groups.stream().map(group -> names(group, ",")).collect(Collectors.joining(" / ")));
        }
        lossPercents.forEach((node, percent) -> text.append(text.isEmpty() ? "" : ", ")
                .append("%s loses %d %%".formatted(LabState.nameOf(node), percent)));
        delayMillis.forEach((node, millis) -> text.append(text.isEmpty() ? "" : ", ")
                .append("%s is %d ms slower".formatted(LabState.nameOf(node), millis)));
        return text.toString();
    }
}
