package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryText;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.EntryTopic;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.ledger.event.FactText;
import dev.weft.controlplane.ledger.trust.PublishedFacts.Slot;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.KnownNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ledger as the story of who did what. An entry holds a state and not a change, so one pass in time order compares
 * each with those before it.
 */
final class Activity {
    private static final String NO_OWNER = "only an owner may decide it";

    private final LedgerCopy ledger;
    private final EntryTimes times;
    private final Set<Entry> cutOff;
    private final List<Line> lines = new ArrayList<>();
    private final Announcements announcements = new Announcements();
    private final RulesHistory rules;
    private final OutageHistory outages;
    private final Map<Slot, Stated> facts = new HashMap<>();

    /** Also of void nodes and of removed guests, which the view lacks. */
    private final Map<NodeId, String> names = new HashMap<>();

    /** Every name that a member or a guest has had. */
    private final Map<String, Set<NodeId>> called = new HashMap<>();

    /**
     * One entry and its meaning.
     *
     * @param fact what it states, if it is a fact
     * @param objection why it does not count; null if it does
     */
    record Line(
            Entry entry,
            Happening happening,
            @Nullable Stated fact,
            @Nullable String objection) {
        /** The name of the guest or of the host that it is about. */
        @Nullable
        String givenName() {
            return fact != null && FactKind.of(fact).givesName() ? fact.key() : null;
        }
    }

    Activity(LedgerCopy ledger) {
        this.ledger = ledger;
        this.times = EntryTimes.of(ledger.entries());
        this.outages = new OutageHistory(ledger.entries(), times);
        this.cutOff = new HashSet<>(ledger.uncounted().cutOff());
        this.rules = new RulesHistory(ledger.view().owners().founder());
        Stream.concat(ledger.entries().stream(), ledger.uncounted().cutOff().stream())
                .sorted(times.order())
                .forEachOrdered(entry -> lines.add(
                        read(entry, announcements.repeatedBy(entry).orElseGet(() -> EventCodec.decode(entry)))));
        ledger.view().members().forEach(member -> name(member.id(), member.name()));
    }

    /** The oldest first. */
    List<Line> lines() {
        return lines;
    }

    EntryTimes times() {
        return times;
    }

    boolean isCutOff(Line line) {
        return cutOff.contains(line.entry());
    }

    String nameOf(NodeId node) {
        String name = names.get(node);
        return name == null ? ledger.nameOf(node) : name;
    }

    String text(Line line) {
        return line.happening().sentence().with(this::nameOf)
                + (line.objection() == null ? "" : "; this does not count, because " + line.objection());
    }

    /**
     * Selects what a member, a guest or a named host did, and what concerns it. Former names work too.
     *
     * @throws LedgerPage.NotHeldException if the ledger does not know the name
     */
    Predicate<Line> about(String typed) {
        String word = label(typed);
        Set<NodeId> nodes = nodesCalled(typed);
        if (nodes.isEmpty() && lines.stream().noneMatch(line -> word.equals(line.givenName()))) {
            throw new LedgerPage.NotHeldException(
                    "about", "the ledger knows no member, guest or host called '" + typed + "'");
        }
        return line -> nodes.contains(line.entry().author())
                || word.equals(line.givenName())
                || mentioned(line).stream().anyMatch(nodes::contains);
    }

    private String label(String typed) {
        return KnownNames.in(ledger.view()).label(typed).replaceFirst("\\..*", "");
    }

    Set<NodeId> nodesCalled(String typed) {
        String word = label(typed);
        Set<NodeId> nodes = new HashSet<>(called.getOrDefault(word, Set.of()));
        names.forEach((node, name) -> {
            if (List.of(node.toString(), node.shortText(), name + "-" + node.shortText())
                    .contains(word)) {
                nodes.add(node);
            }
        });
        return nodes;
    }

    static List<NodeId> mentioned(Line line) {
        List<NodeId> mentioned = new ArrayList<>();
        String _ = line.happening().sentence().with(node -> {
            mentioned.add(node);
            return "";
        });
        return mentioned;
    }

    private void name(NodeId node, String name) {
        names.put(node, name);
        called.computeIfAbsent(name, same -> new HashSet<>()).add(node);
    }

