package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.StopNotice;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.invite.Rendezvous;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.naming.OwnDomain;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.GatewayPlace;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.routing.Resident;
import dev.weft.controlplane.routing.Share;
import dev.weft.controlplane.routing.StrandedGuests;
import dev.weft.controlplane.rules.VacatedNames;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a fact in a sentence whose subject, the author, is omitted. Any member can sign any text, so a value is
 * shown only after it has been parsed, and keys are never shown.
 */
public record FactText(Function<NodeId, String> names) {

    /** @param before the statement that this one replaces, if it is known */
    public String of(Stated fact, @Nullable Stated before) {
        try {
            return fact.isRemoval() ? removal(fact) : statement(fact, before);
        } catch (IllegalArgumentException e) {
            return unreadable(fact);
        }
    }

    private String statement(Stated fact, @Nullable Stated before) {
        return switch (FactKind.of(fact)) {
            case GUEST -> guest(fact, before);
            case OFFER -> "offered " + offer(fact.key()) + terms(read(Offer.OFFERED, fact));
            case APPROVAL -> "approved " + approval(fact.key()) + terms(read(Offer.APPROVED, fact));
            case NAME ->
                before == null || before.isRemoval() || before.fields().equals(fact.fields())
                        ? "gave the name " + NodeName.check(fact.key()) + " to " + addresses(fact)
                        : "moved the name " + NodeName.check(fact.key()) + " to " + addresses(fact);
            case VACATED_NAME ->
                fact.key().equals(VacatedNames.ALL)
                        ? "reserved the names of former members"
                        : "released the name " + NodeName.check(fact.key()) + ", which a former member had";
            case DOMAIN -> {
                List<String> withheld = OwnDomain.withheldBy(fact.fields()).stream()
                        .map(DomainName::text)
                        .toList();
                yield withheld.isEmpty() ? described(fact) : "let nobody answer for " + Phrases.list(withheld);
            }
            case RENDEZVOUS ->
                "switched on the rendezvous " + read(Rendezvous.TOPIC, fact).text(names);
            case BAN -> "allowed new machines " + banned(fact.key()) + " again";
            case ACCEPTED_FORKS ->
                "confirmed that " + names.apply(NodeId.parse(fact.key())) + " was restored from a backup";
            case HOST_KEY -> "published " + (fact.followsVersion(0) ? "its" : "a new") + " SSH host key";
            case FORWARDING ->
                "reported that it cannot carry "
                        + Phrases.list(fact.fields().entrySet().stream()
                                .map(FactText::fault)
                                .toList());
            case STRANDED_GUESTS ->
                "reported that it has lost the key in the configuration of "
                        + Phrases.count(read(StrandedGuests.TOPIC, fact).marks().size(), "guest");
            case GATEWAY -> gateway(read(Gateway.TOPIC, fact));
            case GATEWAY_PLACE ->
                "reported that guests find it at "
                        + Ranges.text(
                                IpPrefix.host(read(GatewayPlace.TOPIC, fact).address()));
            case PORT_MAPPING -> {
                String outer = Topic.required(fact.fields(), "outer");
                yield outer.equals("none")
                        ? "reported that its router does not forward the port for guests"
                        : "reported that its router forwards " + Endpoint.parse(outer) + " for guests";
            }
            case STOP ->
                switch (read(StopNotice.TOPIC, fact).purpose()) {
                    case SHUTDOWN -> "shut its agent down";
                    case RESTART -> "stopped its agent in order to restart";
                    case SETTINGS -> "stopped its agent in order to restart with changed settings";
                };
            case ACCEPTED -> "reported which of the network's domains it has accepted";
            case ALERTING -> "reported that it sends alerts";
            case SEALED_KEY -> "stored an encrypted copy of its key for guests";
            case TUNNELS -> {
                String with = Topic.required(fact.fields(), "with");
                yield "asked for standing tunnels with "
                        + (with.equals("all") ? "all members" : each(with, id -> names.apply(NodeId.parse(id))));
            }
            case INVITEES ->
                "confirmed that it has let in "
                        + Phrases.list(
                                read(Invitees.TOPIC, fact).stream().map(names).toList());
            case RESIDENTS ->
                "reported that its routes lead to "
                        + Phrases.list(read(Resident.TOPIC, fact).stream()
                                .map(found -> names.apply(found.member()) + " at " + Ranges.text(found.address()))
                                .toList());
            default -> described(fact);
        };
    }

