package dev.weft.agent.truth;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What was done to a site, and when. During a deed, the situations before and after it both count as possible. */
public final class Chronicle {
    /** The stall that counts as a death, and the wait before a verdict of others is checked; see membership.md. */
    public static final long VERDICT_MILLIS = 10_000;

    /** The longest suspicion or retry, and the wait of a member that hears nobody. */
    public static final long NOTICE_MILLIS = 35_000;

    /** Five probes without an answer; see reachability.md. */
    public static final long TUNNEL_MILLIS = 55_000;

    /** Three missed heartbeats, after the last that came. */
    public static final long STALE_MILLIS = 4_000;

    /** How long a planned stop alerts nobody. */
    public static final long GRACE_MILLIS = 60_000;

    /** The gathering of events for a hook, and the pause between its runs. */
    public static final long HOOK_MILLIS = 12_000;

    /** A minute until each pair has a path, from a rest that begins 20 s after the last event; see reachability.md. */
    public static final long MENDING_MILLIS = 80_000;

    private static final long ANNOUNCING_MILLIS = 1_000;
    private static final long FOLLOWED_LEAD_MILLIS = 600_000;

    final Site site;

    private final Map<Integer, Long> mendedAt = new TreeMap<>();
    private final List<Deed> deeds = new ArrayList<>();

    private final Map<Integer, Long> backedUpAt = new HashMap<>();
    private final Map<Integer, Long> restoredAt = new HashMap<>();

    private record Deed(String text, long beganMillis, long doneMillis, Situation result) {}

    Chronicle(Site site) {
        this.site = site;
        deeds.add(new Deed("all gossip", 0, site.millis(), new Situation(site.size(), Set.of(), Set.of(), Map.of())));
    }

    long startMillis() {
        return deeds.get(0).doneMillis;
    }

    /** Whether the agents may be late without any deed, which is enough for a suspicion. */
    boolean mayBeLate() {
        return site.slackMillis() > 0;
    }

    Situation now() {
        noteRests();
        return last().result;
    }

    private Deed last() {
        return deeds.get(deeds.size() - 1);
    }

    /** The {@code stirred} machines may have to find their paths anew after it. */
    void note(String text, Collection<Integer> stirred, UnaryOperator<Situation> change, Runnable deed) {
        Situation result = change.apply(now()).with(stirred, Condition.MENDING, true);
        long began = site.millis();
        try {
            deed.run();
        } finally {
            deeds.add(new Deed(text, began, site.millis(), result));
        }
        stirred.forEach(node -> mendedAt.put(node, site.millis() + MENDING_MILLIS));
    }

    private void noteRests() {
        for (long end : new TreeSet<>(mendedAt.values()).headSet(site.millis(), true)) {
            List<Integer> rested = mendedAt.keySet().stream()
                    .filter(node -> mendedAt.get(node) == end)
                    .toList();
            rested.forEach(mendedAt::remove);
            long time = Math.max(end, last().doneMillis);
            deeds.add(new Deed("", time, time, last().result.with(rested, Condition.MENDING, false)));
        }
    }

    /**
     * When the observer has to notice that the member is away. One that was cut off right after it turned to the
     * coordinator may not have announced that, and nobody checks a member of another plane there.
     */
    public Predicate<Situation> misses(int observer, int member) {
        long span = IntStream.range(1, deeds.size())
                .filter(i -> !deeds.get(i - 1).result.reports(member)
                        && deeds.get(i).result.reports(member))
                .mapToLong(i -> site.millis() - deeds.get(i).doneMillis - ANNOUNCING_MILLIS)
                .min()
                .orElse(site.millis());
        boolean hasAnnounced = ever(span, site.millis(), then -> then.mayTalk(member, Site.COORDINATOR));
        return then -> then.misses(observer, member) && (hasAnnounced || !then.reports(observer));
    }

    void noteBackup(int node) {
        backedUpAt.put(node, site.millis());
    }

