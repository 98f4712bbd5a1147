package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.EntryTopic;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactKind;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entries that are new to a reader. It is made on the ledger's thread, and worded on another. */
public final class Arrivals {
    private static final Set<Integer> ROUTINE_KINDS = Set.of(
            EventCodec.SUSPECTED, EventCodec.DEAD, EventCodec.OUTAGE, EventCodec.CHECKPOINT, EventCodec.OLD_CHECKPOINT);

    private static final Set<Integer> DECISION_KINDS = Set.of(
            EventCodec.ADMISSION,
            EventCodec.INVITE_ISSUED,
            EventCodec.INVITE_TERMS,
            EventCodec.INVITE_WITHDRAWN,
            EventCodec.REVOKED,
            EventCodec.ROLE_SET,
            EventCodec.RECOVERY_KEY,
            EventCodec.RECOVERY_BEGUN,
            EventCodec.ACCESS_RULES);

    private final Set<Entry> fresh = new HashSet<>();
    private final Map<NodeId, Long> heads = new HashMap<>();
    private final Map<Incarnation, Absence> absences = new LinkedHashMap<>();
    private boolean awaitsName;
    private boolean hasVerdict;

    /** Its cost grows with the ledger, so routine entries do without it. */
    private final @Nullable LedgerCopy copy;

    /** A verdict on an incarnation that has ended since. */
    public record Absence(EntryRef verdict, Instant signedAt, Incarnation life) {}

    /**
     * An entry that is more than routine, in words.
     *
     * @param text the item's, and from which device's console it came
     * @param hash tells the two sides of a fork apart
     * @param about the ids of the members and guests that it mentions, and the name that it gives
     * @param isDecision whether it can give somebody access, or take that away
     */
    public record Quote(LedgerPage.Item item, String text, long hash, List<String> about, boolean isDecision) {}

    /**
     * @param read for each author, the highest number that the reader has had
     * @param stored what has come lately, which in a fork or a gap may be below that number
     * @param mayWait whether to leave a newcomer unread until it has announced its name
     */
    public Arrivals(Ledger ledger, Map<NodeId, Long> read, Set<Entry> stored, boolean mayWait) {
        Set<NodeId> active = stored.stream().map(Entry::author).collect(Collectors.toSet());
        Set<NodeId> authors = new TreeSet<>(ledger.feeds().authors());
        authors.addAll(active);
        authors.addAll(read.keySet());
        boolean isNotable = false;
        for (NodeId author : authors) {
            long from = read.getOrDefault(author, 0L);
            long head = ledger.feeds().heldSequence(author);
            if (mayWait && head == 1 && from == 0) {
                awaitsName = true;
                continue;
            } else if (head > 0) {
                heads.put(author, head);
            }
            Entry announced = null;
            for (Entry entry :
                    head > from || active.contains(author) ? ledger.feeds().heldOf(author) : List.<Entry>of()) {
                if (entry.sequence() > from || stored.contains(entry)) {
                    fresh.add(entry);
                    isNotable = isNotable || mayBeNotable(entry, announced);
                    if (entry.kind() == EventCodec.DEAD && !read.isEmpty()) {
                        noteVerdict(entry, ledger);
                    }
                }
                announced = entry.kind() == EventCodec.ANNOUNCED ? entry : announced;
            }
        }
        copy = isNotable ? ledger.copy() : null;
    }

    private static boolean mayBeNotable(Entry entry, @Nullable Entry announced) {
        if (entry.kind() == EventCodec.ANNOUNCED) {
            return announced == null || Announcements.differ(announced, entry);
        }
        return !ROUTINE_KINDS.contains(entry.kind())
                && !(EventCodec.decode(entry) instanceof Event.Stated fact
                        && (FactKind.of(fact).isRoutine() || Announcements.isNotice(fact)));
    }

    private void noteVerdict(Entry entry, Ledger ledger) {
        hasVerdict = true;
        if (EventCodec.decode(entry) instanceof Event.Dead dead
                && ledger.view()
                        .member(dead.target().node())
                        .filter(member -> member.incarnation() > dead.target().sequence())
                        .isPresent()) {
            absences.putIfAbsent(
                    dead.target(), new Absence(entry.ref(), ledger.times().at(entry), dead.target()));
        }
    }

