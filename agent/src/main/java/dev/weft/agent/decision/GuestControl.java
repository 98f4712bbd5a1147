package dev.weft.agent.decision;

import dev.weft.agent.decision.json.GatewaysJson;
import dev.weft.agent.decision.json.GuestJson;
import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.ShareJson;
import dev.weft.agent.diagnosis.GuestFindings;
import dev.weft.agent.routing.Flow;
import dev.weft.agent.routing.ForwardingFaults;
import dev.weft.agent.routing.GatewayChoice;
import dev.weft.agent.routing.GuestEndpoint;
import dev.weft.agent.routing.Inbound;
import dev.weft.agent.routing.RoutingMachine;
import dev.weft.agent.rules.RulesControl;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.GuestContact;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.plan.GuestPlan;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.GuestOptions;
import dev.weft.controlplane.routing.GuestState;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.Access;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.surroundings.Surroundings;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists guests, and hands the requests about them to {@link GuestPlan} and {@link GuestSetup}. */
public record GuestControl(ControlPlane controlPlane, RoutingMachine machine, RulesControl rules) {
    /** The list of guests must not depend on a control plane that is stuck. */
    private static final long SURVEY_WITHIN_SECONDS = 2;

    public GuestsJson list() {
        List<GuestJson> guests = guests();
        View view = view();
        List<String> remarks = faults(view, false).toList();
        Stream<String> remedies = Guest.in(view).stream().flatMap(fact -> {
            GuestState state = GuestState.of(fact, view, machine.epochSeconds());
            if (state == GuestState.VALID) {
                return GuestFindings.move(fact.value(), view)
                        .map(cause -> cause + "; on an owner: weft guest renew " + fact.key())
                        .stream();
            }
            return state == GuestState.EXPIRED
                    ? Stream.empty()
                    : Stream.of(state.cause(fact.value()) + "; on an owner: " + state.remedy(fact.value(), view));
        });
        return new GuestsJson(
                guests,
                Ranges.guests(view).stream().map(Ranges::text).toList(),
                guests.isEmpty()
                        ? List.of()
                        : Stream.of(remedies, faults(view, true), remarks.stream())
                                .flatMap(notes -> notes)
                                .toList(),
                remarks);
    }

    /** @param isBroken selects the gateways that carry nothing, or those that lack only IPv6 */
    private static Stream<String> faults(View view, boolean isBroken) {
        return Guest.in(view).stream()
                .map(guest -> guest.value().gateway())
                .distinct()
                .filter(gateway -> ForwardingFaults.statedBy(gateway, view).dropsGuests(true) == isBroken)
                .flatMap(gateway -> ForwardingFaults.statedBy(gateway, view)
                        .note(
                                Flow.Duty.GUESTS,
                                "the gateway " + NamedNodeJson.of(gateway, view).name(),
                                ForwardingFaults.usesIpv6(view))
                        .stream());
    }

    public List<GuestJson> guests() {
        Snapshot snapshot = controlPlane.snapshot();
        List<Fact<Guest>> guests = Guest.in(snapshot.view());
        Map<PublicKey32, GuestContact> contacts = guests.isEmpty() ? Map.of() : contacts();
        Map<NodeId, List<String>> tags =
                guests.isEmpty() ? Map.of() : rules.rulebook(snapshot).tags();
        return guests.stream()
                .map(guest -> json(
                        guest, snapshot.view(), tags, contacts.get(guest.value().key())))
                .toList();
    }

    private Map<PublicKey32, GuestContact> contacts() {
        Map<PublicKey32, GuestContact> contacts = new HashMap<>();
        CompletableFuture<Map<PublicKey32, GuestContact>> surveyed =
                controlPlane.surveyGuests().exceptionally(failure -> Map.of());
        Surroundings.current().awaitUnlessInterrupted(surveyed, TimeUnit.SECONDS.toMillis(SURVEY_WITHIN_SECONDS));
        contacts.putAll(surveyed.getNow(Map.of()));
        contacts.putAll(machine.guestContacts());
        return contacts;
    }

    /** The members that can be gateways, the most suitable first. */
    public GatewaysJson gateways() {
        Snapshot snapshot = controlPlane.snapshot();
        GatewayChoice choice = new GatewayChoice(snapshot.view(), snapshot.self());
        return new GatewaysJson(choice.ranked().stream()
                .map(member -> {
                    Inbound inbound = Inbound.of(member, snapshot.view());
                    return new GatewaysJson.Candidate(
                            member.id().toString(),
                            choice.nameOf(member),
                            member.id().equals(snapshot.self()),
                            member.status().isPresent(),
                            inbound == Inbound.UNKNOWN ? null : inbound.isOpen(),
                            inbound.evidence());
                })
                .toList());
    }

    private View view() {
        return controlPlane.snapshot().view();
    }

