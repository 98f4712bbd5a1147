package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Facts;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.routing.Guest;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Rule 19. Finds the guests whose tags and the network's rules were each changed without knowledge of the other change.
 * The new rules may give the new tags what neither signer was shown.
 *
 * <p>Among the hashes that they name, both kinds of decision therefore say how far their signer had read the other
 * owners' feeds: for each, the first five bytes of its id and three for a number. Version 0.8 finds no such entries,
 * and disregards them.
 */
public final class Retaggings {
    /** Tells a signer that had read nothing from one that does not say. */
    private static final long SAYS_SO = 0;

    private static final long NUMBER = 0xFF_FFFF;

    /** Of further owners, those that have been silent for longest, a signer seems to know nothing. */
    public static final int MAX_SEEN = 15;

    private final PublishedFacts facts;
    private final PublishedRules rules;

    // A cache. Rules are read again only when one of them has changed.
    private List<?> readFrom = List.of();
    private SortedSet<String> suspended = new TreeSet<>();

    public Retaggings(PublishedFacts facts, PublishedRules rules) {
        this.facts = facts;
        this.rules = rules;
    }

    /** What a text of the network's rules names. Nothing, if there has never been a guest. */
    public List<Long> seenByRules(NodeId signer) {
        List<Entry> stated = facts.histories(Guest.TOPIC.name())
                .flatMap(guest -> guest.statements().stream())
                .map(Statement::entry)
                .toList();
        return stated.isEmpty() ? List.of() : seen(stated.stream(), signer);
    }

    /** What a statement about a guest names. */
    public List<Long> seenByGuest(NodeId signer) {
        return seen(rules.networkTexts().map(Text::last), signer);
    }

    private static List<Long> seen(Stream<Entry> entries, NodeId signer) {
        Stream<Long> others = entries
                .filter(entry -> !entry.author().equals(signer))
                .collect(Collectors.toMap(
                        Entry::author, entry -> entry, BinaryOperator.maxBy(Comparator.comparingLong(Entry::sequence))))
                .values()
                .stream()
                .sorted(Comparator.comparingLong(Entry::time).reversed())
                .limit(MAX_SEEN)
                .map(entry -> mark(entry.author(), entry.sequence()));
        return Stream.concat(Stream.of(SAYS_SO), others).toList();
    }

    /** What rules name that are signed again for this original: what that one's signer had read, and no more. */
    public static List<Long> seenByCopy(Entry original, String text, NodeId signer) {
        return Stream.concat(
                        Stream.of(SAYS_SO, mark(original.author(), original.sequence()), mark(signer, 0)),
                        RulesText.replaced(text).stream())
                .distinct()
                .toList();
    }

    private static long mark(NodeId author, long sequence) {
        return (author.high() & ~NUMBER) | Math.min(NUMBER, sequence);
    }

    private static boolean knows(Entry later, List<Long> named, Entry earlier) {
        long wanted = mark(earlier.author(), earlier.sequence());
        return named.stream()
                .filter(seen -> (seen & ~NUMBER) == (wanted & ~NUMBER))
                .max(Long::compare)
                .map(seen -> seen >= wanted)
                .orElse(later.author().equals(earlier.author()) && Appointments.isBefore(earlier, later));
    }

    /** The names of those guests. */
    public SortedSet<String> suspended() {
        List<Text> texts = rules.networkTexts().toList();
        List<?> state = List.of(facts.all(), texts);
        if (!state.equals(readFrom)) {
            readFrom = state;
            List<Text> saying = texts.stream()
                    .filter(text -> text.named().contains(SAYS_SO))
                    .toList();
            suspended = facts.histories(Guest.TOPIC.name())
                    .filter(guest -> !guest.fields().isEmpty() && isSuspended(guest, saying))
                    .map(FactHistory::key)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
        return suspended;
    }

    /** From the newest statement back to the guest's beginning, until each text is known to one. */
    private static boolean isSuspended(FactHistory guest, List<Text> texts) {
        List<Text> unknown = texts;
        for (List<Statement> pair : guest.statements().stream()
                .takeWhile(statement -> !statement.stated().isRemoval())
                .gather(Gatherers.windowSliding(2))
                .toList()) {
            Entry entry = pair.getFirst().entry();
            List<Long> named = pair.getFirst().named().toList();
            if (named.contains(SAYS_SO)) {
                unknown = unknown.stream()
                        .filter(text -> !knows(entry, named, text.last()))
                        .toList();
                List<String> changed = changedTags(pair.getFirst(), pair.getLast());
                if (!changed.isEmpty()
                        && unknown.stream()
                                .anyMatch(text -> !knows(text.last(), text.named(), entry)
                                        && changed.stream()
                                                .anyMatch(tag -> text.text().contains("tag:" + tag)))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static List<String> changedTags(Statement one, Statement other) {
        return Stream.concat(tags(one).stream(), tags(other).stream())
                .filter(tag -> tags(one).contains(tag) != tags(other).contains(tag))
                .toList();
    }

    private static List<String> tags(Statement guest) {
        return Stream.of(guest.stated().fields().getOrDefault("tags", "").split(",", -1))
                .filter(tag -> !tag.isEmpty())
                .toList();
    }

    /** The facts in force, with those guests expired. */
    public Facts facts() {
        Facts all = facts.all();
        for (String name : suspended()) {
            FactHistory guest = facts.history(new PublishedFacts.Slot(Guest.TOPIC.name(), name, null));
            Map<String, String> fields = new TreeMap<>(guest.fields());
            fields.put("expires", "0");
            all = all.with(
                    Guest.TOPIC.name(),
                    new Fact<>(name, fields, guest.newest().entry().ref()));
        }
        return all;
    }
}
