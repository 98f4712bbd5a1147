package dev.weft.controlplane;

import dev.weft.controlplane.feed.Entry;
import java.util.List;
import java.util.Set;

/**
 * What a ledger holds without following it.
 *
 * @param cutOff the entries of void nodes, and those beyond the cut of a revocation
 * @param withoutRight the decisions that their author may not take. Facts and rules of all who are not owners are among
 *     them, although these count where they are the author's own
 */
public record Uncounted(List<Entry> cutOff, Set<Entry> withoutRight) {
    public static final Uncounted NONE = new Uncounted(List.of(), Set.of());

    public Uncounted {
        cutOff = List.copyOf(cutOff);
        withoutRight = Set.copyOf(withoutRight);
    }
}
