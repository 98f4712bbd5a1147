package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.Phrases;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.GuestState;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.routing.StrandedGuests;
import dev.weft.controlplane.rules.MemberFinder;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.ReservedNames;
import dev.weft.controlplane.rules.RulesInForce;
import dev.weft.controlplane.rules.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Works out what an owner signs to add, renew, change or remove a guest. Invalid input is an
 * {@link IllegalArgumentException}.
 */
public record GuestPlan(View view, NodeId self, long epochSeconds) {
    private static final long MAX_EXPIRES_SECONDS = Duration.ofDays(3_650).toSeconds();

    private static final String EXPIRY = "a guest expires after 1 s to 10 years, or never";

    /** What a user asks for a guest that is added or renewed. What is null stays as it is; only the key is required. */
    public record Request(
            @Nullable String publicKey,
            @Nullable String gateway,
            @Nullable Long expiresSeconds,
            @Nullable List<String> tags,
            @Nullable Boolean exit) {}

    /** A new guest, whose gateway is this machine unless the request names another. */
    public Guest added(@Nullable String typed, Request request) {
        String name = NodeName.check(RequestException.required("name", typed).toLowerCase(Locale.ROOT));
        if (ReservedNames.in(view).hosts().contains(name)) {
            throw new ControlPlaneException("an owner has given the name '" + name
                    + "' to a host or as an alias: choose another, or first run: weft name remove " + name);
        } else if (Guest.withMembers(view).stream()
                .anyMatch(other -> MemberNames.isCurrent(other) && other.name().equals(name))) {
            throw new ControlPlaneException("a member or a guest is called '" + name
                    + "' already: choose another name, or give that guest a new configuration with: weft guest renew "
                    + name);
        }
        PublicKey32 key = freeKey(request, name);
        Guest blank = new Guest(name, key, freeNumber(key), self, null, List.of(), false);
        return changed(blank, key, request);
    }

    /** The guest with a new key, and perhaps another gateway. Its name, addresses and place in the rules stay. */
    public Guest renewed(Guest before, Request request) {
        Guest guest = changed(before, freeKey(request, before.name()), request);
        if (guest.hasShares() && guest.hasExpired(epochSeconds)) {
            throw new ControlPlaneException("all shares with " + guest.name() + " have ended: see 'weft share --help'");
        } else if (guest.hasExpired(epochSeconds)) {
            throw ControlPlaneException.lacking(
                    "expiresSeconds", guest.name() + " has expired: say for how long it is to be valid");
        } else if (guest.gateway().equals(before.gateway()) && StrandedGuests.includes(guest, view)) {
            throw new ControlPlaneException(
                    guest.name() + " needs a new key, since its gateway has lost the one that goes with the old");
        }
        return guest;
    }

    /**
     * Changes a guest's tags or its expiry, which leaves its configuration valid.
     *
     * @param expiresSeconds from now; 0 for never, null to leave it as it is
     * @param tags null to leave them as they are
     */
    public List<TrustChange> set(String name, @Nullable Long expiresSeconds, @Nullable List<String> tags) {
        Guest before = find(name).value();
        Instant expires = expiry(before, expiresSeconds);
        List<String> checked = tags(before, tags);
        Guest after = before.expiring(expires).tagged(checked);
        return changes(before, after, tags != null);
    }

    /** Removes a guest. */
    public List<TrustChange> remove(String name) {
        return removals(List.of(find(name).value()), self, view);
    }

    /** Warns if the guest's tags have no effect. */
    public static Optional<String> idleTags(Guest guest, View view) {
        return guest.tags().isEmpty() || !Tags.inRules(view).isEmpty()
                ? Optional.empty()
                : Optional.of("no rule uses a tag yet, so its tags restrict nothing");
    }

    /** Names the guests whose configurations lack a route that a decision opens. The device itself cannot be asked. */
    public static List<String> lackingRoutes(View before, View after) {
        List<Guest> guests = Guest.all(after)
                .filter(guest -> !guest.exit() && !guest.hasShares())
                .toList();
        List<String> notes = new ArrayList<>();
        OfferedRoute.approvedRoutes(after)
                .map(route -> route.offer().range())
                .filter(range -> OfferedRoute.in(before).stream()
                        .noneMatch(
                                old -> old.isApproved() && old.offer().range().equals(range)))
                .distinct()
                .forEach(range -> {
                    String text = Ranges.text(range);
                    String remedy = "add it to Allowed IPs in the app, or run: weft guest renew NAME";
                    listed(
                                    guests,
                                    guest -> guest.routes() != null
                                            && guest.routes().stream().noneMatch(named -> named.contains(range)))
                            .ifPresent(names -> notes.add(
                                    "as configured by Weft, " + names + " cannot reach " + text + "; " + remedy));
                    listed(guests, guest -> guest.routes() == null)
                            .ifPresent(names -> notes.add("the ranges of " + names
                                    + " are not recorded; if none of them holds " + text + ", " + remedy));
                });
        return notes;
    }

    private static Optional<String> listed(List<Guest> guests, Predicate<Guest> matches) {
        return Optional.of(guests.stream().filter(matches).map(Guest::name).toList())
                .filter(names -> !names.isEmpty())
                .map(Phrases::list);
    }

