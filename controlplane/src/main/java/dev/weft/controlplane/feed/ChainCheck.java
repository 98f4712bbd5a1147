package dev.weft.controlplane.feed;

import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Notices missing entries as a store is read, ordered by author and number. Each entry must follow a stored one, except
 * up to the base of a pruned feed.
 */
final class ChainCheck {
    private final Map<NodeId, Long> bases;
    private List<Entry> before = List.of();
    private List<Entry> current = new ArrayList<>();

    ChainCheck(Map<NodeId, Long> bases) {
        this.bases = bases;
    }

    /** Whether the next entry has its predecessor, or needs none. */
    boolean fits(Entry entry) {
        if (!current.isEmpty() && !current.get(0).ref().equals(entry.ref())) {
            before = current;
            current = new ArrayList<>();
        }
        current.add(entry);
        for (Entry earlier : before) {
            if (entry.follows(earlier)) {
                return true;
            }
        }
        return entry.sequence() <= bases.getOrDefault(entry.author(), 1L);
    }
}