    void noteRestore(int node) {
        restoredAt.put(node, site.millis());
    }

    /** Whether a restore may have left the machine as if it had been off at that time. */
    public boolean hasForgotten(int node, long millis) {
        return (millis <= restoredAt.getOrDefault(node, 0L) && millis >= backedUpAt.getOrDefault(node, 0L))
                || ever(site.millis() - millis, site.millis(), then -> !then.watches(node));
    }

    /** Whether a restored machine first reached the others just before that time, and so dropped what it had signed. */
    boolean hasJustDroppedItsEntries(int node, long millis, long withinMillis) {
        long before = millis - withinMillis;
        long restored = restoredAt.getOrDefault(node, Long.MAX_VALUE);
        Predicate<Situation> isUp = then -> then.runs(node) && then.isOnline(node);
        return restored < before && !ever(before - restored - 1, before, isUp) && ever(0, millis, isUp);
    }

    /** Whether the machine's state folder may have been replaced since that time. */
    boolean hasLostState(int node, long millis) {
        return millis <= restoredAt.getOrDefault(node, 0L) || hasForgotten(node, millis);
    }

    /** Whether the machine runs from a backup that is older than the member. */
    boolean isRestoredToBefore(int node, int member) {
        return restoredAt.containsKey(node)
                && ever(0, backedUpAt.getOrDefault(node, 0L), then -> !then.watches(member));
    }

    boolean mayHaveRestored() {
        return !restoredAt.isEmpty()
                || soFar(then -> then.marks().stream().anyMatch(mark -> mark.condition() == Condition.UNWATCHED));
    }

    /** Whether the machine's agent may have ended between these times. */
    public boolean hasRestarted(int node, long fromMillis, long untilMillis) {
        return ever(untilMillis - fromMillis, untilMillis, then -> !then.runs(node));
    }

    /** A machine dates by its own clock, and its entries' times never go back; see ledger.md. */
    boolean datesRightly(int node) {
        return !soFar(then -> then.has(node, Condition.AHEAD, Condition.BEHIND));
    }

    /** An entry is dated later than all that its author has seen, also of a clock that is ahead; see ledger.md. */
    long entriesLeadMillis() {
        boolean wasAhead = soFar(then -> then.marks().stream().anyMatch(mark -> mark.condition() == Condition.AHEAD));
        return wasAhead ? FOLLOWED_LEAD_MILLIS : 0;
    }

    public boolean soFar(Predicate<Situation> fact) {
        return deeds.stream().anyMatch(deed -> fact.test(deed.result));
    }

    /** Whether it may have been so at some moment of the span that ends at that time. */
    public boolean ever(long spanMillis, long untilMillis, Predicate<Situation> fact) {
        noteRests();
        long from = untilMillis - spanMillis - site.slackMillis();
        return IntStream.range(0, deeds.size())
                .filter(i -> deeds.get(i).beganMillis <= untilMillis
                        && (i + 1 == deeds.size() || deeds.get(i + 1).doneMillis >= from))
                .anyMatch(i -> fact.test(deeds.get(i).result));
    }

    public boolean always(long spanMillis, long untilMillis, Predicate<Situation> fact) {
        return !ever(spanMillis, untilMillis, fact.negate());
    }

    /** Whether the text rightly says that a DNS server is no longer a member, which an episode can bring about. */
    public boolean isOfRemovedServer(String text) {
        return IntStream.rangeClosed(1, site.size())
                .filter(node -> !now().watches(node))
                .anyMatch(node ->
                        text.matches(".*DNS server " + site.name(node) + "( \\(\\w+\\))? is no longer a member.*"));
    }

    @Override
    public String toString() {
        return deeds.stream()
                .filter(deed -> !deed.text.isEmpty())
                .map(deed -> Instant.ofEpochMilli(deed.doneMillis) + " " + deed.text)
                .collect(Collectors.joining("\n"));
    }
}
