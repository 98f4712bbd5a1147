package dev.weft.controlplane.rules;

import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Says a long list of members and guests by the groups that it holds whole. */
final class Groups {
    /** A list up to this length is left as it is. */
    static final int MAX_PLAIN = 16;

    /** The largest first. */
    private final List<Map.Entry<String, Set<String>>> groups;

    Groups(Access access, Set<NodeId> nodes, Function<NodeId, String> names) {
        Map<String, Set<String>> byName = new TreeMap<>();
        for (NodeId node : nodes) {
            List<String> its = new ArrayList<>(
                    List.of("every member and guest", access.isGuest(node) ? "every guest" : "every member"));
            access.tags(node).forEach(tag -> its.add(Party.Tagged.PREFIX + tag));
            its.forEach(group ->
                    byName.computeIfAbsent(group, same -> new LinkedHashSet<>()).add(names.apply(node)));
        }
        this.groups = byName.entrySet().stream()
                .filter(group -> group.getValue().size() > 1)
                .sorted(Comparator.comparingInt(group -> -group.getValue().size()))
                .toList();
    }

    /** The groups, and then the remaining names. */
    List<String> say(List<String> names) {
        if (names.size() <= MAX_PLAIN) {
            return names;
        }
        Set<String> rest = new LinkedHashSet<>(names);
        List<String> said = new ArrayList<>();
        groups.forEach(group -> {
            if (rest.containsAll(group.getValue())) {
                said.add(group.getKey());
                rest.removeAll(group.getValue());
            }
        });
        said.addAll(rest);
        return said;
    }
}