    private String removal(Stated fact) {
        return switch (FactKind.of(fact)) {
            case GUEST -> "removed the guest " + NodeName.check(fact.key());
            case OFFER -> "stopped offering " + offer(fact.key());
            case APPROVAL -> "withdrew the approval of " + approval(fact.key());
            case NAME -> "removed the name " + NodeName.check(fact.key());
            case VACATED_NAME ->
                fact.key().equals(VacatedNames.ALL)
                        ? "stopped reserving the names of former members of earlier versions"
                        : "reserved the name " + NodeName.check(fact.key()) + " again";
            case RENDEZVOUS -> "switched off the rendezvous";
            case BAN -> "blocked new machines " + banned(fact.key());
            case ACCEPTED_FORKS ->
                "no longer confirmed that " + names.apply(NodeId.parse(fact.key())) + " was restored from a backup";
            case HOST_KEY -> "withdrew its SSH host key";
            case FORWARDING -> "reported that its trouble with carrying traffic is over";
            case STRANDED_GUESTS -> "withdrew its report of a lost key for guests";
            case GATEWAY -> "stopped receiving guests";
            case GATEWAY_PLACE -> "withdrew its report of where guests find it";
            case PORT_MAPPING -> "withdrew its report about the port for guests";
            case ACCEPTED -> "reported that it accepts none of the network's domains";
            case ALERTING -> "reported that it sends no alerts any more";
            case SEALED_KEY -> "removed the encrypted copy of its key for guests";
            case STOP -> "withdrew its notice of a stop";
            case TUNNELS -> "stopped asking for standing tunnels";
            case INVITEES -> "withdrew a list of the members that it has let in";
            case RESIDENTS -> "withdrew a report of members that its routes lead to";
            default -> described(fact);
        };
    }

    /** What the key of a ban stands for, such as "with tag:bob". */
    private static String banned(String key) {
        String word = key.substring(key.indexOf(':') + 1);
        return key.startsWith("tag:")
                ? "with tag:" + JoinTerms.checkTags(List.of(word)).get(0)
                : "that would replace the member with the id " + NodeName.check(word);
    }

    private String described(Stated fact) {
        return FactKind.of(fact)
                .description()
                .map(description -> description.statement(fact, names))
                .orElseGet(() -> unreadable(fact));
    }

    private static String unreadable(Stated fact) {
        return (fact.isRemoval() ? "withdrew" : "made") + " a statement that this version cannot read"
                + (NodeName.isValid(fact.topic()) ? " (" + fact.topic() + ")" : "");
    }

    private static <T> T read(Topic<T> topic, Stated fact) {
        return topic.reader().apply(fact.key(), fact.fields());
    }

    private String guest(Stated fact, @Nullable Stated before) {
        Guest guest = read(Guest.TOPIC, fact);
        String called = "the guest " + guest.name();
        // Also for a change that leaves the gateway alone, since it concerns that member.
        String gateway = names.apply(guest.gateway());
        if (before != null && !before.isRemoval()) {
            try {
                return changes(read(Guest.TOPIC, before), guest, called);
            } catch (IllegalArgumentException e) {
                // The earlier statement had no effect, so this one is told in full.
            }
        }
        if (guest.hasShares()) {
            return "shared " + shares(guest.shares(), true) + " with " + called + ", which connects through " + gateway;
        }
        boolean isNew = fact.followsVersion(0) || before != null;
        return (isNew ? "added " : "updated ") + called + ", which connects through " + gateway
                + (guest.expires() == null ? "" : " until " + guest.expires())
                + (guest.exit() ? ", also for the internet" : "")
                + (guest.tags().isEmpty() ? "" : ", tagged " + tags(guest));
    }

