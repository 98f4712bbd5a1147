package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * One thing that is new in what a member says of itself, as events, the log, Activity and explanations all tell it.
 *
 * @param words they follow the member's name
 */
public record AnnouncedChange(Kind kind, String words) {
    /** Any member can sign any text. */
    private static final Pattern PLAIN_VERSION = Pattern.compile("[0-9][0-9A-Za-z.+~-]{0,63}");

    /** What has changed. */
    public enum Kind {
        NAME,
        KEY,
        VERSION,
        OFFER,
        OFFER_DETAILS,
        ADDRESSES,
        CONTROL_ADDRESSES
    }

    /** The changes from one view of a member to a later one. */
    public static List<AnnouncedChange> between(Member old, Member now) {
        return between(announced(old), announced(now));
    }

    private static Announced announced(Member it) {
        return new Announced(it.name(), it.wireguardKey(), it.endpoints(), it.controlEndpoints(), it.services());
    }

    static List<AnnouncedChange> between(Announced old, Announced now) {
        List<AnnouncedChange> changes = new ArrayList<>();
        BiConsumer<Kind, String> add = (kind, words) -> changes.add(new AnnouncedChange(kind, words));
        if (!old.name().equals(now.name())) {
            add.accept(Kind.NAME, "changed its name from " + old.name() + " to " + now.name());
        }
        if (!old.wireguardKey().equals(now.wireguardKey())) {
            add.accept(Kind.KEY, "changed its WireGuard key");
        }
        if (!version(old).equals(version(now))) {
            version(now).ifPresent(version -> add.accept(Kind.VERSION, "began to run Weft " + version));
        }
        if (!offered(old.services()).equals(offered(now.services()))) {
            offeredBeyond(now, old).ifPresent(begun -> add.accept(Kind.OFFER, "began to offer " + begun));
            offeredBeyond(old, now).ifPresent(ended -> add.accept(Kind.OFFER, "stopped offering " + ended));
        } else if (!Service.offered(old.services()).equals(Service.offered(now.services()))) {
            add.accept(Kind.OFFER_DETAILS, "changed the details of a service");
        }
        if (!old.endpoints().equals(now.endpoints())) {
            add.accept(Kind.ADDRESSES, "changed its addresses to " + listed(now.endpoints()));
        } else if (!old.controlEndpoints().equals(now.controlEndpoints())) {
            add.accept(Kind.CONTROL_ADDRESSES, "changed its agent's addresses to " + listed(now.controlEndpoints()));
        }
        return changes;
    }

    private static Optional<String> version(Announced it) {
        return Service.meshAttribute(it.services(), Service.MESH_VERSION).filter(PLAIN_VERSION.asMatchPredicate());
    }

    private static Optional<String> offeredBeyond(Announced one, Announced other) {
        List<String> more = new ArrayList<>(offered(one.services()));
        more.removeAll(offered(other.services()));
        return more.isEmpty() ? Optional.empty() : Optional.of(Phrases.list(more));
    }

    static String sentence(List<AnnouncedChange> changes) {
        return Phrases.list(changes.stream().map(AnnouncedChange::words).toList());
    }

    static List<String> offered(List<Service> services) {
        return Service.offered(services).stream()
                .map(service -> service.name() + " on port " + service.port())
                .sorted()
                .toList();
    }

    private static String listed(List<Endpoint> endpoints) {
        return endpoints.isEmpty()
                ? "none"
                : Phrases.list(endpoints.stream().map(Endpoint::toString).toList());
    }
}