    private Line read(Entry entry, Event event) {
        String cut = cutOff.contains(entry) ? whyCutOff(entry) : null;
        boolean lacksRight = ledger.uncounted().withoutRight().contains(entry);
        if (event instanceof Stated fact) {
            String objection = cut == null && lacksRight && fact.byOwners() ? NO_OWNER : cut;
            return new Line(entry, stated(entry, fact, objection == null), fact, objection);
        }
        if (event instanceof Event.AccessRules part) {
            RulesHistory.Signed signed = rules.signed(entry, part, cut != null, !lacksRight);
            return new Line(entry, signed.happening(), null, signed.lacksOwner() ? NO_OWNER : cut);
        }
        String objection = cut == null ? objection(entry, event, lacksRight) : cut;
        return new Line(entry, happening(entry, event, objection == null), null, objection);
    }

    private @Nullable String objection(Entry entry, Event event, boolean lacksRight) {
        if (event instanceof Event.Dead dead
                && dead.suspicions().stream().noneMatch(ref -> ref.author().equals(entry.author()))) {
            return "its author had no suspicion of its own";
        }
        if (event instanceof Event.RecoveryKey
                && !entry.author().equals(ledger.view().owners().founder())) {
            return "only the founder may do it";
        }
        boolean isForAdmins = event instanceof Event.InviteIssued
                || event instanceof Event.Revoked
                || event instanceof Event.InviteWithdrawn;
        return !lacksRight ? null : isForAdmins ? "its author lacks the right" : NO_OWNER;
    }

    private String whyCutOff(Entry entry) {
        Entry cause = ledger.outcasts().get(entry.author());
        if (cause == null) {
            return "the revocation of its author leaves it out";
        }
        return cause.kind() == EventCodec.FORGOTTEN
                ? "its author was removed for good"
                : "its author joined with an invite that is cancelled or used up";
    }

    private Happening happening(Entry entry, Event event, boolean counts) {
        Happening.Sentence plain = lookup -> new EntryText(lookup).of(event);
        return switch (event) {
            case Event.Announced announced -> {
                name(entry.author(), announced.name());
                yield announcements.announced(entry, announced);
            }
            case Event.Suspected _ -> Happening.routine(EntryTopic.AVAILABILITY, plain);
            case Event.Dead dead -> announcements.dead(dead, counts);
            case Event.Outage _ ->
                Happening.notable(
                        EntryTopic.AVAILABILITY,
                        outages.of(entry)
                                .<Happening.Sentence>map(change -> change::sentence)
                                .orElse(plain));
            case Event.AboutSelf _, Event.InviteIssued _, Event.InviteTerms _, Event.TermsMet _, Event.Forgotten _ ->
                Happening.notable(EntryTopic.MACHINES, plain);
            // A long decision takes several entries, of which the first tells it all.
            case Event.Revoked revoked -> new Happening(Set.of(EntryTopic.MACHINES), revoked.part() > 1, plain);
            case Event.InviteWithdrawn withdrawn ->
                new Happening(Set.of(EntryTopic.MACHINES), withdrawn.part() > 1, plain);
            case Event.RoleSet _, Event.RecoveryKey _, Event.RecoveryBegun _ ->
                Happening.notable(EntryTopic.ROLES, plain);
            case Event.Checkpoint _, Event.OldCheckpoint _, Event.ClockWasAhead _, Event.AddressesKept _ ->
                Happening.routine(EntryTopic.BOOKKEEPING, plain);
            case Event.Superseding _, Event.Origin _, Event.RoleTaken _, Event.Review _, Event.Copy _, Event.Heard _ ->
                Happening.routine(EntryTopic.BOOKKEEPING, plain);
            case Event.AccessRules _, Stated _, Event.Unknown _ -> Happening.notable(EntryTopic.BOOKKEEPING, plain);
        };
    }

    private Happening stated(Entry entry, Stated fact, boolean counts) {
        Slot slot = new Slot(fact.topic(), fact.key(), fact.byOwners() ? null : entry.author());
        Stated last = counts ? facts.put(slot, fact) : facts.get(slot);
        // The statements in between may have been pruned, or were made without knowledge of each other.
        Stated before = last != null && fact.followsVersion(last.version()) ? last : null;
        if (counts && Announcements.isNotice(fact)) {
            announcements.stopped(entry);
        }
        FactKind kind = FactKind.of(fact);
        if (kind == FactKind.GUEST && counts && !fact.isRemoval()) {
            Guest.TOPIC.read(fact.key(), fact.fields()).ifPresent(guest -> name(guest.id(), guest.name()));
        }
        return new Happening(Set.of(kind.topic()), kind.isRoutine(), lookup -> new FactText(lookup).of(fact, before));
    }
}
