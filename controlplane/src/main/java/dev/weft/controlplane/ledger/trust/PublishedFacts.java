package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Facts;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.Event.Superseding;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.routing.Offer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which facts are in force, from the {@link FactHistory} of each key. Depends only on the entries in effect.
 *
 * <p>A successor has its predecessor's place in the keys of the owners' facts, such as the approval of a route.
 */
public final class PublishedFacts {
    private static final Comparator<Slot> ORDER = Comparator.comparing(Slot::key)
            .thenComparing(Slot::topic)
            .thenComparing(Slot::member, Comparator.nullsFirst(Comparator.naturalOrder()));

    private final FeedSet feeds;
    private final Trust trust;
    private final Set<NodeId> authors = new HashSet<>();

    // Caches, which hold for these heirs.
    private Map<NodeId, NodeId> heirs = Map.of();
    private final Map<NodeId, List<Statement>> byAuthor = new HashMap<>();
    private @Nullable Map<Slot, FactHistory> histories;
    private @Nullable Facts facts;

    /** An owner has thousands of statements, which are read again with each new one. */
    private final Map<NodeId, Map<Entry, Read>> decoded = new HashMap<>();

    /** @param member null for the facts that the owners share */
    public record Slot(String topic, String key, @Nullable NodeId member) {
        /** Whether it is something that an agent says about its machine, rather than a decision. */
        public boolean isPassing() {
            return member != null && !topic.equals(Offer.OFFERED.name());
        }
    }