    /** The guest that a user names. */
    public Fact<Guest> find(String typed) {
        String name = MemberFinder.withoutDomain(typed.toLowerCase(Locale.ROOT));
        return view.facts().of(Guest.TOPIC).stream()
                .filter(fact -> fact.key().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new ControlPlaneException("no guest is called '" + typed + "'; 'weft guest' lists them"));
    }

    /**
     * What to sign so that one guest becomes the other.
     *
     * @param setsTags whether the user has given its tags, so that it is to have no others
     */
    public List<TrustChange> changes(Guest before, Guest after, boolean setsTags) {
        return setsTags && view.owners().contains(self)
                ? tagPlan().of(before, after)
                : List.of(new TrustChange.State<>(Guest.TOPIC, before.name(), after));
    }

    public TagPlan tagPlan() {
        return new TagPlan(view, new RulesInForce().at(view, epochSeconds * 1_000, 0));
    }

    /** One declaration serves all the guests, since each would replace the one before it. */
    static List<TrustChange> removals(List<Guest> guests, NodeId self, View view) {
        List<TrustChange> changes = new ArrayList<>();
        Tags.declaration(
                        guests.stream()
                                .flatMap(guest -> guest.tags().stream())
                                .distinct()
                                .toList(),
                        view)
                .filter(rules -> view.owners().contains(self))
                .ifPresent(rules -> changes.add(new TrustChange.SignRules(rules, 0, false)));
        guests.forEach(guest -> changes.add(new TrustChange.State<>(Guest.TOPIC, guest.name(), null)));
        return changes;
    }

    private PublicKey32 freeKey(Request request, String name) {
        PublicKey32 key = PublicKey32.parse(
                RequestException.required("publicKey", request.publicKey()).strip());
        Stream.concat(
                        view.members().stream()
                                .filter(member -> MemberNames.isCurrent(member)
                                        && member.wireguardKey().equals(key))
                                .map(Member::name),
                        Guest.all(view)
                                .filter(other -> !other.name().equals(name)
                                        && (other.key().equals(key)
                                                || other.firstKey().equals(key)))
                                .map(Guest::name))
                .findFirst()
                .ifPresent(holder -> {
                    throw new ControlPlaneException(holder + " has that key already");
                });
        return key;
    }

    /** The guest with what the request gives; the rest stays. */
    private Guest changed(Guest guest, PublicKey32 key, Request request) {
        Member gateway = request.gateway() != null
                ? RoutePlan.member(view, request.gateway())
                : view.member(view.inPlaceOf(guest.gateway()))
                        .filter(MemberNames::isCurrent)
                        .orElseThrow(() -> ControlPlaneException.lacking(
                                "gateway", GuestState.ORPHANED.cause(guest) + ": choose another"));
        if (gateway.terms().isEphemeral()) {
            throw ControlPlaneException.lacking(
                    "gateway",
                    gateway.name()
                            + " is ephemeral, and its guests would be cut off when it stops: choose another gateway");
        }
        if (guest.hasShares()) {
            SharePlan.requireRecent(gateway);
        }
        boolean exit = Objects.requireNonNullElse(request.exit(), guest.exit());
        if (exit && !OfferedRoute.isApprovedExit(gateway.id(), view)) {
            throw new ControlPlaneException("a guest's exit is its gateway, and " + gateway.name()
                    + " is no approved exit; there: weft exit offer");
        }
        Long seconds = request.expiresSeconds();
        if (seconds != null && seconds == 0) {
            throw new IllegalArgumentException(EXPIRY);
        }
        return new Guest(
                guest.name(),
                key,
                guest.number(),
                gateway.id(),
                expiry(guest, seconds),
                tags(guest, request.tags()),
                exit,
                guest.firstKey(),
                null,
                null,
                guest.options(),
                guest.shares());
    }

    /** @param seconds null to leave it as it is, 0 for never */
    private @Nullable Instant expiry(Guest guest, @Nullable Long seconds) {
        if (seconds == null) {
            return guest.expires();
        } else if (seconds < 0 || seconds > MAX_EXPIRES_SECONDS) {
            throw new IllegalArgumentException(EXPIRY);
        }
        return seconds == 0 ? null : Instant.ofEpochSecond(epochSeconds + seconds);
    }

    /**
     * The first guests may get their tags before any rule has one; a misspelling then shows when the rules are signed.
     */
    private List<String> tags(Guest guest, @Nullable List<String> typed) {
        if (typed == null) {
            return guest.tags();
        }
        return Tags.inRules(view).isEmpty() ? Tags.parse(typed) : Tags.parse(typed, view);
    }

    /** The search begins at a number that follows from the key, so that two owners rarely give out the same one. */
    private int freeNumber(PublicKey32 key) {
        Set<Integer> taken = view.facts().of(Guest.TOPIC).stream()
                .map(fact -> fact.value().number())
                .collect(Collectors.toSet());
        int first = Byte.toUnsignedInt(key.toBytes()[0]);
        return IntStream.range(0, Guest.MAX_GUESTS)
                .map(step -> 1 + (first + step) % Guest.MAX_GUESTS)
                .filter(number -> !taken.contains(number))
                .findFirst()
                .orElseThrow(() -> new ControlPlaneException(
                        "a network has at most " + Guest.MAX_GUESTS + " guests: remove one first"));
    }
}
