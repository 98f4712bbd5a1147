package dev.weft.agent.http.routing;

import dev.weft.agent.http.json.GuestJson;
import dev.weft.agent.http.json.GuestsJson;
import dev.weft.agent.routing.Flow;
import dev.weft.agent.routing.ForwardingFaults;
import dev.weft.agent.routing.GuestConfiguration;
import dev.weft.agent.routing.GuestEndpoint;
import dev.weft.agent.routing.GuestMapping;
import dev.weft.agent.routing.Statements;
import dev.weft.agent.routing.Topology;
import dev.weft.agent.rules.Disagreements;
import dev.weft.agent.rules.EnforcementJson;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.GuestState;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.routing.StrandedGuests;
import dev.weft.controlplane.rules.MemberFinder;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.ReservedNames;
import dev.weft.controlplane.rules.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists, adds, changes and removes guests. Invalid input is an {@link IllegalArgumentException}. */
public record GuestControl(ControlPlane controlPlane, RoutingMachine machine) {
    private static final long GATEWAY_WITHIN_SECONDS = 20;
    private static final long MAX_EXPIRES_SECONDS = Duration.ofDays(3_650).toSeconds();

    private static final String EXPIRY = "a guest expires after 1 s to 10 years, or never";

    public GuestsJson list() {
        List<GuestJson> guests = guests();
        View view = view();
        Stream<String> faults = Guest.in(view).stream()
                .map(guest -> guest.value().gateway())
                .distinct()
                .flatMap(gateway -> ForwardingFaults.statedBy(gateway, view)
                        .note(
                                Flow.Duty.GUESTS,
                                "the gateway " + Decisions.named(view, gateway).name())
                        .stream());
        Stream<String> remedies = Guest.in(view).stream().flatMap(fact -> {
            GuestState state = GuestState.of(fact, view, machine.epochSeconds());
            return state == GuestState.VALID || state == GuestState.EXPIRED
                    ? Stream.empty()
                    : Stream.of(state.cause(fact.value()) + "; on an owner: " + state.remedy(fact.value(), view));
        });
        return new GuestsJson(
                guests,
                Ranges.guests(view).stream().map(Ranges::text).toList(),
                guests.isEmpty()
                        ? List.of()
                        : Stream.of(remedies, faults, Decisions.tooOld(view).stream())
                                .flatMap(notes -> notes)
                                .toList());
    }

    public List<GuestJson> guests() {
        Snapshot snapshot = controlPlane.snapshot();
        List<Fact<Guest>> guests = Guest.in(snapshot.view());
        Map<PublicKey32, Long> handshakes = machine.guestHandshakes();
        return guests.stream()
                .map(guest -> json(
                        guest, snapshot.view(), handshakes.get(guest.value().key())))
                .toList();
    }

    private View view() {
        return controlPlane.snapshot().view();
    }

    private GuestJson json(Fact<Guest> fact, View view, @Nullable Long handshakeSeconds) {
        Guest guest = fact.value();
        Instant expires = guest.expires();
        return new GuestJson(
                guest.name(),
                guest.key().toString(),
                guest.addresses(view).stream().map(Ranges::text).toList(),
                Decisions.named(view, guest.gateway()),
                guest.tags(),
                guest.exit(),
                expires == null ? null : expires.toString(),
                GuestState.of(fact, view, machine.epochSeconds()).word(),
                handshakeSeconds == null
                        ? null
                        : handshakeSeconds > 0
                                ? Instant.ofEpochSecond(handshakeSeconds).toString()
                                : "never");
    }

    /** Signs the guest, and waits for the gateway to confirm where it receives it. */
    public GuestsJson.Added add(GuestsJson.Request request) {
        return configure(added(request), null, request);
    }

    /** What {@link #add} would sign. */
    public List<TrustChange> toAdd(GuestsJson.Request request) {
        return toConfigure(added(request), null, request);
    }

    private Guest added(GuestsJson.Request request) {
        View view = view();
        String name = NodeName.check(Decisions.required("name", request.name()).toLowerCase(Locale.ROOT));
        if (ReservedNames.in(view).hosts().contains(name)) {
            throw new ControlPlaneException("an owner has given the name '" + name
                    + "' to a host: choose another, or first run: weft name remove " + name);
        } else if (Guest.withMembers(view).stream()
                .anyMatch(other -> MemberNames.isCurrent(other) && other.name().equals(name))) {
            throw new ControlPlaneException("a member or a guest is called '" + name
                    + "' already: choose another name, or give that guest a new configuration with: weft guest renew "
                    + name);
        }
        PublicKey32 key = freeKey(request, name, view);
        Guest blank = new Guest(
                name, key, freeNumber(view, key), controlPlane.snapshot().self(), null, List.of(), false);
        return changed(blank, key, request);
    }

