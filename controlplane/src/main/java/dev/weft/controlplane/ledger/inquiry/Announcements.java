package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.Service;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryText;
import dev.weft.controlplane.ledger.event.EntryTopic;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Dead;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.Event.Suspected;
import dev.weft.controlplane.ledger.event.Phrases;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Follows announcements and accusations in time order, to tell what is new in each. */
final class Announcements {
    private static final Pattern VERSION = Pattern.compile("[0-9][0-9A-Za-z.+-]{0,31}");

    private final Map<NodeId, Life> latest = new HashMap<>();
    private final Set<Incarnation> suspected = new HashSet<>();
    private final Set<Incarnation> dead = new HashSet<>();

    private record Life(Incarnation incarnation, Announced announced) {}

    Happening suspected(Suspected suspicion, boolean counts) {
        if (counts) {
            suspected.add(suspicion.target());
        }
        return Happening.routine(EntryTopic.AVAILABILITY, names -> new EntryText(names).of(suspicion));
    }

    /** Several members may reach the same verdict; the first one is the news. */
    Happening dead(Dead verdict, boolean counts) {
        boolean isRepeated = counts ? !dead.add(verdict.target()) : dead.contains(verdict.target());
        return new Happening(
                Set.of(EntryTopic.AVAILABILITY),
                isRepeated,
                names -> "marked " + names.apply(verdict.target().node()) + " as offline" + (isRepeated ? " too" : ""));
    }

    Happening outage(OutageHistory.Change change) {
        dead.addAll(change.listed());
        change.reached().forEach(dead::remove);
        return Happening.notable(EntryTopic.AVAILABILITY, change::sentence);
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
        return changed(before, now);
    }

    private Happening changed(Life before, Announced now) {
        Announced old = before.announced();
        Set<EntryTopic> topics = EnumSet.noneOf(EntryTopic.class);
        List<String> news = new ArrayList<>();
        if (dead.contains(before.incarnation())) {
            topics.add(EntryTopic.AVAILABILITY);
            news.add("came back online");
        }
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
        if (suspected.contains(before.incarnation())) {
            return Happening.routine(EntryTopic.AVAILABILITY, names -> "answered, which cleared the suspicion");
        }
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

    /** The mesh service carries the agent's own state, which is nothing that the member offers. */
    private static List<String> offered(Announced announced) {
        return announced.services().stream()
                .filter(service -> !service.name().equals(Service.MESH))
                .map(service -> service.name() + " on port " + service.port())
                .sorted()
                .toList();
    }
}
