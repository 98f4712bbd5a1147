package dev.weft.controlplane.routing;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.AddressBytes;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A device with the stock WireGuard app, which reaches the network through one member.
 *
 * @param number the last byte of its IPv4 address, from 1 to {@link #MAX_GUESTS}
 * @param expires null if it never does
 * @param exit whether it sends all its traffic through the gateway
 * @param firstKey the key with which it was added; rules go on meaning the guest when it is renewed
 * @param dialled null if unknown, because version 0.7 has recorded no DNS name, and earlier ones nothing
 * @param routes those that its configuration names; null if unknown, because they were too many to record, or because a
 *     version before 0.9 has signed this
 * @param shares if there are any, it reaches these and nothing else, and expires with the last
 */
public record Guest(
        String name,
        PublicKey32 key,
        int number,
        NodeId gateway,
        @Nullable Instant expires,
        List<String> tags,
        boolean exit,
        PublicKey32 firstKey,
        @Nullable DialledAddress dialled,
        @Nullable List<IpPrefix> routes,
        GuestOptions options,
        List<Share> shares) {
    public static final int MAX_GUESTS = 254;

    /** Fits into any path, also through a relay. */
    public static final int MTU = 1_280;

    /** The key is the guest's name. */
    public static final Topic<Guest> TOPIC = new Topic<>("guest", true, Guest::fields, Guest::read);

    private static final String FIRST_KEY = "first-key";
    private static final String DIALS = "dials";
    private static final String DIALS_NAME = "dials-name";
    private static final String ANNOUNCED = "announced";
    private static final String ROUTES = "routes";

    private static final String ENDPOINT = "endpoint";
    private static final String DNS = "dns";
    private static final String SHARES = "shares";

    /** The field with the tags. */
    public static final String TAGS = "tags";

    /** What a fact has left for the routes, the endpoint and the shares. */
    private static final int MAX_ROUTES_CHARACTERS = 300;

    private static final byte[] ID_DOMAIN = "weft-guest".getBytes(StandardCharsets.US_ASCII);

    public Guest {
        name = NodeName.check(name);
        tags = List.copyOf(tags);
        shares = List.copyOf(shares);
        if (shares.size() > Share.MAX_SHARES) {
            throw new IllegalArgumentException("a guest has at most " + Share.MAX_SHARES + " shares: end one first");
        } else if (!shares.isEmpty()
                && (!lastEnd(shares).equals(expires) || !tags.isEmpty() || exit || options.dns())) {
            throw new IllegalArgumentException(name + " reaches only what is shared, so it has no tags, exit, DNS or"
                    + " expiry of its own: change that with 'weft share'");
        } else if (number < 1 || number > MAX_GUESTS) {
            throw new IllegalArgumentException("a network has at most " + MAX_GUESTS + " guests");
        }
    }

    /** A guest whose configuration is not known. */
    public Guest(
            String name,
            PublicKey32 key,
            int number,
            NodeId gateway,
            @Nullable Instant expires,
            List<String> tags,
            boolean exit,
            PublicKey32 firstKey) {
        this(name, key, number, gateway, expires, tags, exit, firstKey, null, null, GuestOptions.DEFAULT, List.of());
    }

    /** A new guest. */
    public Guest(
            String name,
            PublicKey32 key,
            int number,
            NodeId gateway,
            @Nullable Instant expires,
            List<String> tags,
            boolean exit) {
        this(name, key, number, gateway, expires, tags, exit, key);
    }

    /** The same guest, with a configuration that has this address and these routes. */
    public Guest configured(@Nullable DialledAddress address, @Nullable List<IpPrefix> named) {
        return new Guest(name, key, number, gateway, expires, tags, exit, firstKey, address, named, options, shares);
    }

    /** The same guest with other options. */
    public Guest with(GuestOptions others) {
        return new Guest(name, key, number, gateway, expires, tags, exit, firstKey, dialled, routes, others, shares);
    }

    /** The same guest with other tags. */
    public Guest tagged(List<String> others) {
        return new Guest(name, key, number, gateway, expires, others, exit, firstKey, dialled, routes, options, shares);
    }

    public Guest expiring(@Nullable Instant end) {
        return new Guest(name, key, number, gateway, end, tags, exit, firstKey, dialled, routes, options, shares);
    }

    /** The same guest with these shares, of which there is at least one, and nothing else. */
    public Guest sharing(List<Share> only) {
        GuestOptions ownDns = new GuestOptions(options.endpoint(), false);
        return new Guest(
                name, key, number, gateway, lastEnd(only), List.of(), false, firstKey, dialled, routes, ownDns, only);
    }

    private static Instant lastEnd(List<Share> shares) {
        return shares.stream().map(Share::until).max(Comparator.naturalOrder()).orElseThrow();
    }

    public boolean hasShares() {
        return !shares.isEmpty();
    }

    /** What its configuration routes besides the ranges of members and guests, or with shares, in place of them. */
    public List<IpPrefix> routesIn(View view) {
        return hasShares() ? Share.addresses(shares, view) : Ranges.routed(view);
    }

    /** Where its gateway is now, if its configuration has, or seems to have, an address that the gateway has left. */
    public Optional<InetAddress> movedTo(View view) {
        return dialled == null
                ? GatewayPlace.of(gateway, view)
                        .filter(place -> place.misses(this))
                        .map(GatewayPlace::address)
                : view.member(gateway).flatMap(dialled::replacementAt);
    }

    /**
     * The guests by name, expired ones included. If two owners gave out the same address or key at the same time, the
     * first guest has it.
     */
    public static List<Fact<Guest>> in(View view) {
        Set<Integer> numbers = new HashSet<>();
        Set<PublicKey32> keys = new HashSet<>();
        Set<PublicKey32> firstKeys = new HashSet<>();
        List<Fact<Guest>> guests = new ArrayList<>();
        for (Fact<Guest> guest : view.facts().of(TOPIC)) {
            if (numbers.add(guest.value().number())
                    && keys.add(guest.value().key())
                    && firstKeys.add(guest.value().firstKey())) {
                guests.add(guest);
            }
        }
        return guests;
    }

    /** The same without the entries that state them. */
    public static Stream<Guest> all(View view) {
        return in(view).stream().map(Fact::value);
    }

    /** The members, and each guest as if the founder had invited it: that is how access rules see them. */
    public static List<Member> withMembers(View view) {
        List<Fact<Guest>> guests = in(view);
        if (guests.isEmpty()) {
            return view.members();
        }
        List<IpPrefix> ranges = Ranges.guests(view);
        return Stream.concat(view.members().stream(), guests.stream().map(guest -> asMember(guest, ranges, view)))
                .toList();
    }

    private static Member asMember(Fact<Guest> fact, List<IpPrefix> ranges, View view) {
        Guest guest = fact.value();
        List<IpPrefix> addresses = guest.addressesIn(ranges);
        return new Member(
                guest.id(),
                guest.name(),
                MemberStatus.ALIVE,
                1,
                Instant.EPOCH,
                fact.entry(),
                false,
                (Inet4Address) addresses.get(0).address(),
                (Inet6Address) addresses.get(1).address(),
                guest.key(),
                List.of(),
                List.of(),
                List.of(),
                false,
                view.owners().founder(),
                JoinTerms.NONE);
    }

    /** Stands for the guest in access rules. */
    public NodeId id() {
        return NodeId.fromBytes(Hashes.sha256(ID_DOMAIN, firstKey.toBytes()));
    }

    /** IPv4, then IPv6. */
    public List<IpPrefix> addresses(View view) {
        return addressesIn(Ranges.guests(view));
    }

    private List<IpPrefix> addressesIn(List<IpPrefix> ranges) {
        return ranges.stream()
                .map(range -> {
                    byte[] bytes = range.address().getAddress();
                    bytes[bytes.length - 1] = (byte) number;
                    return IpPrefix.host(AddressBytes.toAddress(bytes));
                })
                .toList();
    }

    public boolean hasExpired(long epochSeconds) {
        return expires != null && epochSeconds >= expires.getEpochSecond();
    }

    /**
     * What remains of two versions of a guest that were signed without knowledge of each other. A renewal shuts out the
     * former key, so nothing remains of two different configurations. A tag can grant access or deny it, so neither of
     * two sets of tags is the stricter: the guest expires until an owner has chosen.
     */
    public Optional<Guest> stricter(Guest other) {
        if (!key.equals(other.key)
                || !firstKey.equals(other.firstKey)
                || number != other.number
                || !gateway.equals(other.gateway)) {
            return Optional.empty();
        }
        Instant earliest = Set.copyOf(tags).equals(Set.copyOf(other.tags))
                ? Stream.concat(Stream.ofNullable(expires), Stream.ofNullable(other.expires))
                        .min(Comparator.naturalOrder())
                        .orElse(null)
                : Instant.EPOCH;
        List<String> common =
                tags.stream().filter(other.tags::contains).sorted().toList();
        Guest merged = new Guest(
                name,
                key,
                number,
                gateway,
                earliest,
                common,
                exit && other.exit,
                firstKey,
                Objects.equals(dialled, other.dialled) ? dialled : null,
                Objects.equals(routes, other.routes) ? routes : null,
                options.equals(other.options) ? options : GuestOptions.DEFAULT,
                List.of());
        return hasShares() || other.hasShares()
                ? Optional.of(Share.common(shares, other.shares))
                        .filter(both -> !both.isEmpty())
                        .map(merged::sharing)
                : Optional.of(merged);
    }

    private Map<String, String> fields() {
        Map<String, String> fields = new HashMap<>(Map.of(
                "key",
                key.toString(),
                "number",
                Integer.toString(number),
                "gateway",
                gateway.toString(),
                "expires",
                expires == null ? "never" : Long.toString(expires.getEpochSecond()),
                TAGS,
                String.join(",", tags),
                "exit",
                Boolean.toString(exit)));
        if (!firstKey.equals(key)) {
            fields.put(FIRST_KEY, firstKey.toString());
        }
        if (DialledAddress.NAME.equals(dialled)) {
            fields.put(DIALS_NAME, "true");
        } else if (dialled != null) {
            fields.put(DIALS, dialled.address().getHostAddress());
            fields.put(ANNOUNCED, Boolean.toString(dialled.wasAnnounced()));
        }
        Optional.ofNullable(options.endpoint()).ifPresent(endpoint -> fields.put(ENDPOINT, endpoint));
        if (!options.dns()) {
            fields.put(DNS, "false");
        }
        if (hasShares()) {
            // Version 0.8 would let it reach everything. To that, it has expired.
            fields.put("expires", "0");
            fields.put(SHARES, shares.stream().map(Share::stored).collect(Collectors.joining(",")));
        }
        Optional.ofNullable(routes)
                .map(named -> named.stream().map(Ranges::text).collect(Collectors.joining(",")))
                .filter(text -> text.length()
                                + fields.getOrDefault(ENDPOINT, "").length()
                                + fields.getOrDefault(SHARES, "").length()
                        <= MAX_ROUTES_CHARACTERS)
                .ifPresent(text -> fields.put(ROUTES, text));
        return fields;
    }

    /** The tags that a value of the field {@link #TAGS} names. */
    public static List<String> tagsIn(String field) {
        return Stream.of(field.split(",")).filter(tag -> !tag.isEmpty()).toList();
    }

    private static Guest read(String name, Map<String, String> fields) {
        String expires = Topic.required(fields, "expires");
        Guest guest = new Guest(
                name,
                PublicKey32.parse(Topic.required(fields, "key")),
                Integer.parseInt(Topic.required(fields, "number")),
                NodeId.parse(Topic.required(fields, "gateway")),
                expires.equals("never")
                        ? null
                        : Instant.ofEpochSecond(Integer.toUnsignedLong(Integer.parseUnsignedInt(expires))),
                tagsIn(Topic.required(fields, TAGS)),
                Topic.required(fields, "exit").equals("true"),
                PublicKey32.parse(fields.getOrDefault(FIRST_KEY, Topic.required(fields, "key"))),
                readDialled(fields),
                readRoutes(fields.get(ROUTES)),
                new GuestOptions(fields.get(ENDPOINT), !"false".equals(fields.get(DNS))),
                List.of());
        String shares = fields.get(SHARES);
        return shares == null
                ? guest
                : guest.sharing(
                        Stream.of(shares.split(",", -1)).map(Share::read).toList());
    }

    /** Earlier versions ignore the field, so nonsense in it must not make the guest unreadable. */
    private static @Nullable List<IpPrefix> readRoutes(@Nullable String text) {
        try {
            return text == null
                    ? null
                    : Stream.of(text.split(","))
                            .filter(range -> !range.isEmpty())
                            .map(Ranges::parse)
                            .toList();
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** As for the routes. */
    private static @Nullable DialledAddress readDialled(Map<String, String> fields) {
        if (fields.containsKey(DIALS_NAME)) {
            return DialledAddress.NAME;
        }
        String text = fields.get(DIALS);
        try {
            return text == null
                    ? null
                    : new DialledAddress(Endpoint.parseAddress(text), Boolean.parseBoolean(fields.get(ANNOUNCED)));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
