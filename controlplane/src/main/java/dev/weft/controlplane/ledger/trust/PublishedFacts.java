package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Facts;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.Event.Superseding;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which facts are in force, from the {@link FactHistory} of each key. Depends only on the entries in effect.
 *
 * <p>A successor has its predecessor's place in the keys of the owners' facts, such as the approval of a route.
 */
public final class PublishedFacts {
    private final FeedSet feeds;
    private final Trust trust;
    private final Set<NodeId> authors = new HashSet<>();

    // Caches, which hold for these heirs.
    private Map<NodeId, NodeId> heirs = Map.of();
    private final Map<NodeId, List<Statement>> byAuthor = new HashMap<>();
    private @Nullable Map<Slot, FactHistory> histories;
    private @Nullable Facts facts;

    /** @param member null for the facts that the owners share */
    public record Slot(String topic, String key, @Nullable NodeId member) {}

    public PublishedFacts(FeedSet feeds, Trust trust) {
        this.feeds = feeds;
        this.trust = trust;
    }

    /** Called when an entry is accepted. */
    public void taken(Entry entry) {
        int kind = entry.kind();
        NodeId author = entry.author();
        if (kind == EventCodec.STATED) {
            authors.add(author);
        }
        if (authors.contains(author)
                && (kind == EventCodec.STATED
                        || kind == EventCodec.CHECKPOINT
                        || kind == EventCodec.LEFT
                        || entry.sequence() < feeds.heldSequence(author)
                        || feeds.forkedAt(author).isPresent())) {
            byAuthor.remove(author);
            histories = null;
            facts = null;
        }
    }

    /** Called when the set of entries that count has changed. */
    public void rebuilt() {
        authors.removeIf(author -> feeds.first(author).isEmpty());
        byAuthor.clear();
        histories = null;
        facts = null;
    }

    /** Every key about which there is a statement. */
    public Map<Slot, FactHistory> histories() {
        Map<NodeId, NodeId> present =
                authors.isEmpty() ? Map.of() : trust.replacements().heirs();
        Map<Slot, FactHistory> current = histories;
        if (current == null || !present.equals(heirs)) {
            heirs = present;
            current = new TreeMap<>(Comparator.comparing(Slot::key)
                    .thenComparing(Slot::topic)
                    .thenComparing(Slot::member, Comparator.nullsFirst(Comparator.naturalOrder())));
            for (var each : authors.stream()
                    .flatMap(author -> byAuthor.computeIfAbsent(author, this::read).stream())
                    .collect(Collectors.groupingBy(statement -> slot(statement.author(), statement.stated())))
                    .entrySet()) {
                current.put(each.getKey(), new FactHistory(each.getKey().key(), each.getValue()));
            }
            histories = current;
            facts = null;
        }
        return Collections.unmodifiableMap(current);
    }

    public FactHistory history(Slot slot) {
        return histories().getOrDefault(slot, FactHistory.NONE);
    }

    /** Rule 13. The slot of a statement by this author. Of a member's own facts, only the offers pass to its heir. */
    public Slot slot(NodeId author, Stated stated) {
        return stated.byOwners()
                ? new Slot(stated.topic(), Replacements.inText(stated.key(), heirs), null)
                : new Slot(
                        stated.topic(),
                        stated.key(),
                        FactKind.of(stated) == FactKind.OFFER ? heirs.getOrDefault(author, author) : author);
    }

    private List<Statement> read(NodeId author) {
        Map<Long, Map<Entry, Superseding>> namings = new HashMap<>();
        Map<Entry, Stated> stated = new LinkedHashMap<>();
        for (Entry entry : feeds.inEffect(author)) {
            if (entry.kind() == EventCodec.SUPERSEDING && EventCodec.decode(entry) instanceof Superseding naming) {
                namings.computeIfAbsent(naming.statement(), same -> new HashMap<>())
                        .put(entry, naming);
            } else if (entry.kind() == EventCodec.STATED
                    && EventCodec.decode(entry) instanceof Stated fact
                    && (!fact.byOwners() || trust.rights().isByOwner(entry))) {
                stated.put(entry, fact);
            }
        }
        return stated.entrySet().stream()
                .map(each -> new Statement(
                        each.getKey(),
                        each.getValue(),
                        namings.isEmpty()
                                ? Map.of()
                                : namings.getOrDefault(each.getValue().digest(), Map.of())))
                .toList();
    }

    /** Rule 18. The facts in force. */
    public Facts all() {
        Map<Slot, FactHistory> all = histories();
        Facts current = facts;
        if (current == null) {
            Set<Entry> excess = excess(all);
            Map<Facts.Shelf, List<Fact<Map<String, String>>>> shelves = new HashMap<>();
            all.forEach((slot, history) -> {
                Entry newest = history.fields().isEmpty()
                        ? null
                        : history.heads().get(0).entry();
                if (newest != null
                        && (slot.member() == null || (trust.isMember(newest.author()) && !excess.contains(newest)))) {
                    shelves.computeIfAbsent(
                                    new Facts.Shelf(slot.topic(), slot.member() == null), shelf -> new ArrayList<>())
                            .add(new Fact<>(slot.key(), history.fields(), newest.ref()));
                }
            });
            shelves.replaceAll((shelf, list) -> List.copyOf(list));
            current = new Facts(shelves);
            facts = current;
        }
        return current;
    }

    /** Rule 18. Beyond a member's limit, its older facts stand. */
    private Set<Entry> excess(Map<Slot, FactHistory> all) {
        return all.entrySet().stream()
                .filter(each -> each.getKey().member() != null
                        && !each.getValue().fields().isEmpty())
                .map(each -> each.getValue().heads().get(0).entry())
                .collect(Collectors.groupingBy(Entry::author))
                .values()
                .stream()
                .flatMap(own -> own.stream()
                        .sorted(Comparator.comparingLong(Entry::sequence).thenComparingLong(Entry::shortHash))
                        .skip(trust.limits().ownFacts()))
                .collect(Collectors.toSet());
    }

    /** The author's entries that its checkpoints must keep, and that its demotion must uphold. */
    public Set<Entry> restingOn(NodeId author) {
        if (!authors.contains(author)) {
            return Set.of();
        }
        // A link of a chain cannot take back what it names, and neither side of a fork is ever released.
        Set<Long> lasting = new HashSet<>(feeds.kept(author));
        feeds.contradictions(author).forEach(entry -> lasting.add(entry.sequence()));
        // A checkpoint names numbers, so it keeps a replaced statement along with its peer on another branch.
        Predicate<Entry> lasts = entry -> lasting.contains(entry.sequence())
                || feeds.range(author, entry.sequence(), entry.sequence()).size() > 1;
        return histories().values().stream()
                .flatMap(history -> history.restingOn(author, lasts).stream())
                .collect(Collectors.toSet());
    }

    /** The author's removals that stand. They still prevail over an edit that has not arrived yet. */
    public Set<Entry> removalsBy(NodeId author) {
        return !authors.contains(author)
                ? Set.of()
                : histories().values().stream()
                        .flatMap(history -> history.heads().stream())
                        .filter(head ->
                                head.author().equals(author) && head.stated().isRemoval())
                        .map(Statement::entry)
                        .collect(Collectors.toSet());
    }
}
