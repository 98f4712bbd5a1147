package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.Service;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryText;
import dev.weft.controlplane.ledger.event.EntryTopic;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.Phrases;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Follows announcements in time order, to tell what is new in each. */
final class Announcements {
    private static final Pattern VERSION = Pattern.compile("[0-9][0-9A-Za-z.+-]{0,31}");

    private final Map<NodeId, Life> latest = new HashMap<>();
    private final Absences absences;

    private record Life(Incarnation incarnation, Announced announced) {}

    Announcements(Absences absences) {
        this.absences = absences;
    }

    void stopped(Entry notice) {
        Life life = latest.get(notice.author());
        if (life != null) {
            absences.stopped(notice, life.incarnation());
        }
    }

    Happening announced(Entry entry, Announced now) {
        Life before = latest.put(
                entry.author(), new Life(new Incarnation(entry.author(), entry.sequence(), entry.shortHash()), now));
        if (before == null) {
            List<String> offered = offered(now);
            Happening.Sentence first = names -> new EntryText(names).of(now);
            return offered.isEmpty()
                    ? Happening.routine(EntryTopic.MACHINES, first)
                    : Happening.notable(
                            EntryTopic.SERVICES, names -> first.with(names) + ", and offered " + Phrases.list(offered));
        }
        Happening change = changed(before, now);
        return absences.answered(entry, before.incarnation())
                .map(answer -> change.isRoutine() ? answer : both(answer, change))
                .orElse(change);
    }

    private static Happening both(Happening answer, Happening change) {
        Set<EntryTopic> topics = EnumSet.copyOf(change.topics());
        topics.addAll(answer.topics());
        return new Happening(
                topics,
                false,
                names -> answer.sentence().with(names) + ", and "
                        + change.sentence().with(names));
    }

    private Happening changed(Life before, Announced now) {
        Announced old = before.announced();
        Set<EntryTopic> topics = EnumSet.noneOf(EntryTopic.class);
        List<String> news = new ArrayList<>();

        if (!old.name().equals(now.name())) {
            topics.addAll(List.of(EntryTopic.MACHINES, EntryTopic.NAMES));
            news.add("changed its name from " + old.name() + " to " + now.name());
        }
        if (!old.wireguardKey().equals(now.wireguardKey())) {
            topics.add(EntryTopic.MACHINES);
            news.add("changed its WireGuard key");
        }
        if (version(now).isPresent() && !version(now).equals(version(old))) {
            topics.add(EntryTopic.MACHINES);
            news.add("began to run Weft " + version(now).get());
        }
        if (!offered(old).equals(offered(now))) {
            topics.add(EntryTopic.SERVICES);
            onlyIn(now, old).ifPresent(begun -> news.add("began to offer " + begun));
            onlyIn(old, now).ifPresent(ended -> news.add("stopped offering " + ended));
        }
        return news.isEmpty() ? routine(before, now) : new Happening(topics, false, names -> Phrases.list(news));
    }

    private Happening routine(Life before, Announced now) {
        Announced old = before.announced();

        if (!old.endpoints().equals(now.endpoints()) || !old.controlEndpoints().equals(now.controlEndpoints())) {
            return Happening.routine(
                    EntryTopic.AVAILABILITY,
                    names -> "changed its addresses"
                            + (now.endpoints().isEmpty()
                                    ? ""
                                    : "; the first is " + now.endpoints().get(0)));
        }
        return Happening.routine(EntryTopic.BOOKKEEPING, names -> "reported its state to the other members");
    }

    private static Optional<String> version(Announced announced) {
        return Service.meshAttribute(announced.services(), Service.MESH_VERSION).filter(VERSION.asMatchPredicate());
    }

    private static Optional<String> onlyIn(Announced one, Announced other) {
        List<String> services = new ArrayList<>(offered(one));
        services.removeAll(offered(other));
        return services.isEmpty() ? Optional.empty() : Optional.of(Phrases.list(services));
    }

    private static List<String> offered(Announced announced) {
        return Service.offered(announced.services()).stream()
                .map(service -> service.name() + " on port " + service.port())
                .sorted()
                .toList();
    }
}
