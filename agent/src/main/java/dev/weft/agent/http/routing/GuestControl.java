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
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.MemberFinder;
import dev.weft.controlplane.rules.MemberNames;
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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists, adds and removes guests. Invalid input is an {@link IllegalArgumentException}. */
public record GuestControl(ControlPlane controlPlane, RoutingMachine machine) {
    private static final long GATEWAY_WITHIN_SECONDS = 20;
    private static final long MAX_EXPIRES_SECONDS = Duration.ofDays(3_650).toSeconds();
    private static final int MAX_TAGS = 8;
    private static final Pattern TAG = Pattern.compile("[a-z0-9]([a-z0-9-]{0,30}[a-z0-9])?");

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
        return new GuestsJson(
                guests,
                guests.isEmpty()
                        ? List.of()
                        : Stream.concat(faults, Decisions.tooOld(view).stream()).toList());
    }

    public List<GuestJson> guests() {
        Snapshot snapshot = controlPlane.snapshot();
        List<Fact<Guest>> guests = Guest.in(snapshot.view());
        Map<PublicKey32, Long> handshakes = machine.guestHandshakes();
        return guests.stream()
                .map(guest -> json(
                        guest.value(),
                        snapshot.view(),
                        handshakes.get(guest.value().key())))
                .toList();
    }

    private View view() {
        return controlPlane.snapshot().view();
    }

    private GuestJson json(Guest guest, View view, @Nullable Long handshakeSeconds) {
        Instant expires = guest.expires();
        boolean hasGateway =
                view.member(guest.gateway()).filter(MemberNames::isCurrent).isPresent();
        return new GuestJson(
                guest.name(),
                guest.key().toString(),
                guest.addresses(view).stream().map(Ranges::text).toList(),
                Decisions.named(view, guest.gateway()),
                guest.tags(),
                guest.exit(),
                expires == null ? null : expires.toString(),
                guest.hasExpired(machine.epochSeconds()) ? "expired" : hasGateway ? "valid" : "orphaned",
                handshakeSeconds == null
                        ? null
                        : handshakeSeconds > 0
                                ? Instant.ofEpochSecond(handshakeSeconds).toString()
                                : "never");
    }

    /** Signs the guest, and waits for the gateway to confirm where it receives it. */
    public GuestsJson.Added add(GuestsJson.Request request) {
        Snapshot snapshot = controlPlane.snapshot();
        Member gateway = Decisions.member(
                snapshot.view(),
                Objects.requireNonNullElse(request.gateway(), snapshot.self().toString()));
        Guest guest = guest(request, gateway, snapshot.view());
        GuestEndpoint endpoint = GuestEndpoint.of(request.endpoint(), gateway);
        Statements.state(controlPlane, Guest.TOPIC, guest.name(), guest);
        Gateway receiving = awaitGateway(guest).orElse(null);
        if (receiving == null) {
            Statements.state(controlPlane, Guest.TOPIC, guest.name(), null);
            throw new ControlPlaneException(gateway.name() + " has not opened its port for guests within "
                    + GATEWAY_WITHIN_SECONDS + " s, so the guest was not added; 'weft status' there says why");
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
        Decisions.tooOld(view).ifPresent(notes::add);
        return new GuestsJson.Added(
                json(guest, view, null), configuration.text(receiving, endpoint.text(receiving.port())), notes);
    }

    private Guest guest(GuestsJson.Request request, Member gateway, View view) {
        String name = NodeName.check(Decisions.required("name", request.name()).toLowerCase(Locale.ROOT));
        PublicKey32 key = PublicKey32.parse(
                Decisions.required("publicKey", request.publicKey()).strip());
        for (Member other : Guest.withMembers(view)) {
            if (MemberNames.isCurrent(other)
                    && (other.name().equals(name) || other.wireguardKey().equals(key))) {
                throw new ControlPlaneException(
                        other.name().equals(name)
                                ? "a member or a guest is called '" + name
                                        + "' already: choose another name, or remove that guest first"
                                : other.name() + " has that key already");
            }
        }
        if (Decisions.isTooOld(gateway)
                && !gateway.id().equals(controlPlane.snapshot().self())) {
            throw new ControlPlaneException(gateway.name() + " is too old to receive guests: upgrade Weft there");
        }
        boolean exit = Boolean.TRUE.equals(request.exit());
        if (exit && !Topology.of(view, gateway.id(), 0).isExit()) {
            throw new ControlPlaneException("a guest's exit is its gateway, and " + gateway.name()
                    + " is no approved exit; there: weft exit offer");
        }
        Long seconds = request.expiresSeconds();
        if (seconds != null && (seconds < 1 || seconds > MAX_EXPIRES_SECONDS)) {
            throw new IllegalArgumentException("a guest expires after 1 s to 10 years, or never");
        }
        return new Guest(
                name,
                key,
                freeNumber(view, key),
                gateway.id(),
                seconds == null ? null : Instant.ofEpochSecond(machine.epochSeconds() + seconds),
                tags(request.tags()),
                exit);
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

    private static List<String> tags(@Nullable List<String> given) {
        List<String> tags = Objects.requireNonNullElse(given, List.<String>of()).stream()
                .map(tag -> String.valueOf(tag).toLowerCase(Locale.ROOT).replaceFirst("^tag:", ""))
                .distinct()
                .toList();
        if (tags.size() > MAX_TAGS || !tags.stream().allMatch(TAG.asMatchPredicate())) {
            throw new IllegalArgumentException(
                    "a guest has at most " + MAX_TAGS + " tags, each of up to 32 letters, digits and '-'");
        }
        return tags;
    }

    private Optional<Gateway> awaitGateway(Guest guest) {
        CompletableFuture<Optional<Gateway>> found = new CompletableFuture<>();
        ControlPlane.Subscription subscription =
                controlPlane.subscribe((snapshot, events) -> Gateway.of(guest.gateway(), snapshot.view())
                        .filter(gateway -> gateway.received() == null || gateway.receives(guest))
                        .ifPresent(gateway -> found.complete(Optional.of(gateway))));
        try {
            return found.completeOnTimeout(Optional.empty(), GATEWAY_WITHIN_SECONDS, TimeUnit.SECONDS)
                    .join();
        } finally {
            subscription.close();
        }
    }

    public GuestsJson remove(String typed) {
        String name = MemberFinder.withoutDomain(typed.toLowerCase(Locale.ROOT));
        if (view().facts().of(Guest.TOPIC).stream().noneMatch(fact -> fact.key().equals(name))) {
            throw new ControlPlaneException("no guest is called '" + typed + "'; 'weft guest' lists them");
        }
        Statements.state(controlPlane, Guest.TOPIC, name, null);
        machine.catchUp();
        return list();
    }
}
