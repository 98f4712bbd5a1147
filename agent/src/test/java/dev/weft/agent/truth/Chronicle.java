package dev.weft.agent.truth;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What was done to a site, and when. During a deed, the situations before and after it both count as possible. */
final class Chronicle {
    /** The stall that counts as a death, and the wait before a verdict of others is checked; see membership.md. */
    static final long VERDICT_MILLIS = 10_000;

    /** The longest suspicion or retry, and the wait of a member that hears nobody. */
    static final long NOTICE_MILLIS = 35_000;

    /** Five probes without an answer; see reachability.md. */
    static final long TUNNEL_MILLIS = 55_000;

    /** Three missed heartbeats, after the last that came. */
    static final long STALE_MILLIS = 4_000;

    /** How long a planned stop alerts nobody. */
    static final long GRACE_MILLIS = 60_000;

    /** The gathering of events for a hook, and the pause between its runs. */
    static final long HOOK_MILLIS = 12_000;

    private final Site site;
    private final List<Deed> deeds = new ArrayList<>();

    private final Map<Integer, Long> backedUpAt = new HashMap<>();
    private final Map<Integer, Long> restoredAt = new HashMap<>();

    private record Deed(String text, long beganMillis, long doneMillis, Situation result) {}

    Chronicle(Site site) {
        this.site = site;
        deeds.add(new Deed("all gossip", 0, site.millis(), Situation.CALM));
    }

    long startMillis() {
        return deeds.get(0).doneMillis;
    }

    /** Whether the agents may be late without any deed, which is enough for a suspicion. */
    boolean mayBeLate() {
        return site.slackMillis() > 0;
    }

    Situation now() {
        return deeds.get(deeds.size() - 1).result;
    }

    void note(String text, Situation result, Runnable deed) {
        long began = site.millis();
        deed.run();
        deeds.add(new Deed(text, began, site.millis(), result));
    }

    void noteBackup(int node) {
        backedUpAt.put(node, site.millis());
    }

    void noteRestore(int node) {
        restoredAt.put(node, site.millis());
    }

    /** Whether a restore has left the machine as if it had been off at that time. */
    boolean hasForgotten(int node, long millis) {
        return millis <= restoredAt.getOrDefault(node, 0L) && millis >= backedUpAt.get(node);
    }

    boolean hasRestored() {
        return !restoredAt.isEmpty();
    }

    /** Whether it may have been so at some moment of the span that ends at that time. */
    boolean ever(long spanMillis, long untilMillis, Predicate<Situation> fact) {
        long from = untilMillis - spanMillis - site.slackMillis();
        return IntStream.range(0, deeds.size())
                .filter(i -> deeds.get(i).beganMillis <= untilMillis
                        && (i + 1 == deeds.size() || deeds.get(i + 1).doneMillis >= from))
                .anyMatch(i -> fact.test(deeds.get(i).result));
    }

    boolean always(long spanMillis, long untilMillis, Predicate<Situation> fact) {
        return !ever(spanMillis, untilMillis, fact.negate());
    }

    @Override
    public String toString() {
        return deeds.stream()
                .map(deed -> Instant.ofEpochMilli(deed.doneMillis) + " " + deed.text)
                .collect(Collectors.joining("\n"));
    }
}
