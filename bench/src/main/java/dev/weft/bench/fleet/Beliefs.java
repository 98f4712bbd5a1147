package dev.weft.bench.fleet;

import java.util.ArrayList;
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
        DEAD,
        LEFT
    }

    /** @param line that of the observer's log */
    record Verdict(String observer, String member, long atMillis, String line) {}

    private record Belief(State state, long sinceMillis) {}

    private final Map<String, Map<String, Belief>> byObserver = new HashMap<>();
    private final List<Verdict> verdicts = new ArrayList<>();

    void add(String observer, String member, State state, long atMillis, String line) {
        if (!observer.equals(member)) {
            byObserver.computeIfAbsent(observer, same -> new HashMap<>()).put(member, new Belief(state, atMillis));
            if (state == State.DEAD) {
                verdicts.add(new Verdict(observer, member, atMillis, line));
            }
        }
    }

    /** For a node that keeps nothing across a restart. */
    void forget(String observer) {
        byObserver.remove(observer);
    }

    /** Each time that a node has shown a member as dead. */
    List<Verdict> verdicts() {
        return List.copyOf(verdicts);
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
