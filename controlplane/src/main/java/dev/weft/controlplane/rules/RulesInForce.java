package dev.weft.controlplane.rules;

import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Determines which signed rules are in force: each author's newest, ignoring expired trials.
 *
 * <p>A trial expires when its duration has passed since it was signed (by this machine's clock) or since this machine
 * first saw it, whichever comes first. So a wrong or adjusted clock can shorten a trial but never extend it, and expiry
 * needs no contact with other members.
 */
public final class RulesInForce {
    /** Bounds the work that many overlapping trials cause. */
    static final int MAX_TRIAL_ENDS = 16;

    /**
     * A trial that seems to begin later than this may be long over, for example on a machine that boots without a
     * clock. It can close something, but not open it.
     */
    static final long MAX_CLOCK_BEHIND_MILLIS = 60_000;

    /** Stands in for rules that this version cannot parse, which may forbid anything. */
    private static final RuleFile CLOSED = RuleFile.parseSigned("deny all to all");

    private final Map<SignedRules, Long> endsAtMillis = new HashMap<>();
    private final Map<SignedRules, RuleFile> files = new HashMap<>();
    private final Map<SignedRules, String> unreadable = new HashMap<>();

    /**
     * The end of a trial.
     *
     * @param afterwards the rules in force from then on
     */
    public record TrialEnd(SignedRules trial, Rulebook afterwards) {}

    /**
     * The rules in force now.
     *
     * @param wallMillis the wall-clock time
     * @param monotonicMillis the time on a clock that is never adjusted
     */
    public synchronized Rulebook at(View view, long wallMillis, long monotonicMillis) {
        Set<SignedRules> known = new HashSet<>(view.rules());
        endsAtMillis.keySet().retainAll(known);
        files.keySet().retainAll(known);
        unreadable.keySet().retainAll(known);
        return after(0, view, wallMillis, monotonicMillis);
    }

    /** The rules that remain when all trials are over, for those who have no clock. */
    public static Rulebook lasting(View view) {
        return new RulesInForce().after(Long.MAX_VALUE, view, 0, 0);
    }

    /** The ends of these authors' running trials, earliest first. Of too many, the first ones and the last. */
    public synchronized List<TrialEnd> trialEnds(
            View view, Collection<NodeId> authors, long wallMillis, long monotonicMillis) {
        SortedMap<Long, SignedRules> byTimeLeft = new TreeMap<>();
        view.rules().stream()
                .filter(signed -> signed.isTrial() && authors.contains(signed.author()))
                .forEach(trial -> byTimeLeft.put(millisLeft(trial, wallMillis, monotonicMillis), trial));
        List<TrialEnd> ends = new ArrayList<>();
        byTimeLeft.tailMap(1L).forEach((left, trial) -> {
            if (ends.size() < MAX_TRIAL_ENDS - 1 || left.equals(byTimeLeft.lastKey())) {
                ends.add(new TrialEnd(trial, after(left, view, wallMillis, monotonicMillis)));
            }
        });
        return ends;
    }

    private Rulebook after(long millis, View view, long wallMillis, long monotonicMillis) {
        Map<NodeId, List<SignedRules>> byAuthor = new TreeMap<>();
        view.rules()
                .forEach(signed -> byAuthor.computeIfAbsent(signed.author(), author -> new ArrayList<>())
                        .add(signed));
        List<AuthorRules> ruleSets = new ArrayList<>();
        for (List<SignedRules> oldestFirst : byAuthor.values()) {
            SortedSet<Integer> inForce = new TreeSet<>();
            for (int position = 0; position < oldestFirst.size(); position++) {
                SignedRules signed = oldestFirst.get(position);
                if (!signed.isTrial() || millisLeft(signed, wallMillis, monotonicMillis) > millis) {
                    if (!signed.isTrial() || signed.since().toEpochMilli() <= wallMillis + MAX_CLOCK_BEHIND_MILLIS) {
                        inForce.retainAll(signed.concurrent());
                    }
                    inForce.add(position);
                }
            }
            inForce.stream()
                    .map(oldestFirst::get)
                    .forEach(signed -> ruleSets.add(new AuthorRules(signed.author(), read(signed), signed)));
        }
        return new Rulebook(view, ruleSets);
    }

    /** In whole seconds, so that the packet filter and all agents end a trial at the same moment. */
    public static long deadlineEpochSeconds(SignedRules trial) {
        return trial.since().plusMillis(trial.trialMillis()).getEpochSecond();
    }

    /** The time left in a trial. Once it reaches 0, it stays 0. */
    public synchronized long millisLeft(SignedRules trial, long wallMillis, long monotonicMillis) {
        long byWall = deadlineEpochSeconds(trial) * 1_000 - wallMillis;
        long endsAt =
                endsAtMillis.getOrDefault(trial, monotonicMillis + Math.max(0, Math.min(trial.trialMillis(), byWall)));
        long left = Math.max(0, Math.min(endsAt - monotonicMillis, byWall));
        endsAtMillis.put(trial, left == 0 ? Math.min(endsAt, monotonicMillis) : endsAt);
        return left;
    }

    /** Why these rules, probably of a newer version, cannot be parsed. They then deny everything. */
    public synchronized Optional<String> unreadable(SignedRules signed) {
        return Optional.ofNullable(unreadable.get(signed));
    }

    private RuleFile read(SignedRules signed) {
        return files.computeIfAbsent(signed, same -> {
            try {
                return RuleFile.parseSigned(signed.text());
            } catch (RuleException e) {
                unreadable.put(signed, e.in("rules"));
                return CLOSED;
            }
        });
    }
}
