package dev.weft.lab.command;

import dev.weft.lab.network.LabState;
import dev.weft.lab.process.LabException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Parses node names as users type them: {@code node3} or {@code 3}. */
public final class NodeNames {
    private static final Pattern NAME = Pattern.compile("(?:node)?([1-9][0-9]{0,3})");

    private final int count;
    private final boolean withCoordinator;

    /**
     * Creates a parser for a lab's node names.
     *
     * @param count how many nodes the lab has
     */
    public NodeNames(int count) {
        this(count, false);
    }

    private NodeNames(int count, boolean withCoordinator) {
        this.count = count;
        this.withCoordinator = withCoordinator;
    }

    /** Accepts every host on the lab's bridge, including the coordinator. */
    static NodeNames of(LabState state) {
        return new NodeNames(state.nodes().size(), state.coordinator() != null);
    }

    int number(String name) {
        if (withCoordinator && name.strip().equals(LabState.nameOf(LabState.COORDINATOR))) {
            return LabState.COORDINATOR;
        }
        Matcher matcher = NAME.matcher(name.strip());
        int number = matcher.matches() ? Integer.parseInt(matcher.group(1)) : 0;
        if (number < 1 || number > count) {
            throw new LabException("there is no node '%s'; this lab has node1 to node%d%s"
                    .formatted(name, count, withCoordinator ? ", and coordinator" : ""));
        }
        return number;
    }

    /** Several names, or {@code all}; each node once, in the order given. */
    List<Integer> numbers(List<String> names) {
        if (names.equals(List.of("all"))) {
            return IntStream.rangeClosed(1, count).boxed().toList();
        }
        return names.stream().map(this::number).distinct().toList();
    }

    /** Parses groups such as {@code node1,node2/node3}. Unlisted nodes form an extra group, so one group is enough. */
    public List<List<Integer>> groups(String text) {
        Set<Integer> seen = new HashSet<>();
        List<List<Integer>> groups = new ArrayList<>();
        for (String group : text.split("/", -1)) {
            List<Integer> numbers = new ArrayList<>();
            for (String name : group.split(",", -1)) {
                int number = number(name);
                if (!seen.add(number)) {
                    throw LabException.wrongUsage(
                            "%s appears twice in the partition".formatted(LabState.nameOf(number)));
                }
                numbers.add(number);
            }
            groups.add(List.copyOf(numbers));
        }
        if (groups.size() == 1 && seen.size() == count + (withCoordinator ? 1 : 0)) {
            throw LabException.wrongUsage("one group of all nodes is not a partition; write A,B/C,D");
        }
        return groups;
    }
}
