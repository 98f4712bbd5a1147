package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryText;
import dev.weft.controlplane.ledger.event.EntryTopic;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.Phrases;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.rules.Default;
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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Follows the signed rules in time order, to tell how each text differs from the one before it. */
final class RulesHistory {
    /** More rules or members than these are only counted. */
    private static final int MAX_QUOTED = 3;

    /** A text is compared with the one before it, and then with the one after it. */
    private static final int MAX_PARSED = 3;

    private final @Nullable NodeId founder;
    private final Map<Text, RuleFile> parsed = new LruMap<>(MAX_PARSED);
    private final Map<NodeId, List<AccessRules>> unfinished = new HashMap<>();

    /** The oldest first. */
    private final List<Version> versions = new ArrayList<>();

    /** By their places. They are unpacked on demand, since a page tells of few versions. */
    private final Map<Integer, Optional<Text>> texts = new HashMap<>();

    /**
     * Kept in its packed form, which is all that a long history has room for.
     *
     * @param scope the author; the network's rules stand under the founder
     */
    private record Text(
            List<AccessRules> parts, NodeId scope, boolean isForNetwork, int version, boolean isBeside, int content) {
        long trialMillis() {
            return parts.getLast().trialMillis();
        }
    }

    /** All parts of a text. */
    private record Version(int place, NodeId author, List<AccessRules> parts, boolean isCutOff, boolean isByOwner) {}

    /** @param lacksOwner whether the entry completes a text of the network's rules without the right to it */
    record Signed(Happening happening, boolean lacksOwner) {}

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
        Happening.Sentence plain = names -> new EntryText(names).of(part);
        if (!isLast || parts.size() != part.parts()) {
            return new Signed(new Happening(Set.of(EntryTopic.RULES), !isLast, plain), false);
        }
        Version version = new Version(versions.size(), entry.author(), List.copyOf(parts), isCutOff, isByOwner);
        versions.add(version);
        return new Signed(
                Happening.notable(
                        EntryTopic.RULES,
                        names -> text(version)
                                .map(text -> sentence(version, text, names))
                                .orElseGet(() -> plain.with(names))),
                lacksOwner(version));
    }

    /** Empty if the parts do not add up. */
    private Optional<Text> text(Version version) {
        return texts.computeIfAbsent(
                version.place(), _ -> RulesText.join(version.parts()).map(whole -> read(version, whole)));
    }

    private Text read(Version version, String whole) {
        Optional<RulesText.Edition> edition = RulesText.edition(whole);
        boolean isForNetwork = edition.isPresent() || version.author().equals(founder);
        return new Text(
                version.parts(),
                isForNetwork && founder != null ? founder : version.author(),
                isForNetwork,
                edition.orElse(RulesText.Edition.FIRST).version(),
                RulesText.isBeside(whole),
                RulesText.withoutPlace(whole).hashCode());
    }

    private boolean lacksOwner(Version version) {
        return !version.isByOwner() && text(version).filter(Text::isForNetwork).isPresent();
    }

    /** The newest earlier text that counts and is wanted. */
    private Optional<Text> before(Version version, Predicate<Text> wanted) {
        return versions.subList(0, version.place()).reversed().stream()
                .filter(earlier -> !earlier.isCutOff() && !lacksOwner(earlier))
                .flatMap(earlier -> text(earlier).filter(wanted).stream())
                .findFirst();
    }

    private String sentence(Version version, Text text, Function<NodeId, String> names) {
        Predicate<Text> isOfScope = other -> other.scope().equals(text.scope());
        Optional<Text> last = before(version, isOfScope);
        // A text in between may have been pruned, and a comparison would then blame this author for its changes.
        boolean follows =
                last.filter(other -> text.version() - other.version() <= 1).isPresent() && !text.isBeside();
        Text before = follows
                ? before(version, isOfScope.and(other -> other.trialMillis() == 0))
                        .orElse(null)
                : null;
        boolean wasOnTrial = last.filter(other -> other.trialMillis() > 0 && other.content() == text.content())
                .isPresent();
        String rules = text.isForNetwork() ? "the network's access rules" : "its own access rules";
        String deed = text.trialMillis() > 0
                ? "put a change of " + rules + " on trial for "
                        + Phrases.duration(Duration.ofMillis(text.trialMillis()))
                : wasOnTrial
                        ? "kept " + rules + " after their trial"
                        : (before == null ? "signed " : "changed ") + rules;
        try {
            RuleFile file = file(text);
            if (before == null) {
                file.members().forEach(member -> {
                    var _ = names.apply(member);
                });
                return deed + " (" + Phrases.count(file.rules().size(), "rule") + ")";
            }
            List<String> changes = changes(file(before), file, names);
            if (changes.isEmpty() && text.trialMillis() == 0 && !wasOnTrial) {
                return "signed " + rules + " again, with the same rules and tags";
            }
            return deed + (changes.isEmpty() ? "" : ": " + String.join("; ", changes));
        } catch (RuleException e) {
            return deed;
        }
    }

    private RuleFile file(Text text) {
        return parsed.computeIfAbsent(
                text, same -> RuleFile.parseSigned(RulesText.join(text.parts()).orElseThrow()));
    }

    static List<String> changes(RuleFile old, RuleFile now, Function<NodeId, String> names) {
        List<String> changes = new ArrayList<>();
        Map<String, RuleFile.Line> had = byText(old);
        Map<String, RuleFile.Line> has = byText(now);
        rulesOnlyIn(has, had, names).ifPresent(added -> changes.add("added " + added));
        rulesOnlyIn(had, has, names).ifPresent(removed -> changes.add("removed " + removed));
        if (changes.isEmpty() && !List.copyOf(had.keySet()).equals(List.copyOf(has.keySet()))) {
            changes.add("put the rules into another order");
        }
        List<String> tagging = tagChanges(old.tags(), now.tags(), names);
        changes.addAll(tagging.size() > MAX_QUOTED ? List.of("made " + tagging.size() + " changes to tags") : tagging);
        return changes;
    }

    private static Map<String, RuleFile.Line> byText(RuleFile file) {
        Map<String, RuleFile.Line> rules = new LinkedHashMap<>();
        file.lines().stream()
                .filter(line -> line.rule() != null
                        || line.expectation() != null
                        || line.untag() != null
                        || line.byDefault() == Default.DENY)
                .forEach(line -> rules.put(line.statement(NodeId::toString), line));
        return rules;
    }

    private static Optional<String> rulesOnlyIn(
            Map<String, RuleFile.Line> one, Map<String, RuleFile.Line> other, Function<NodeId, String> names) {
        return some(
                one.entrySet().stream()
                        .filter(rule -> !other.containsKey(rule.getKey()))
                        .map(rule -> '"' + rule.getValue().statement(names) + '"')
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
