package dev.weft.bench.membership;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A fleet's processes, by node name. */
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

    /** The nodes whose process is still running. */
    List<String> running() {
        return byName.entrySet().stream()
                .filter(child -> child.getValue().runs())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Kills the node's process and returns the time of the signal. */
    long kill(String name) throws InterruptedException {
        Child child = get(name);
        long at = System.currentTimeMillis();
        child.kill();
        child.awaitEnd();
        return at;
    }

    /** Waits for the process to exit by itself, then removes it. */
    void awaitEnd(String name) throws InterruptedException {
        get(name).awaitEnd();
        byName.remove(name);
    }

    void endAll() {
        byName.values().forEach(Child::end);
    }
}
