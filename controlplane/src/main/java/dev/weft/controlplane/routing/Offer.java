package dev.weft.controlplane.routing;

import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.AddressBytes;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a member offers to route: a network behind it, or everything, as an exit.
 *
 * @param range the addresses that the members use
 * @param lan the real addresses; a range of the same size
 * @param masquerade whether the router sends from its own address, so that the hosts there need no route back
 */
public record Offer(IpPrefix range, IpPrefix lan, boolean masquerade) {
    /** An exit carries IPv6 as well. */
    public static final Offer EXIT = new Offer(Ranges.EVERYTHING.get(0), Ranges.EVERYTHING.get(0), true);

    public static final String EXIT_KEY = "exit";

    /** The key is {@link #key}. */
    public static final Topic<Offer> OFFERED = new Topic<>("route", false, Offer::fields, Offer::read);

    /** The key is {@link #approvalKey}. An approval repeats the offer, so that a changed offer needs a new one. */
    public static final Topic<Offer> APPROVED = new Topic<>(
            "route-approval", true, Offer::fields, (key, fields) -> read(key.substring(key.indexOf(' ') + 1), fields));

    private static final int MIN_PREFIX_LENGTH = 8;

    public Offer {
        if (range.isIpv4() != lan.isIpv4() || range.prefixLength() != lan.prefixLength()) {
            throw new IllegalArgumentException(
                    Ranges.text(range) + " cannot stand for " + Ranges.text(lan) + ": both ranges need the same size");
        } else if (!masquerade && !range.equals(lan)) {
            throw new IllegalArgumentException("a network that is reached under other addresses needs masquerading");
        }
    }

    public boolean isExit() {
        return equals(EXIT);
    }

    /** Whether it carries any part of these addresses. An exit carries no private ones. */
    public boolean leadsInto(IpPrefix hosts) {
        return isExit() ? !Ranges.isPrivate(hosts) : range.overlaps(hosts);
    }

    /** The address under which the members reach a host of the network. */
    public IpPrefix addressFor(InetAddress host) {
        byte[] address = host.getAddress();
        byte[] real = lan.address().getAddress();
        byte[] shown = range.address().getAddress();
        for (int index = 0; index < address.length; index++) {
            address[index] ^= (byte) (real[index] ^ shown[index]);
        }
        return IpPrefix.host(AddressBytes.toAddress(address));
    }

    public String key() {
        return isExit() ? EXIT_KEY : Ranges.text(range);
    }

    public String approvalKey(NodeId router) {
        return router + " " + key();
    }

    /** Why this cannot be routed in that network; empty if it can. */
    public Optional<String> objection(View view) {
        if (isExit()) {
            return Optional.empty();
        }
        for (IpPrefix each : List.of(range, lan)) {
            if (each.prefixLength() < MIN_PREFIX_LENGTH) {
                return Optional.of(
                        Ranges.text(each) + " is too wide for a route; 'weft exit offer' offers the internet");
            }
            Optional<String> clash = clash(each, Ranges.mesh(view), "the members' range")
                    .or(() -> clash(each, Ranges.guests(view), "the guests' range"))
                    .or(() -> clash(each, Ranges.UNROUTABLE, "the unroutable range"));
            if (clash.isPresent()) {
                return clash;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> clash(IpPrefix range, List<IpPrefix> others, String what) {
        return others.stream()
                .filter(range::overlaps)
                .findFirst()
                .map(other -> Ranges.text(range) + " overlaps " + what + " " + Ranges.text(other));
    }

    private Map<String, String> fields() {
        return Map.of("lan", Ranges.text(lan), "masquerade", Boolean.toString(masquerade));
    }

    private static Offer read(String key, Map<String, String> fields) {
        Offer offer = new Offer(
                key.equals(EXIT_KEY) ? Ranges.EVERYTHING.get(0) : Ranges.parse(key),
                Ranges.parse(Topic.required(fields, "lan")),
                !Topic.required(fields, "masquerade").equals("false"));
        if (!offer.key().equals(key) || !offer.fields().equals(fields)) {
            throw new IllegalArgumentException("not in the one allowed form, or with terms that this version lacks");
        }
        return offer;
    }
}
