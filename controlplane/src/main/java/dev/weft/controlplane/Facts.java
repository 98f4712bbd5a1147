package dev.weft.controlplane;

import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The facts in force: those of the owners, and those of members that have neither left nor been revoked.
 *
 * @param shelves the fields of each fact, ordered by key and then by author
 */
public record Facts(Map<Shelf, List<Fact<Map<String, String>>>> shelves) {
    public static final Facts NONE = new Facts(Map.of());

    /** Keeps what a member states apart from what the owners decide, even under the same name. */
    public record Shelf(String topic, boolean byOwners) {}

    public Facts {
        shelves = shelves.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, shelf -> new StatedFacts(shelf.getValue())));
    }

    /** The facts of a topic. Anybody can sign nonsense, so those that cannot be read are left out. */
    public <T> List<Fact<T>> of(Topic<T> topic) {
        return shelves.get(new Shelf(topic.name(), topic.byOwners())) instanceof StatedFacts stated
                ? new ArrayList<>(stated.readAs(topic))
                : new ArrayList<>();
    }

    /** What one member has stated under a key. */
    public <T> Optional<T> statedBy(NodeId member, Topic<T> topic, String key) {
        return of(topic).stream()
                .filter(fact -> fact.author().equals(member) && fact.key().equals(key))
                .map(Fact::value)
                .findFirst();
    }

    /** The same with this fact of the owners in place of any with its key. One without fields is left out. */
    public Facts with(String topic, Fact<Map<String, String>> fact) {
        Map<Shelf, List<Fact<Map<String, String>>>> changed = new HashMap<>(shelves());
        Shelf shelf = new Shelf(topic, true);
        changed.put(
                shelf,
                Stream.concat(
                                changed.getOrDefault(shelf, List.of()).stream()
                                        .filter(other -> !other.key().equals(fact.key())),
                                Stream.of(fact).filter(stated -> !stated.value().isEmpty()))
                        .sorted(Comparator.comparing(Fact::key))
                        .toList());
        return new Facts(changed);
    }
}
