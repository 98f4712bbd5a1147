package dev.weft.controlplane.feed;

import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Verifies stored entries as they are read, ordered by author and number. Each entry must follow a stored one, except
 * up to the base of a pruned feed. An entry contains the hash of its predecessor, so its signature vouches for the
 * whole chain before it, and only the entries that nothing follows need their own signatures verified.
 */
final class ChainCheck {
    private final Predicate<Entry> hasValidSignature;
    private final Map<NodeId, Long> bases;
    private List<Entry> before = new ArrayList<>();
    private List<Entry> current = new ArrayList<>();
    private final Set<Entry> followed = new HashSet<>();

    ChainCheck(Predicate<Entry> hasValidSignature, Map<NodeId, Long> bases) {
        this.bases = bases;
        this.hasValidSignature = hasValidSignature;
    }

    /**
     * Checks the next entry.
     *
     * @return the problem found; empty if there is none
     */
    String next(Entry entry) {
        String wrong = "";
        if (!current.isEmpty()) {
            Entry last = current.get(0);
            boolean isSameLevel = last.author().equals(entry.author()) && last.sequence() == entry.sequence();
            boolean isNextLevel = last.author().equals(entry.author()) && last.sequence() + 1 == entry.sequence();
            if (!isSameLevel) {
                wrong = advance(isNextLevel);
            }
        }
        if (wrong.isEmpty() && !findPredecessor(entry) && entry.sequence() > bases.getOrDefault(entry.author(), 1L)) {
            wrong = entry + " does not follow an entry before it";
        }
        current.add(entry);
        return wrong;
    }

    private boolean findPredecessor(Entry entry) {
        for (Entry earlier : before) {
            if (entry.follows(earlier)) {
                followed.add(earlier);
                return true;
            }
        }
        return false;
    }

    /** Completes the check after the last entry. */
    String finish() {
        return advance(false);
    }

    private String advance(boolean isNextLevel) {
        String wrong = badEnd(before);
        if (isNextLevel) {
            before = current;
        } else {
            wrong = wrong.isEmpty() ? badEnd(current) : wrong;
            before = new ArrayList<>();
        }
        current = new ArrayList<>();
        return wrong;
    }

    private String badEnd(List<Entry> level) {
        String wrong = "";
        for (Entry entry : level) {
            if (!followed.remove(entry) && !hasValidSignature.test(entry)) {
                wrong = entry + " has a wrong signature";
            }
        }
        return wrong;
    }
}
