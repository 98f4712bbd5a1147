package dev.weft.agent.doctor;

import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.firewall.Duties;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import java.util.List;
import java.util.Objects;

/**
 * Finds out what this machine does for the others. An offer counts before its approval, so that it can be prepared for.
 */
public final class OwnDuties {
    private OwnDuties() {}

    /** According to the running agent. */
    public static Duties of(AgentClient agent, MemberJson self) {
        boolean isRelay =
                self.services().stream().anyMatch(service -> service.name().equals(Service.RELAY));
        return of(
                agent.ask(Api.routes()).routes().stream()
                        .filter(route -> route.router().id().equals(self.id()))
                        .map(OwnDuties::offer)
                        .toList(),
                agent.ask(Api.guests()).guests().stream()
                        .anyMatch(guest -> guest.gateway().id().equals(self.id())),
                isRelay);
    }

    private static Offer offer(RoutesJson.RouteJson route) {
        if (route.range().equals(Offer.EXIT_KEY)) {
            return Offer.EXIT;
        }
        IpPrefix lan = Ranges.parse(Objects.requireNonNullElse(route.lan(), route.range()));
        return new Offer(Ranges.parse(route.range()), lan, route.masquerade());
    }

    /** According to the ledger. */
    public static Duties of(Snapshot known) {
        View view = known.view();
        return of(
                OfferedRoute.in(view).stream()
                        .filter(route -> route.router().equals(known.self()))
                        .map(OfferedRoute::offer)
                        .toList(),
                Guest.in(view).stream()
                        .anyMatch(guest -> guest.value().gateway().equals(known.self())),
                view.member(known.self()).stream()
                        .flatMap(self -> self.services().stream())
                        .anyMatch(service -> service.name().equals(Service.RELAY)));
    }

    private static Duties of(List<Offer> offers, boolean isGateway, boolean isRelay) {
        return new Duties(
                offers.stream()
                        .filter(offer -> !offer.isExit())
                        .map(Offer::range)
                        .toList(),
                offers.stream().filter(offer -> !offer.isExit()).map(Offer::lan).toList(),
                offers.stream()
                        .filter(offer -> !offer.masquerade())
                        .map(Offer::lan)
                        .toList(),
                offers.contains(Offer.EXIT),
                isGateway,
                isRelay);
    }
}
