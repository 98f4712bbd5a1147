package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryText;
import dev.weft.controlplane.ledger.event.EntryTopic;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.Phrases;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.rules.RuleException;
import dev.weft.controlplane.rules.RuleFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Follows the signed rules in time order, to tell how each text differs from the one before it. */
final class RulesHistory {
    /** More rules or members than these are only counted. */
    private static final int MAX_QUOTED = 3;

    private final @Nullable NodeId founder;
    private final Map<NodeId, List<AccessRules>> unfinished = new HashMap<>();

    /** By author; the network's rules stand under the founder. */
    private final Map<NodeId, Text> newest = new HashMap<>();

    private final Map<NodeId, Text> permanent = new HashMap<>();

    /** Kept in its packed form, which is all that a long history has room for. */
    private record Text(List<AccessRules> parts, int version, long trialMillis, int content) {
        RuleFile file() {
            return RuleFile.parseSigned(RulesText.join(parts).orElseThrow());
        }
    }

    /** @param needsOwner whether the entry completes a text of the network's rules */
    record Signed(Happening happening, boolean needsOwner) {}

    RulesHistory(@Nullable NodeId founder) {
        this.founder = founder;
    }

    Signed signed(Entry entry, AccessRules part, boolean isCutOff, boolean isByOwner) {
        if (part.part() == 1) {
            unfinished.remove(entry.author());
        }
        List<AccessRules> parts = unfinished.computeIfAbsent(entry.author(), author -> new ArrayList<>());
        parts.add(part);
        boolean isLast = part.part() == part.parts();
        Optional<String> whole = isLast && parts.size() == part.parts() ? RulesText.join(parts) : Optional.empty();
        if (whole.isEmpty()) {
            return new Signed(
                    new Happening(Set.of(EntryTopic.RULES), !isLast, names -> new EntryText(names).of(part)), false);
        }
        Optional<RulesText.Edition> edition = RulesText.edition(whole.get());
        boolean isForNetwork = edition.isPresent() || entry.author().equals(founder);
        NodeId scope = isForNetwork && founder != null ? founder : entry.author();
        Text text = new Text(
                List.copyOf(parts),
                edition.orElse(RulesText.Edition.FIRST).version(),
                part.trialMillis(),
                RulesText.withoutPlace(whole.get()).hashCode());
        Text last = newest.get(scope);
        // A text in between may have been pruned, and a comparison would then blame this author for its changes.
        boolean follows = last != null && text.version() - last.version() <= 1 && !RulesText.isBeside(whole.get());
        Text before = follows ? permanent.get(scope) : null;
        Text trial = last != null && last.trialMillis() > 0 && last.content() == text.content() ? last : null;
        if (!isCutOff && (isByOwner || !isForNetwork)) {
            newest.put(scope, text);
            if (text.trialMillis() == 0) {
                permanent.put(scope, text);
            }
        }
        String rules = isForNetwork ? "the network's access rules" : "its own access rules";
        return new Signed(
                Happening.notable(EntryTopic.RULES, names -> sentence(rules, text, before, trial != null, names)),
                isForNetwork);
    }

    private static String sentence(
            String rules, Text text, @Nullable Text before, boolean wasOnTrial, Function<NodeId, String> names) {
        String deed = text.trialMillis() > 0
                ? "put a change of " + rules + " on trial for "
                        + Phrases.duration(Duration.ofMillis(text.trialMillis()))
                : wasOnTrial
                        ? "kept " + rules + " after their trial"
                        : (before == null ? "signed " : "changed ") + rules;
        try {
            RuleFile file = text.file();
            if (before == null) {
                file.members().forEach(member -> {
                    String unused = names.apply(member);
                });
                return deed + " (" + Phrases.count(file.rules().size(), "rule") + ")";
            }
            List<String> changes = changes(before.file(), file, names);
            if (changes.isEmpty() && text.trialMillis() == 0 && !wasOnTrial) {
                return "signed " + rules + " again, with the same rules and tags";
            }
            return deed + (changes.isEmpty() ? "" : ": " + String.join("; ", changes));
        } catch (RuleException e) {
            return deed;
        }
    }

    static List<String> changes(RuleFile old, RuleFile now, Function<NodeId, String> names) {
        List<String> changes = new ArrayList<>();
        rulesOnlyIn(now, old, names).ifPresent(added -> changes.add("added " + added));
        rulesOnlyIn(old, now, names).ifPresent(removed -> changes.add("removed " + removed));
        if (changes.isEmpty()
                && !List.copyOf(byText(old).keySet())
                        .equals(List.copyOf(byText(now).keySet()))) {
            changes.add("put the rules into another order");
        }
        List<String> tagging = tagChanges(old.tags(), now.tags(), names);
        changes.addAll(tagging.size() > MAX_QUOTED ? List.of("made " + tagging.size() + " changes to tags") : tagging);
        return changes;
    }

    private static Map<String, RuleFile.Line> byText(RuleFile file) {
        Map<String, RuleFile.Line> rules = new LinkedHashMap<>();
        file.lines().stream()
                .filter(line -> line.rule() != null || line.expectation() != null || line.untag() != null)
                .forEach(line -> rules.put(line.statement(NodeId::toString), line));
        return rules;
    }

    private static Optional<String> rulesOnlyIn(RuleFile one, RuleFile other, Function<NodeId, String> names) {
        Map<String, RuleFile.Line> rules = byText(one);
        rules.keySet().removeAll(byText(other).keySet());
        return some(
                rules.values().stream()
                        .map(rule -> '"' + rule.statement(names) + '"')
                        .toList(),
                "rule");
    }

    private static List<String> tagChanges(
            Map<String, SortedSet<NodeId>> old, Map<String, SortedSet<NodeId>> now, Function<NodeId, String> names) {
        SortedSet<String> tags = new TreeSet<>(old.keySet());
        tags.addAll(now.keySet());
        List<String> changes = new ArrayList<>();
        for (String tag : tags) {
            Set<NodeId> had = old.getOrDefault(tag, new TreeSet<>());
            Set<NodeId> have = now.getOrDefault(tag, new TreeSet<>());
            holdersOnlyIn(have, had, names).ifPresent(who -> changes.add("gave the tag " + tag + " to " + who));
            holdersOnlyIn(had, have, names).ifPresent(who -> changes.add("took the tag " + tag + " from " + who));
            if (had.equals(have) && old.containsKey(tag) != now.containsKey(tag)) {
                changes.add((now.containsKey(tag) ? "declared" : "removed") + " the tag " + tag);
            }
        }
        return changes;
    }

    private static Optional<String> holdersOnlyIn(Set<NodeId> one, Set<NodeId> other, Function<NodeId, String> names) {
        return some(
                one.stream()
                        .filter(holder -> !other.contains(holder))
                        .map(names)
                        .sorted()
                        .toList(),
                "machine");
    }

    private static Optional<String> some(List<String> items, String noun) {
        return items.isEmpty()
                ? Optional.empty()
                : Optional.of(items.size() > MAX_QUOTED ? Phrases.count(items.size(), noun) : Phrases.list(items));
    }
}