    /** Gives a guest a new key, and perhaps another gateway. Its name, addresses and place in the rules stay. */
    public GuestsJson.Added renew(String name, GuestsJson.Request request) {
        Guest before = find(name).value();
        return configure(renewed(before, request), before, request);
    }

    /** What {@link #renew} would sign. */
    public List<TrustChange> toRenew(String name, GuestsJson.Request request) {
        Guest before = find(name).value();
        return toConfigure(renewed(before, request), before, request);
    }

    private Guest renewed(Guest before, GuestsJson.Request request) {
        Guest guest = changed(before, freeKey(request, before.name(), view()), request);
        if (guest.hasExpired(machine.epochSeconds())) {
            throw new ControlPlaneException(
                    guest.name() + " has expired: say with --expires for how long it is to be valid");
        } else if (guest.gateway().equals(before.gateway()) && StrandedGuests.includes(guest, view())) {
            throw new ControlPlaneException(guest.name() + " needs a new key, since the old one is listed as stranded");
        }
        return guest;
    }

    /** What {@link #set} would sign. */
    public List<TrustChange> toSet(String name, GuestsJson.Change change) {
        Guest before = find(name).value();
        return changes(
                before,
                new Guest(
                        before.name(),
                        before.key(),
                        before.number(),
                        before.gateway(),
                        expiry(before, change.expiresSeconds()),
                        tags(before, change.tags()),
                        before.exit(),
                        before.firstKey()));
    }

    /** Changes a guest's tags or its expiry, which leaves its configuration valid. */
    public GuestsJson set(String name, GuestsJson.Change change) {
        Statements.sign(controlPlane, toSet(name, change));
        machine.catchUp();
        GuestsJson all = list();
        return new GuestsJson(
                all.guests(),
                all.ranges(),
                Stream.concat(idleTags(find(name).value()).stream(), all.notes().stream())
                        .toList());
    }

    private Optional<String> idleTags(Guest guest) {
        return guest.tags().isEmpty() || !Tags.inRules(view()).isEmpty()
                ? Optional.empty()
                : Optional.of("no rule uses a tag yet, so its tags restrict nothing");
    }

    private Fact<Guest> find(String typed) {
        String name = MemberFinder.withoutDomain(typed.toLowerCase(Locale.ROOT));
        return view().facts().of(Guest.TOPIC).stream()
                .filter(fact -> fact.key().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new ControlPlaneException("no guest is called '" + typed + "'; 'weft guest' lists them"));
    }

    /** @param after null to remove the guest */
    private List<TrustChange> changes(Guest before, @Nullable Guest after) {
        List<TrustChange> changes = new ArrayList<>();
        if (view().owners().contains(controlPlane.snapshot().self())) {
            List<String> lost = before.tags().stream()
                    .filter(tag -> after == null || !after.tags().contains(tag))
                    .toList();
            Tags.declaration(lost, view()).ifPresent(rules -> changes.add(new TrustChange.SignRules(rules, 0, false)));
        }
        changes.add(new TrustChange.State<>(Guest.TOPIC, before.name(), after));
        return changes;
    }

    private List<TrustChange> toConfigure(Guest guest, @Nullable Guest before, GuestsJson.Request request) {
        // A gateway that the guest could not find is refused before anything is signed.
        GuestEndpoint unused = GuestEndpoint.of(
                request.endpoint(), view().member(guest.gateway()).orElseThrow());
        return changes(Objects.requireNonNullElse(before, guest), guest);
    }

    /** @param before what to go back to if the gateway does not confirm; null for a new guest */
    private GuestsJson.Added configure(Guest guest, @Nullable Guest before, GuestsJson.Request request) {
        Member gateway = view().member(guest.gateway()).orElseThrow();
        GuestEndpoint endpoint = GuestEndpoint.of(request.endpoint(), gateway);
        Statements.sign(controlPlane, toConfigure(guest, before, request));
        Gateway receiving = awaitGateway(guest).orElse(null);
        if (receiving == null) {
            Statements.state(controlPlane, Guest.TOPIC, guest.name(), before);
            throw new ControlPlaneException(gateway.name() + " has not opened its port for guests within "
                    + GATEWAY_WITHIN_SECONDS + " s, so the guest "
                    + (before == null
                            ? "was not added"
                            : "keeps its former key (if the device is lost, remove the guest)")
                    + "; 'weft status' there says why");
        }
        View view = view();
        if (request.endpoint() == null) {
            endpoint = GuestMapping.of(gateway.id(), view).map(endpoint::behind).orElse(endpoint);
        }
        List<String> notes = new ArrayList<>(endpoint.notes(gateway.name(), receiving.port()));
        GuestConfiguration configuration =
                new GuestConfiguration(guest, gateway, endpoint.host(), !Boolean.FALSE.equals(request.dns()), view);
        notes.addAll(configuration.notes());
        if (!receiving.receives(guest)) {
            notes.add(gateway.name() + " runs a version that cannot confirm its port for guests, so " + receiving.port()
                    + " may be out of date: check 'weft status' there, and upgrade it");
        }
        idleTags(guest).ifPresent(notes::add);
        Decisions.tooOld(view).ifPresent(notes::add);
        Disagreements.note(view, member -> true).ifPresent(notes::add);
        return new GuestsJson.Added(
                json(find(guest.name()), view, null),
                configuration.text(receiving, endpoint.text(receiving.port())),
                notes);
    }