    GuestJson json(Fact<Guest> fact, View view, Map<NodeId, List<String>> tags, @Nullable GuestContact contact) {
        Guest guest = fact.value();
        Instant expires = guest.expires();
        GuestState state = GuestState.of(fact, view, machine.epochSeconds());
        return new GuestJson(
                guest.name(),
                guest.key().toString(),
                guest.addresses(view).stream().map(Ranges::text).toList(),
                NamedNodeJson.of(guest.gateway(), view),
                tags.getOrDefault(guest.id(), List.of()),
                guest.exit(),
                guest.exit() && !OfferedRoute.isApprovedExit(guest.gateway(), view),
                guest.options().endpoint(),
                guest.options().dns(),
                expires == null ? null : expires.toString(),
                // It keeps its access, since its user may correct the address by hand.
                state == GuestState.VALID && guest.movedTo(view).isPresent() ? "outdated" : state.word(),
                contact == null
                        ? null
                        : contact.latestHandshakeSeconds() > 0
                                ? Instant.ofEpochSecond(contact.latestHandshakeSeconds())
                                        .toString()
                                : "never",
                contact == null ? null : contact.isConnected(),
                guest.shares().stream()
                        .map(share -> ShareJson.of(share, view, machine.epochSeconds()))
                        .toList());
    }

    /** @param second from which its expiry counts */
    public Decision add(GuestsJson.Request request, long second) {
        GuestPlan plan = plan(second);
        return configuring(plan, plan.added(request.name(), terms(request)), null, request);
    }

    /** @param asker the device in whose session the request came; null for a user of this machine */
    public Decision renew(String name, GuestsJson.Request request, long second, Origins.@Nullable Device asker) {
        GuestPlan plan = plan(second);
        Guest before = plan.find(name).value();
        if (asker != null && asker.id().equals(before.id())) {
            throw new ControlPlaneException("a new key would end the tunnel of " + before.name()
                    + " before its new configuration could arrive: renew it from another device");
        }
        return configuring(plan, plan.renewed(before, terms(request)), before, request);
    }

    Decision configuring(GuestPlan plan, Guest guest, @Nullable Guest before, GuestsJson.Request request) {
        GuestSetup setup = new GuestSetup(
                plan, guest.with(options(plan.view(), guest, before, request)), before, request.tags() != null);
        return new Decision(setup.changes(), signed -> added(setup, setup.complete(controlPlane, signed)))
                .noting(preview -> List.of(setup.note()));
    }

    /** An endpoint stays only as long as it can lead to the gateway. */
    private static GuestOptions options(View view, Guest guest, @Nullable Guest before, GuestsJson.Request request) {
        GuestOptions former = guest.options();
        boolean hasMoved = before != null
                && (!view.inPlaceOf(before.gateway()).equals(guest.gateway())
                        || before.movedTo(view).isPresent());
        String endpoint = request.endpoint() != null || hasMoved ? request.endpoint() : former.endpoint();
        return new GuestOptions(
                endpoint == null || endpoint.isBlank()
                        ? null
                        : GuestEndpoint.of(
                                        endpoint, view.member(guest.gateway()).orElseThrow())
                                .text(),
                Objects.requireNonNullElse(request.dns(), former.dns()));
    }

    private static GuestPlan.Request terms(GuestsJson.Request request) {
        return new GuestPlan.Request(
                request.publicKey(), request.gateway(), request.expiresSeconds(), request.tags(), request.exit());
    }

    private GuestsJson.Added added(GuestSetup setup, GuestSetup.Result result) {
        Snapshot snapshot = controlPlane.snapshot();
        Rulebook rulebook = rules.rulebook(snapshot);
        return new GuestsJson.Added(
                json(plan(machine.epochSeconds()).find(setup.guest().name()), snapshot.view(), rulebook.tags(), null),
                result.configuration(),
                result.notes(),
                Stream.concat(result.warnings().stream(), isolation(setup.guest(), snapshot.view(), rulebook).stream())
                        .toList());
    }

    /** Warns if the guest would connect and still reach nothing. */
    private static Optional<String> isolation(Guest guest, View view, Rulebook rulebook) {
        if (!new Access(view, rulebook).isIsolated(guest.id())) {
            return Optional.empty();
        }
        return Optional.of("the rules let " + guest.name() + " reach nothing; on an owner, run 'sudo weft rules edit'"
                + " and add a line such as: allow " + guest.name() + " to "
                + new MemberNames(view).of(guest.gateway()));
    }

    public Decision set(String name, GuestsJson.Change change, long second) {
        return new Decision(plan(second).set(name, change.expiresSeconds(), change.tags()), signed -> {
            GuestsJson all = listAfterChange();
            Optional<String> idle = GuestPlan.idleTags(plan(second).find(name).value(), view());
            return new GuestsJson(
                    all.guests(),
                    all.ranges(),
                    Stream.concat(idle.stream(), all.notes().stream()).toList(),
                    all.remarks());
        });
    }

    public Decision remove(String name, long second) {
        return new Decision(plan(second).remove(name), signed -> listAfterChange()).despiteExpectations();
    }

    GuestsJson listAfterChange() {
        machine.catchUp();
        return list();
    }

    GuestPlan plan(long second) {
        Snapshot snapshot = controlPlane.snapshot();
        return new GuestPlan(snapshot.view(), snapshot.self(), second);
    }
}