    private String changes(Guest old, Guest guest, String called) {
        List<String> changes = new ArrayList<>();
        if (!old.key().equals(guest.key())) {
            changes.add("gave %s a new key");
        }
        if (!old.gateway().equals(guest.gateway())) {
            changes.add("moved %s from " + names.apply(old.gateway()) + " to " + names.apply(guest.gateway()));
        }
        List<Share> begun = guest.shares().stream()
                .filter(share -> !old.shares().contains(share))
                .toList();
        List<Share> ended = old.shares().stream()
                .filter(share -> guest.shares().stream().noneMatch(share::isAt))
                .toList();
        if (!begun.isEmpty()) {
            changes.add("shared " + shares(begun, true) + " with %s");
        }
        if (old.hasShares() && !guest.hasShares()) {
            changes.add("let %s reach all that the rules allow");
        } else if (!ended.isEmpty()) {
            changes.add("stopped sharing " + shares(ended, false) + " with %s");
        }
        if (!guest.hasShares() && !Objects.equals(old.expires(), guest.expires())) {
            changes.add("let %s connect " + (guest.expires() == null ? "indefinitely" : "until " + guest.expires()));
        }
        if (old.exit() != guest.exit()) {
            changes.add(guest.exit() ? "let %s reach the internet through its gateway" : "limited %s to this network");
        }
        if (!old.tags().equals(guest.tags())) {
            changes.add(guest.tags().isEmpty() ? "took all tags from %s" : "tagged %s as " + tags(guest));
        }
        return changes.isEmpty()
                ? "confirmed " + called
                : Phrases.list(changes).replaceFirst("%s", called).replace("%s", "it");
    }

    private String shares(List<Share> shares, boolean withEnds) {
        return Phrases.list(shares.stream()
                .map(share -> withEnds ? share.text(names) : share.target(names))
                .toList());
    }

    private static String tags(Guest guest) {
        return Phrases.list(JoinTerms.checkTags(guest.tags()));
    }

    private static String offer(String key) {
        return key.equals(Offer.EXIT_KEY) ? "an exit to the internet" : "a route to " + range(key);
    }

    private String approval(String key) {
        int blank = key.indexOf(' ');
        String router = names.apply(NodeId.parse(key.substring(0, Math.max(0, blank))));
        String offer = key.substring(blank + 1);
        return offer.equals(Offer.EXIT_KEY)
                ? router + " as an exit to the internet"
                : "the route to " + range(offer) + " through " + router;
    }

    private static String terms(Offer offer) {
        return (offer.lan().equals(offer.range()) ? "" : " (where the hosts are in " + Ranges.text(offer.lan()) + ")")
                + (offer.masquerade() ? "" : ", without masquerading");
    }

    private static String range(String text) {
        return Ranges.text(Ranges.parse(text));
    }

    private static String addresses(Stated fact) {
        return each(
                Topic.required(fact.fields(), "addresses"),
                text -> Endpoint.parseAddress(text).getHostAddress());
    }

    private static String each(String commaSeparated, Function<String, String> word) {
        return Phrases.list(Stream.of(commaSeparated.split(",", -1)).map(word).toList());
    }

    private static String gateway(Gateway gateway) {
        BigInteger received = gateway.received();
        return "reported that it receives "
                + (received == null ? "guests" : Phrases.count(received.bitCount(), "guest")) + " on port "
                + gateway.port();
    }

    private static String fault(Map.Entry<String, String> fault) {
        String duty = fault.getKey();
        String family = duty.endsWith("6") ? " over IPv6" : " over IPv4";
        String traffic = switch (duty) {
            case "route4", "route6" -> "its routes" + family;
            case "exit4", "exit6" -> "internet traffic" + family;
            case "guests4", "guests6" -> "its guests' traffic" + family;
            default -> "the route to " + range(duty);
        };
        return traffic
                + switch (fault.getValue()) {
                    case "disconnected" -> " (it is not connected to that network)";
                    case "filter" -> " (its firewall drops the packets)";
                    case "off" -> " (forwarding is off in its kernel)";
                    case "setup" -> " (its agent cannot set up the forwarding)";
                    default -> "";
                };
    }
}
