package dev.weft.bench.membership;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The processes of a fleet's nodes, by the names of the nodes. */
final class Children {
    private final Map<String, Child> byName = new LinkedHashMap<>();

    void put(String name, Child child) {
        byName.put(name, child);
    }

    Child get(String name) {
        Child child = byName.get(name);
        if (child == null) {
            throw new IllegalArgumentException("no process of " + name);
        }
        return child;
    }

    /** Those whose process has not ended. */
    List<String> running() {
        return byName.entrySet().stream()
                .filter(child -> child.getValue().runs())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns when it was told to end. */
    long kill(String name) throws InterruptedException {
        Child child = get(name);
        long at = System.currentTimeMillis();
        child.kill();
        child.awaitEnd();
        return at;
    }

    /** Waits until it has ended by itself, and forgets it. */
    void awaitEnd(String name) throws InterruptedException {
        get(name).awaitEnd();
        byName.remove(name);
    }

    void endAll() {
        byName.values().forEach(Child::end);
    }
}