    private static PublicKey32 freeKey(GuestsJson.Request request, String name, View view) {
        PublicKey32 key = PublicKey32.parse(
                Decisions.required("publicKey", request.publicKey()).strip());
        Stream.concat(
                        view.members().stream()
                                .filter(member -> MemberNames.isCurrent(member)
                                        && member.wireguardKey().equals(key))
                                .map(Member::name),
                        Guest.in(view).stream()
                                .map(Fact::value)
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
    private Guest changed(Guest guest, PublicKey32 key, GuestsJson.Request request) {
        View view = view();
        Member gateway = request.gateway() != null
                ? Decisions.member(view, request.gateway())
                : view.member(view.inPlaceOf(guest.gateway()))
                        .filter(MemberNames::isCurrent)
                        .orElseThrow(() -> new ControlPlaneException(
                                GuestState.ORPHANED.cause(guest) + ": choose another with --via"));
        if (Decisions.isTooOld(gateway)
                && !gateway.id().equals(controlPlane.snapshot().self())) {
            throw new ControlPlaneException(gateway.name() + " is too old to receive guests: upgrade Weft there");
        } else if (gateway.terms().isEphemeral()) {
            throw new ControlPlaneException(
                    gateway.name()
                            + " is ephemeral, and its guests would be cut off when it stops: choose another gateway with --via");
        }
        boolean exit = Objects.requireNonNullElse(request.exit(), guest.exit());
        if (exit && !Topology.of(view, gateway.id(), 0).isExit()) {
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
                guest.firstKey());
    }

    /** @param seconds null to leave it as it is, 0 for never */
    private @Nullable Instant expiry(Guest guest, @Nullable Long seconds) {
        if (seconds == null) {
            return guest.expires();
        } else if (seconds < 0 || seconds > MAX_EXPIRES_SECONDS) {
            throw new IllegalArgumentException(EXPIRY);
        }
        return seconds == 0 ? null : Instant.ofEpochSecond(machine.epochSeconds() + seconds);
    }

    /**
     * The first guests may get their tags before any rule has one; a misspelling then shows when the rules are signed.
     */
    private List<String> tags(Guest guest, @Nullable List<String> typed) {
        if (typed == null) {
            return guest.tags();
        }
        return Tags.inRules(view()).isEmpty() ? Tags.parse(typed) : Tags.parse(typed, view());
    }

    /** The search begins at a number that follows from the key, so that two owners rarely give out the same one. */
    private static int freeNumber(View view, PublicKey32 key) {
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

    /** A renewed guest keeps its number, so the gateway must also have confirmed the decision itself. */
    private Optional<Gateway> awaitGateway(Guest guest) {
        CompletableFuture<Optional<Gateway>> found = new CompletableFuture<>();
        ControlPlane.Subscription subscription =
                controlPlane.subscribe((snapshot, events) -> Gateway.of(guest.gateway(), snapshot.view())
                        .filter(gateway -> gateway.received() == null || gateway.receives(guest))
                        .filter(gateway -> isUpToDate(guest, snapshot.view()))
                        .ifPresent(gateway -> found.complete(Optional.of(gateway))));
        try {
            return found.completeOnTimeout(Optional.empty(), GATEWAY_WITHIN_SECONDS, TimeUnit.SECONDS)
                    .join();
        } finally {
            subscription.close();
        }
    }

    private static boolean isUpToDate(Guest guest, View view) {
        return view.facts().of(Guest.TOPIC).stream()
                        .anyMatch(fact -> fact.value().equals(guest))
                && view.member(guest.gateway())
                        .flatMap(EnforcementJson.reasons(view))
                        .filter(reason ->
                                reason.equals(EnforcementJson.PENDING) || reason.equals(EnforcementJson.OFFLINE))
                        .isEmpty();
    }

    /** What {@link #remove} would sign. */
    public List<TrustChange> toRemove(String typed) {
        return changes(find(typed).value(), null);
    }

    public GuestsJson remove(String typed) {
        Statements.sign(controlPlane, toRemove(typed));
        machine.catchUp();
        return list();
    }
}
