package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryText;
import dev.weft.controlplane.ledger.event.EntryTopic;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.ledger.event.Phrases;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Follows announcements in time order, to tell what is new in each. */
final class Announcements {
    private final Map<NodeId, Life> latest = new HashMap<>();

    /** By a notice or a verdict. */
    private final Set<Incarnation> ended = new HashSet<>();

    private record Life(Entry entry, Announced announced) {}

    static boolean isNotice(Event event) {
        return event instanceof Event.Stated fact && FactKind.of(fact) == FactKind.STOP && !fact.isRemoval();
    }

    /** Whether the second announcement changes more than routine does. */
    static boolean differ(Entry before, Entry now) {
        return !before.bodyView().equals(now.bodyView())
                && EventCodec.decode(before) instanceof Announced was
                && EventCodec.decode(now) instanceof Announced is
                && !changed(AnnouncedChange.between(was, is)).isRoutine();
    }

    /** Only the first word on the end of an incarnation is news. */
    Happening dead(Event.Dead verdict, boolean counts) {
        return new Happening(
                Set.of(EntryTopic.AVAILABILITY),
                counts && !ended.add(verdict.target()),
                names -> "marked " + names.apply(verdict.target().node()) + " as offline");
    }

    void stopped(Entry notice) {
        Life life = latest.get(notice.author());
        if (life != null) {
            ended.add(Incarnation.of(life.entry()));
        }
    }

    /** The author's last announcement, if the entry says the same again, as every refutation does. */
    Optional<Event> repeatedBy(Entry entry) {
        Life last = entry.kind() == EventCodec.ANNOUNCED ? latest.get(entry.author()) : null;
        return last != null && last.entry().bodyView().equals(entry.bodyView())
                ? Optional.of(last.announced())
                : Optional.empty();
    }

    Happening announced(Entry entry, Announced now) {
        Life before = latest.put(entry.author(), new Life(entry, now));
        if (before == null) {
            List<String> offered = AnnouncedChange.offered(now.services());
            Happening.Sentence first = names -> new EntryText(names).of(now);
            return offered.isEmpty()
                    ? Happening.routine(EntryTopic.MACHINES, first)
                    : Happening.notable(
                            EntryTopic.SERVICES, names -> first.with(names) + ", and offered " + Phrases.list(offered));
        }
        Happening change =
                changed(before.announced().equals(now) ? List.of() : AnnouncedChange.between(before.announced(), now));
        return change.isRoutine() && ended.contains(Incarnation.of(before.entry()))
                ? Happening.notable(EntryTopic.AVAILABILITY, names -> "announced itself again")
                : change;
    }

    private static Happening changed(List<AnnouncedChange> changes) {
        List<AnnouncedChange> notable =
                changes.stream().filter(change -> !topics(change).isEmpty()).toList();
        if (!notable.isEmpty()) {
            Set<EntryTopic> topics = EnumSet.noneOf(EntryTopic.class);
            notable.forEach(change -> topics.addAll(topics(change)));
            return new Happening(topics, false, names -> AnnouncedChange.sentence(notable));
        }
        boolean hasMoved = changes.stream().anyMatch(change -> change.kind() != AnnouncedChange.Kind.OFFER_DETAILS);
        return Happening.routine(
                hasMoved ? EntryTopic.AVAILABILITY : EntryTopic.BOOKKEEPING,
                names -> changes.isEmpty()
                        ? "reported its state to the other members"
                        : AnnouncedChange.sentence(changes));
    }

    /** None for what is routine. */
    private static List<EntryTopic> topics(AnnouncedChange change) {
        return switch (change.kind()) {
            case NAME -> List.of(EntryTopic.MACHINES, EntryTopic.NAMES);
            case KEY, VERSION -> List.of(EntryTopic.MACHINES);
            case OFFER -> List.of(EntryTopic.SERVICES);
            case OFFER_DETAILS, ADDRESSES, CONTROL_ADDRESSES -> List.of();
        };
    }
}