    /** What the reader has had after this. */
    public Map<NodeId, Long> heads() {
        return heads;
    }

    public boolean awaitsName() {
        return awaitsName;
    }

    public boolean hasVerdict() {
        return hasVerdict;
    }

    /** The oldest first. */
    public List<Absence> absences() {
        return absences.values().stream()
                .sorted(Comparator.comparing(Absence::signedAt))
                .toList();
    }

    /**
     * The new entries, and those that have begun or ceased to count, the oldest first. What members say of each other's
     * availability is left out.
     *
     * @param quoted supplies, by their hashes, whether the entries that were quoted before counted then
     * @param limit only so many of the latest are worded
     */
    public List<Quote> quotes(Supplier<Map<Long, Boolean>> quoted, int limit) {
        if (copy == null) {
            return List.of();
        }
        Map<Long, Boolean> counted = quoted.get();
        Set<Entry> wanted = new HashSet<>(fresh);
        Stream.concat(copy.uncounted().cutOff().stream(), copy.uncounted().withoutRight().stream())
                .filter(entry -> counted.getOrDefault(entry.shortHash(), false))
                .forEach(wanted::add);
        copy.entries().stream()
                .filter(entry -> !counted.getOrDefault(entry.shortHash(), true))
                .forEach(wanted::add);
        Activity activity = new Activity(excerpt(copy, wanted));
        List<Activity.Line> lines = activity.lines().stream()
                .filter(line -> wanted.contains(line.entry())
                        // An origin that comes after its decision was quoted needs a line of its own.
                        && (!line.happening().isRoutine()
                                || EventCodec.decode(line.entry(), Event.Origin.class).stream()
                                        .anyMatch(origin ->
                                                origin.entries().stream().anyMatch(counted::containsKey)))
                        && !line.happening().topics().contains(EntryTopic.AVAILABILITY)
                        && !Objects.equals(counted.get(line.entry().shortHash()), line.objection() == null))
                .toList();
        Map<List<Object>, String> devices = new HashMap<>();
        for (Activity.Line line : activity.lines()) {
            EventCodec.decode(line.entry(), Event.Origin.class)
                    .ifPresent(origin -> origin.entries()
                            .forEach(hash -> devices.putIfAbsent(
                                    List.of(line.entry().author(), hash), " (from " + origin.name() + ")")));
        }
        return lines.stream()
                .skip(Math.max(0, lines.size() - limit))
                .map(line -> quote(line, LedgerPage.item(line, activity), devices))
                .toList();
    }

    private static Quote quote(Activity.Line line, LedgerPage.Item item, Map<List<Object>, String> devices) {
        long hash = line.entry().shortHash();
        return new Quote(
                item,
                item.text() + devices.getOrDefault(List.of(line.entry().author(), hash), ""),
                hash,
                Stream.concat(
                                Activity.mentioned(line).stream().map(NodeId::toString),
                                Stream.ofNullable(line.givenName()))
                        .distinct()
                        .toList(),
                isDecision(line));
    }

    private static boolean isDecision(Activity.Line line) {
        Event.Stated fact = line.fact();
        return fact == null
                ? DECISION_KINDS.contains(line.entry().kind())
                : fact.byOwners() || FactKind.of(fact) == FactKind.OFFER;
    }

    /** Leaves out the bulk that the words for these entries do not depend on. */
    private static LedgerCopy excerpt(LedgerCopy all, Set<Entry> wanted) {
        Set<NodeId> authors = wanted.stream().map(Entry::author).collect(Collectors.toSet());
        boolean hasRules = wanted.stream().anyMatch(entry -> entry.kind() == EventCodec.ACCESS_RULES);
        List<Entry> entries = all.entries().stream()
                .filter(entry -> !ROUTINE_KINDS.contains(entry.kind())
                        && (entry.kind() != EventCodec.ACCESS_RULES || hasRules)
                        && (entry.kind() != EventCodec.ANNOUNCED || authors.contains(entry.author())))
                .toList();
        return new LedgerCopy(all.self(), all.view(), entries, all.outcasts(), all.uncounted(), all.invites());
    }
}