    private record Read(Event event, long digest) {
        static Read of(Entry entry) {
            Event event = EventCodec.decode(entry);
            return new Read(event, event instanceof Stated stated ? stated.digest() : 0);
        }
    }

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
                        || EventCodec.isCheckpoint(entry)
                        || kind == EventCodec.LEFT
                        || entry.sequence() < feeds.heldSequence(author)
                        || feeds.forkedAt(author).isPresent())) {
            byAuthor.remove(author);
            histories = null;
        }
    }

    /** Called when the set of entries that count has changed. */
    public void rebuilt() {
        authors.removeIf(author -> feeds.first(author).isEmpty());
        decoded.keySet().retainAll(authors);
        byAuthor.clear();
        histories = null;
    }

    /** Of every key about which there is a statement. */
    public Stream<FactHistory> histories() {
        return bySlot().values().stream();
    }

    /** The same for one topic of the owners' facts. */
    public Stream<FactHistory> histories(String topic) {
        return histories()
                .filter(history -> history.slot().member() == null
                        && history.slot().topic().equals(topic));
    }

    private Map<Slot, FactHistory> bySlot() {
        Map<NodeId, NodeId> present =
                authors.isEmpty() ? Map.of() : trust.replacements().heirs();
        if (histories == null || !present.equals(heirs)) {
            heirs = present;
            Map<Slot, FactHistory> sorted = new TreeMap<>(ORDER);
            Stream<Statement> all =
                    authors.stream().flatMap(author -> byAuthor.computeIfAbsent(author, this::read).stream());
            historiesOf(all, statement -> slot(statement.author(), statement.stated()))
                    .forEach(history -> sorted.put(history.slot(), history));
            histories = sorted;
            facts = null;
        }
        return histories;
    }

    private static Stream<FactHistory> historiesOf(Stream<Statement> statements, Function<Statement, Slot> slot) {
        return statements
                .collect(Collectors.groupingBy(slot, LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(each -> new FactHistory(each.getKey(), each.getValue()));
    }

    public FactHistory history(Slot slot) {
        return bySlot().getOrDefault(slot, FactHistory.NONE);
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
        Map<Entry, Read> read = decode(feeds.inEffect(author), decoded.getOrDefault(author, Map.of()));
        decoded.put(author, read);
        Rights rights = trust.rights();
        return statements(read).stream()
                .filter(statement -> !statement.stated().byOwners() || rights.isByOwner(statement.entry()))
                .toList();
    }

    private static Map<Entry, Read> decode(List<Entry> entries, Map<Entry, Read> known) {
        Map<Entry, Read> read = new LinkedHashMap<>();
        for (Entry entry : entries) {
            if (entry.kind() == EventCodec.STATED || entry.kind() == EventCodec.SUPERSEDING) {
                read.put(entry, Objects.requireNonNullElseGet(known.get(entry), () -> Read.of(entry)));
            }
        }
        return read;
    }

    private static List<Statement> statements(Map<Entry, Read> entries) {
        Map<Long, Map<Entry, Superseding>> namings = new HashMap<>();
        entries.forEach((entry, read) -> {
            if (read.event() instanceof Superseding naming) {
                namings.computeIfAbsent(naming.statement(), same -> new HashMap<>())
                        .put(entry, naming);
            }
        });
        List<Statement> statements = new ArrayList<>();
        entries.forEach((entry, read) -> {
            if (read.event() instanceof Stated stated) {
                statements.add(new Statement(entry, stated, namings.getOrDefault(read.digest(), Map.of())));
            }
        });
        return statements;
    }

    /** Among one author's entries, whatever its right, the statements of the owners' facts that it has not replaced. */
    public static List<Statement> headsIn(List<Entry> entries) {
        Stream<Statement> ofOwners = statements(decode(entries, Map.of())).stream()
                .filter(each -> each.stated().byOwners());
        Function<Statement, Slot> slot =
                each -> new Slot(each.stated().topic(), each.stated().key(), null);
        return historiesOf(ofOwners, slot)
                .flatMap(history -> history.heads().stream())
                .toList();
    }

    /** Rule 18. The facts in force. */
    public Facts all() {
        Map<Slot, FactHistory> all = bySlot();
        if (facts == null) {
            List<FactHistory> stated = all.values().stream()
                    .filter(history -> !history.fields().isEmpty())
                    .toList();
            Set<Entry> excess = excess(stated);
            Map<Facts.Shelf, List<Fact<Map<String, String>>>> shelves = new HashMap<>();
            for (FactHistory history : stated) {
                Entry newest = history.newest().entry();
                boolean byOwners = history.slot().member() == null;
                if (byOwners || (trust.isMember(newest.author()) && !excess.contains(newest))) {
                    shelves.computeIfAbsent(new Facts.Shelf(history.slot().topic(), byOwners), _ -> new ArrayList<>())
                            .add(new Fact<>(history.key(), history.fields(), newest.ref()));
                }
            }
            shelves.replaceAll((shelf, list) -> List.copyOf(list));
            facts = new Facts(shelves);
        }
        return facts;
    }

    /** Rule 18. Beyond a member's limit, its older facts stand. */
    private Set<Entry> excess(List<FactHistory> stated) {
        return stated.stream()
                .filter(history -> history.slot().member() != null)
                .map(history -> history.newest().entry())
                .collect(Collectors.groupingBy(Entry::author))
                .values()
                .stream()
                .flatMap(own -> own.stream()
                        .sorted(Comparator.comparingLong(Entry::sequence).thenComparingLong(Entry::shortHash))
                        .skip(trust.limits().ownFacts()))
                .collect(Collectors.toSet());
    }

    /** The statements that the author's demotion must uphold. */
    public Set<Entry> restingOn(NodeId author) {
        return histories().flatMap(history -> history.restingOn(author)).collect(Collectors.toSet());
    }

    /** The statements of passing facts that nothing replaces. */
    public Set<Entry> passing() {
        return histories()
                .filter(history -> history.slot().isPassing())
                .flatMap(history -> history.heads().stream())
                .map(Statement::entry)
                .collect(Collectors.toSet());
    }

    /** The author's removals that stand. They still prevail over an edit that has not arrived yet. */
    public Set<Entry> removalsBy(NodeId author) {
        return !authors.contains(author)
                ? Set.of()
                : histories()
                        .flatMap(history -> history.heads().stream())
                        .filter(head ->
                                head.author().equals(author) && head.stated().isRemoval())
                        .map(Statement::entry)
                        .collect(Collectors.toSet());
    }
}
