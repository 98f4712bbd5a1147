package dev.weft.bench.fleet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** What each node believes about the others, going by its log. */
final class Beliefs {
    /** A member's state in the eyes of one node. */
    enum State {
        ALIVE,
        SUSPECT,
        DEAD
    }

    private record Belief(State state, long sinceMillis) {}

    private final Map<String, Map<String, Belief>> byObserver = new HashMap<>();
    private long verdictsShown;

    void add(String observer, String member, State state, long atMillis) {
        if (!observer.equals(member)) {
            byObserver.computeIfAbsent(observer, same -> new HashMap<>()).put(member, new Belief(state, atMillis));
            verdictsShown += state == State.DEAD ? 1 : 0;
        }
    }

    /** For a node that keeps nothing across a restart. */
    void forget(String observer) {
        byObserver.remove(observer);
    }

    /** How often a node has shown a member as dead. */
    long verdictsShown() {
        return verdictsShown;
    }

    /** When the last of the observers came to see all these members in that state; empty if one does not. */
    OptionalLong agreedAt(List<String> observers, List<String> members, State state) {
        long last = 0;
        for (String observer : observers) {
            Map<String, Belief> beliefs = byObserver.getOrDefault(observer, Map.of());
            for (String member : members) {
                Belief belief = beliefs.get(member);
                if (belief != null && belief.state == state) {
                    last = Math.max(last, belief.sinceMillis);
                } else if (!member.equals(observer)) {
                    return OptionalLong.empty();
                }
            }
        }
        return OptionalLong.of(last);
    }
}
