package dev.weft.controlplane.rules;

import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Determines which signed rules are in force: each author's newest, ignoring expired trials.
 *
 * <p>A trial expires when its duration has passed since it was signed (by this machine's clock) or since this machine
 * first saw it, whichever comes first. So a wrong or adjusted clock can shorten a trial but never extend it, and expiry
 * needs no contact with other members.
 */
public final class RulesInForce {
    private final Map<EntryRef, Long> endsAtMillis = new HashMap<>();
    private final Map<EntryRef, RuleFile> files = new HashMap<>();
    private final Map<EntryRef, String> unreadable = new TreeMap<>();

    /**
     * The rules in force now.
     *
     * @param wallMillis the wall-clock time
     * @param monotonicMillis the time on a clock that is never adjusted
     */
    public synchronized Rulebook at(View view, long wallMillis, long monotonicMillis) {
        if (view.rules().isEmpty()) {
            forgetAllBut(Set.of());
            return new Rulebook(view, List.of());
        }
        forgetAllBut(view.rules().stream().map(SignedRules::entry).collect(Collectors.toSet()));
        Map<NodeId, AuthorRules> words = new TreeMap<>();
        // Each author's rules are listed oldest first.
        for (SignedRules signed : view.rules()) {
            if (!signed.isTrial() || millisLeft(signed, wallMillis, monotonicMillis) > 0) {
                words.put(signed.author(), new AuthorRules(signed.author(), read(signed), signed));
            }
        }
        return new Rulebook(view, new ArrayList<>(words.values()));
    }

    /** The time left in a trial. Once it reaches 0, it stays 0. */
    public synchronized long millisLeft(SignedRules trial, long wallMillis, long monotonicMillis) {
        long byWall = trial.since().toEpochMilli() + trial.trialMillis() - wallMillis;
        long endsAt = endsAtMillis.getOrDefault(
                trial.entry(), monotonicMillis + Math.max(0, Math.min(trial.trialMillis(), byWall)));
        long left = Math.max(0, Math.min(endsAt - monotonicMillis, byWall));
        endsAtMillis.put(trial.entry(), left == 0 ? Math.min(endsAt, monotonicMillis) : endsAt);
        return left;
    }

    /** Rules from a newer version, with the reason they cannot be parsed. They are not in force here. */
    public synchronized Map<EntryRef, String> unreadable() {
        return new TreeMap<>(unreadable);
    }

    private RuleFile read(SignedRules signed) {
        return files.computeIfAbsent(signed.entry(), entry -> {
            try {
                return RuleFile.parseSigned(signed.text());
            } catch (RuleException e) {
                unreadable.put(entry, e.in("rules"));
                return RuleFile.EMPTY;
            }
        });
    }

    private void forgetAllBut(Set<EntryRef> known) {
        endsAtMillis.keySet().retainAll(known);
        files.keySet().retainAll(known);
        unreadable.keySet().retainAll(known);
    }
}
