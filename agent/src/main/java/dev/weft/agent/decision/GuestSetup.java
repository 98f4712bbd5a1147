package dev.weft.agent.decision;

import dev.weft.agent.routing.GatewayChoice;
import dev.weft.agent.routing.GuestConfiguration;
import dev.weft.agent.routing.GuestEndpoint;
import dev.weft.agent.routing.GuestMapping;
import dev.weft.agent.routing.Inbound;
import dev.weft.agent.rules.EnforcementJson;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.ledger.inquiry.ExpectationGuard;
import dev.weft.controlplane.ledger.plan.GuestPlan;
import dev.weft.controlplane.routing.DialledAddress;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.surroundings.Surroundings;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A new or renewed guest, which is taken back unless its gateway puts it into force.
 *
 * @param before what to go back to if the gateway does not confirm; null for a new guest
 * @param setsTags see {@link GuestPlan#changes}
 */
public record GuestSetup(
        GuestPlan plan, Guest guest, @Nullable Guest before, boolean setsTags) {
    private static final long GATEWAY_WITHIN_SECONDS = 20;

    /** The configuration for the guest's device, and what its user should know. */
    public record Result(String configuration, List<String> notes, List<String> warnings) {}

    /** What to sign before {@link #complete}. */
    public List<TrustChange> changes() {
        // A gateway that the guest could not find is refused before anything is signed.
        return plan.changes(Objects.requireNonNullElse(before, guest), signed(plan.view()), setsTags);
    }

    /** What the device gets. Versions before 0.9 have not recorded that, so no difference would show a change. */
    public String note() {
        return "its configuration connects to " + endpoint(plan.view()).text() + ", and "
                + (guest.options().dns() ? "sends all DNS to the gateway" : "leaves the device its own DNS");
    }

    private Guest stated(Guest wanted) {
        return plan.tagPlan().stated(Objects.requireNonNullElse(before, guest), wanted);
    }

    private @Nullable String givenEndpoint() {
        return guest.options().endpoint();
    }

    private Guest signed(View view) {
        return guest.configured(
                Objects.requireNonNullElse(endpoint(view).dialled(gateway()), DialledAddress.NAME),
                guest.exit() ? null : guest.routesIn(view));
    }

    private GuestEndpoint endpoint(View view) {
        GuestEndpoint endpoint = GuestEndpoint.of(givenEndpoint(), gateway());
        return givenEndpoint() == null
                ? GuestMapping.of(guest.gateway(), view).map(endpoint::behind).orElse(endpoint)
                : endpoint;
    }

    private Member gateway() {
        return plan.view().member(guest.gateway()).orElseThrow();
    }

    public Result complete(ControlPlane controlPlane, Decision.Signed signed) {
        Member gateway = gateway();

        Gateway receiving = awaitGateway(controlPlane, signed.stopping()).orElse(null);
        if (receiving == null && signed.stopping().isDone()) {
            throw new ControlPlaneException("the agent is stopping, " + takeBack(controlPlane, signed));
        } else if (receiving == null) {
            throw new ControlPlaneException(
                    gateway.name() + " has not opened its port for guests within " + GATEWAY_WITHIN_SECONDS + " s, "
                            + takeBack(controlPlane, signed) + "; 'weft status' there says why");
        }
        View view = controlPlane.snapshot().view();
        GuestEndpoint endpoint = endpoint(view);
        if (isStated(view) && !signed(view).equals(signed(plan.view()))) {
            // The gateway's router is asked only once there is a guest, and has answered with another address.
            // Or the routes have changed meanwhile.
            signed.sequel()
                    .accept(sequel(
                            controlPlane,
                            List.of(new TrustChange.State<>(Guest.TOPIC, guest.name(), stated(signed(view))))));
        }
        List<String> notes = new ArrayList<>();
        Member announced = view.member(gateway.id()).orElse(gateway);
        Inbound inbound = Inbound.of(announced, view);
        if (givenEndpoint() == null && inbound.isOpen() && !gateway.id().equals(plan.self())) {
            notes.add("its gateway is " + gateway.name() + ", which " + inbound.evidence());
        }
        notes.addAll(endpoint.notes(gateway.name(), receiving.port()));
        GuestConfiguration configuration = new GuestConfiguration(
                guest, gateway, endpoint.host(), guest.options().dns(), view);
        notes.addAll(configuration.notes());
        GuestPlan.idleTags(guest, view).ifPresent(notes::add);
        return new Result(
                configuration.text(receiving, endpoint.text(receiving.port())),
                notes,
                new GatewayChoice(view, plan.self())
                        .warning(guest, announced, receiving.port()).filter(warning -> givenEndpoint() == null).stream()
                                .toList());
    }

    /** Returns what has become of the guest. */
    private String takeBack(ControlPlane controlPlane, Decision.Signed signed) {
        if (before == null) {
            signed.sequel()
                    .accept(sequel(controlPlane, List.of(new TrustChange.State<>(Guest.TOPIC, guest.name(), null)))
                            .despiteExpectations());
            return "so the guest was not added";
        }
        String stays =
                "and the guest stays as shown, without a configuration, because the rules are in the way of going back (renew it again)";
        // Under other rules, its former tags may open what nobody has seen.
        if (!controlPlane.snapshot().view().rules().equals(signed.after().rules())) {
            return stays;
        }
        try {
            signed.sequel().accept(sequel(controlPlane, plan.tagPlan().back(before, signed.after())));
            return "so the guest keeps its former key (if the device is lost, remove the guest)";
        } catch (ExpectationGuard.OverridableException e) {
            return stays;
        }
    }

    /** It must not undo what an owner has decided during the wait, such as a removal. */
    private Decision sequel(ControlPlane controlPlane, List<TrustChange> changes) {
        return new Decision(changes, Decision.Signed::after).requiring(after -> {
            if (!isStated(controlPlane.snapshot().view())) {
                throw new ControlPlaneException(guest.name() + " was changed or removed meanwhile: see 'weft guest'");
            }
        });
    }

    /** A renewed guest keeps its number, so the gateway must also have confirmed the decision itself. */
    private Optional<Gateway> awaitGateway(ControlPlane controlPlane, CompletableFuture<Void> stopping) {
        CompletableFuture<Optional<Gateway>> found = new CompletableFuture<>();
        ControlPlane.Subscription subscription =
                controlPlane.subscribe((snapshot, events) -> Gateway.of(guest.gateway(), snapshot.view())
                        .filter(gateway -> gateway.receives(guest))
                        .filter(gateway -> isUpToDate(snapshot.view()))
                        .ifPresent(gateway -> found.complete(Optional.of(gateway))));
        try {
            Surroundings.current()
                    .awaitUnlessInterrupted(
                            CompletableFuture.anyOf(found, stopping),
                            TimeUnit.SECONDS.toMillis(GATEWAY_WITHIN_SECONDS));
            return found.getNow(Optional.empty());
        } finally {
            subscription.close();
            // Or the agent's future would hold on to it.
            found.complete(Optional.empty());
        }
    }

    private boolean isStated(View view) {
        Guest wanted = stated(guest);
        return view.facts().of(Guest.TOPIC).stream()
                .anyMatch(fact -> fact.value().configured(null, null).equals(wanted));
    }

    private boolean isUpToDate(View view) {
        return isStated(view)
                && view.member(guest.gateway())
                        .flatMap(EnforcementJson.reasons(view))
                        .filter(reason ->
                                reason.equals(EnforcementJson.PENDING) || reason.equals(EnforcementJson.OFFLINE))
                        .isEmpty();
    }
}
