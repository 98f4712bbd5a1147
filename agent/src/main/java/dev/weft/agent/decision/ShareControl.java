package dev.weft.agent.decision;

import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.agent.decision.json.ShareJson;
import dev.weft.agent.routing.GatewayChoice;
import dev.weft.agent.routing.GuestConfiguration;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.ledger.plan.GuestPlan;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.ledger.plan.SharePlan;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Share;
import dev.weft.controlplane.routing.StrandedGuests;
import dev.weft.controlplane.rules.MemberNames;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Hands the requests about shares to {@link SharePlan}, and gives a guest a configuration if it has none that works.
 */
public record ShareControl(GuestControl guests) {
    /** @param second from which its time counts */
    public Decision begin(ShareJson.Request request, long second) {
        GuestPlan plan = guests.plan(second);
        SharePlan shares = new SharePlan(plan);
        Share share = shares.share(request.target(), request.expiresSeconds());
        String name = RequestException.required("with", request.with());
        Guest before = shares.find(name).orElse(null);
        boolean isUsable = before != null && isUsable(before, plan.view());
        if (before != null && isUsable && request.gateway() == null && request.endpoint() == null) {
            Guest guest = shares.with(before, share);
            return Decision.of(
                            new TrustChange.State<>(Guest.TOPIC, guest.name(), guest),
                            after -> unchanged(guest, second))
                    .requiring(after -> SharePlan.requireOpen(guest, share, after));
        }
        String gateway = request.gateway() != null || request.endpoint() != null || isUsable
                ? request.gateway()
                : bestGateway(plan);
        GuestPlan.Request terms = new GuestPlan.Request(request.publicKey(), gateway, null, null, null);
        Guest guest = before == null
                ? shares.with(plan.added(name, terms), share)
                : plan.renewed(shares.with(before, share), terms);
        return guests.configuring(
                        plan,
                        guest,
                        before,
                        new GuestsJson.Request(null, null, null, null, null, null, request.endpoint(), null))
                .requiring(after -> SharePlan.requireOpen(guest, share, after));
    }

    private static boolean isUsable(Guest guest, View view) {
        return view.member(guest.gateway()).filter(MemberNames::isCurrent).isPresent()
                && !StrandedGuests.includes(guest, view)
                && guest.movedTo(view).isEmpty();
    }

    /** A friend connects from outside, and cannot be asked to try another code. */
    private static @Nullable String bestGateway(GuestPlan plan) {
        return new GatewayChoice(plan.view(), plan.self())
                .ranked().stream()
                        .filter(member -> FeatureLevel.of(member) >= FeatureLevel.SHARES)
                        .findFirst()
                        .map(member -> member.id().toString())
                        .orElse(null);
    }

    /** The answer for a guest that keeps its configuration. */
    private GuestsJson.Added unchanged(Guest guest, long second) {
        GuestPlan plan = guests.plan(second);
        List<String> lacking = guest.routesIn(plan.view()).stream()
                .filter(address -> guest.routes() == null || !guest.routes().contains(address))
                .map(address -> guest.name() + " has to add " + GuestConfiguration.withLength(address)
                        + " to Allowed IPs in the app; if the app does not let them, 'weft guest renew " + guest.name()
                        + "' makes a new code")
                .toList();
        return new GuestsJson.Added(
                guests.json(plan.find(guest.name()), plan.view(), Map.of(), null), "", List.of(), lacking);
    }

    /** @param target null for all of the guest's */
    public Decision end(String name, @Nullable String target, long second) {
        return new Decision(new SharePlan(guests.plan(second)).ended(name, target), signed -> guests.listAfterChange())
                .despiteExpectations();
    }
}
