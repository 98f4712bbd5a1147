package dev.weft.agent.http.view;

import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.http.json.LookupJson.PathJson;
import dev.weft.agent.link.Link;
import dev.weft.agent.link.Links;
import dev.weft.agent.routing.Flow;
import dev.weft.agent.routing.ForwardingFaults;
import dev.weft.agent.routing.RoutingMachine;
import dev.weft.agent.routing.RoutingStatus;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.GuestState;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.MemberNames;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Says through whom this machine reaches an address, and what is known to be in the way, apart from access rules. */
final class Ways {
    private final NodeId self;
    private final View view;
    private final MemberNames names;
    private final RoutingMachine machine;
    private final @Nullable RoutingStatus routing;
    private final Links links;

    Ways(Snapshot snapshot, RoutingMachine machine, Links links) {
        this.self = snapshot.self();
        this.view = snapshot.view();
        this.names = new MemberNames(view);
        this.machine = machine;
        this.routing = machine.status();
        this.links = links;
    }

    PathJson to(IpPrefix host) {
        Optional<PathJson> guest = Guest.in(view).stream()
                .filter(fact -> fact.value().addresses(view).contains(host))
                .findFirst()
                .map(fact -> toGuest(host, fact));
        return guest.or(() -> toMember(host))
                .or(() -> route(host).map(route -> along(route, host)))
                .orElseGet(() -> blocked(
                        host, "no member offers a route there; on its router: weft route add " + Ranges.text(host)));
    }

    private PathJson toGuest(IpPrefix host, Fact<Guest> fact) {
        Guest guest = fact.value();
        GuestState state = GuestState.of(fact, view, machine.epochSeconds());
        if (state != GuestState.VALID) {
            return blocked(host, state.cause(guest) + "; on an owner: " + state.remedy(guest, view));
        }
        String gateway = names.label(guest.gateway());
        String fault = faults(guest.gateway())
                .note(Flow.Duty.GUESTS, "; " + gateway, ForwardingFaults.usesIpv6(view))
                .orElse("");
        return through(
                host,
                guest.gateway(),
                guest.gateway().equals(self)
                        ? "this machine is its gateway" + fault
                        : "through its gateway " + gateway + tunnel(guest.gateway()) + fault);
    }

    private Optional<PathJson> toMember(IpPrefix host) {
        return view.members().stream()
                .filter(MemberNames::isCurrent)
                .filter(member -> member.hasAddress(host.address()))
                .map(member -> through(
                        host, member.id(), "it is the member " + names.label(member.id()) + tunnel(member.id())))
                .findFirst();
    }

    /** The route that packets take, or else the one that comes closest to working. */
    private Optional<OfferedRoute> route(IpPrefix host) {
        boolean isPublic = !Ranges.isPrivate(host) && Ranges.UNROUTABLE.stream().noneMatch(host::overlaps);
        return OfferedRoute.in(view).stream()
                .filter(route -> route.offer().isExit()
                        ? isPublic
                        : route.offer().range().contains(host))
                .min(Comparator.comparing((OfferedRoute route) -> !route.isApproved())
                        .thenComparing(route -> machine.choices()
                                .declined()
                                .contains(route.offer().range()))
                        .thenComparingInt(route -> -route.offer().range().prefixLength())
                        .thenComparing(route -> !route.router().equals(self))
                        .thenComparing(route -> !isChosen(route))
                        .thenComparing(route ->
                                RoutingStatus.obstacle(route, view, routing).isPresent()));
    }

    private boolean isChosen(OfferedRoute route) {
        return route.router()
                .equals(
                        route.offer().isExit()
                                ? machine.exit()
                                : routing == null
                                        ? null
                                        : routing.carriers().get(route.offer().range()));
    }

    private PathJson along(OfferedRoute route, IpPrefix host) {
        Offer offer = route.offer();
        String router = names.label(route.router());
        String word = names.of(route.router());
        String what = offer.isExit() ? "an exit" : offer.key();
        Optional<String> fault = RoutingStatus.obstacle(route, view, routing)
                .or(() -> faults(route.router()).reason(offer, host));
        if (!route.isApproved()) {
            return blocked(
                    host,
                    router + " offers " + what + ", which is not approved; on an owner: "
                            + (offer.isExit()
                                    ? "weft exit approve " + word
                                    : "weft route approve " + word + " " + what));
        } else if (!route.router().equals(self) && machine.choices().declined().contains(offer.range())) {
            return blocked(
                    host,
                    "this machine has declined the route to " + what + "; to use it again: weft route reset " + what);
        } else if (routing != null && routing.isLocal(host)) {
            return new PathJson(
                    Ranges.text(host),
                    null,
                    true,
                    "in this machine's own network, which wins over the route to " + what + " of " + router
                            + " unless you run: weft route prefer " + Ranges.text(host));
        } else if (fault.isPresent()) {
            return blocked(host, router + " does not carry " + what + ", because " + fault.get());
        } else if (route.router().equals(self)) {
            return through(host, self, "this machine routes " + what);
        } else if (offer.isExit()) {
            return isChosen(route)
                    ? through(host, route.router(), "through the exit " + router + tunnel(route.router()))
                    : blocked(host, "only an exit leads there, and this machine uses none: weft exit use " + word);
        }
        return through(
                host,
                route.router(),
                "through " + router + ", which routes " + what + tunnel(route.router())
                        + (isChosen(route) ? "" : "; this machine has not set up that route yet"));
    }

    private ForwardingFaults faults(NodeId member) {
        return member.equals(self) && routing != null ? routing.faults() : ForwardingFaults.statedBy(member, view);
    }

    private String tunnel(NodeId member) {
        return member.equals(self)
                ? ""
                : view.member(member)
                        .map(links::to)
                        .filter(link -> link.state() != Link.State.NONE)
                        .map(link -> link.needs().isEmpty()
                                ? "; the tunnel to it is "
                                        + (link.state() == Link.State.UNKNOWN
                                                ? "untested"
                                                : link.state().word())
                                : "; " + link.detail())
                        .orElse("; this machine has no tunnel to it");
    }

    private PathJson through(IpPrefix host, NodeId member, String text) {
        return new PathJson(Ranges.text(host), NamedNodeJson.of(member, view), true, text);
    }

    private static PathJson blocked(IpPrefix host, String obstacle) {
        return new PathJson(Ranges.text(host), null, false, obstacle);
    }
}
