package dev.weft.agent.http.routing;

import dev.weft.agent.finding.Finding;
import dev.weft.agent.http.json.RoutesJson;
import dev.weft.agent.routing.Flow;
import dev.weft.agent.routing.ForwardingFaults;
import dev.weft.agent.routing.RoutingStatus;
import dev.weft.agent.routing.Statements;
import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists, offers, approves and removes routes and exits. Invalid input is an {@link IllegalArgumentException}. */
public record RouteControl(ControlPlane controlPlane, RoutingMachine machine) {
    public RoutesJson list() {
        Snapshot snapshot = controlPlane.snapshot();
        View view = snapshot.view();
        NodeId exit = machine.exit();
        List<RoutesJson.RouteJson> routes = OfferedRoute.in(view).stream()
                .map(route -> json(route, snapshot))
                .toList();
        List<String> notes = new ArrayList<>(
                machine.findings().stream().map(Finding::evidence).toList());
        OfferedRoute.in(view).stream()
                .filter(route -> route.isApproved() && !route.router().equals(snapshot.self()))
                .flatMap(route -> faultOf(route, view).stream())
                .forEach(notes::add);
        if (!routes.isEmpty()) {
            Decisions.tooOld(view).ifPresent(notes::add);
        }
        return new RoutesJson(routes, exit == null ? null : Decisions.named(view, exit), notes);
    }

    /** Signs what {@link #offer}, {@link #approve} or {@link #remove} has returned. */
    public RoutesJson sign(List<TrustChange> changes) {
        Statements.sign(controlPlane, changes);
        return listAfterChange();
    }

    private RoutesJson listAfterChange() {
        machine.catchUp();
        return list();
    }

    private static Optional<String> faultOf(OfferedRoute route, View view) {
        ForwardingFaults faults = ForwardingFaults.statedBy(route.router(), view);
        String router = Decisions.named(view, route.router()).name();
        return route.offer().isExit()
                ? faults.note(Flow.Duty.EXIT, "the exit " + router)
                : faults.reason(route.offer())
                        .map(reason ->
                                router + " does not carry " + route.offer().key() + ", because " + reason);
    }

    private RoutesJson.RouteJson json(OfferedRoute route, Snapshot snapshot) {
        Offer offer = route.offer();
        EntryRef approval = route.approval();
        return new RoutesJson.RouteJson(
                offer.key(),
                offer.range().equals(offer.lan()) ? null : Ranges.text(offer.lan()),
                offer.masquerade(),
                Decisions.named(snapshot.view(), route.router()),
                state(route, snapshot),
                approval == null ? null : Decisions.named(snapshot.view(), approval.author()),
                Stream.concat(Stream.of(route.offered()), Stream.ofNullable(approval))
                        .map(EntryRef::toString)
                        .toList());
    }

    private String state(OfferedRoute route, Snapshot snapshot) {
        NodeId self = snapshot.self();
        RoutingStatus routing = machine.status();
        IpPrefix range = route.offer().range();
        ForwardingFaults faults = route.router().equals(self) && routing != null
                ? routing.faults()
                : ForwardingFaults.statedBy(route.router(), snapshot.view());
        if (!route.isApproved()) {
            return RoutesJson.UNAPPROVED;
        } else if (!route.router().equals(self)
                && routing != null
                && routing.local().contains(range)) {
            return RoutesJson.LOCAL;
        } else if (faults.reason(route.offer()).isPresent()) {
            return RoutesJson.BLOCKED;
        } else if (route.router().equals(self)) {
            return RoutesJson.OWN;
        } else if (route.offer().isExit()) {
            String chosen = routing != null && routing.usesExit() ? RoutesJson.CARRYING : RoutesJson.BLOCKED;
            return route.router().equals(machine.exit()) ? chosen : RoutesJson.AVAILABLE;
        }
        NodeId carrier = routing == null ? null : routing.carriers().get(range);
        if (carrier != null) {
            return carrier.equals(route.router()) ? RoutesJson.CARRYING : RoutesJson.STANDBY;
        }
        boolean isRoutedHere =
                !Topology.of(snapshot.view(), self, 0).remoteRoutes().containsKey(range);
        return isRoutedHere ? RoutesJson.STANDBY : RoutesJson.PENDING;
    }

    /** An owner's offer is approved in the same step. */
    public List<TrustChange> offer(RoutesJson.Request request) {
        Snapshot snapshot = controlPlane.snapshot();
        Offer offer = Offer.EXIT;
        if (!Offer.EXIT_KEY.equals(request.range())) {
            IpPrefix lan = Ranges.parse(Decisions.required("range", request.range()));
            offer = new Offer(
                    request.as() == null ? lan : Ranges.parse(request.as()),
                    lan,
                    !Boolean.FALSE.equals(request.masquerade()));
            if (offer.isExit()) {
                throw new IllegalArgumentException("'weft exit offer' offers the internet");
            }
        } else if (machine.exit() != null) {
            throw new ControlPlaneException("a machine that uses an exit cannot be one: 'weft exit off' first");
        }
        offer.objection(snapshot.view()).ifPresent(objection -> {
            throw new IllegalArgumentException(objection);
        });
        TrustChange offering = new TrustChange.State<>(Offer.OFFERED, offer.key(), offer);
        return snapshot.view().owners().contains(snapshot.self())
                ? List.of(offering, new TrustChange.State<>(Offer.APPROVED, offer.approvalKey(snapshot.self()), offer))
                : List.of(offering);
    }

    public List<TrustChange> approve(RoutesJson.Request request) {
        View view = controlPlane.snapshot().view();
        Member router = Decisions.member(view, Decisions.required("node", request.node()));
        Offer offer = offerOf(router, request, view).orElseThrow(() -> notOffered(router, request));
        return List.of(new TrustChange.State<>(Offer.APPROVED, offer.approvalKey(router.id()), offer));
    }

    /** A router withdraws its offer, and an owner the approval. */
    public List<TrustChange> remove(RoutesJson.Request request) {
        Snapshot snapshot = controlPlane.snapshot();
        View view = snapshot.view();
        Member router = Decisions.member(
                view, Objects.requireNonNullElse(request.node(), snapshot.self().toString()));
        Optional<Offer> offer = offerOf(router, request, view);
        // An approval outlasts the offer, and would cover it again.
        String approval = offer.map(found -> found.approvalKey(router.id())).orElse(router.id() + " " + key(request));
        boolean isApproved = view.facts().of(Offer.APPROVED).stream()
                .anyMatch(fact -> fact.key().equals(approval));
        boolean isOwn = router.id().equals(snapshot.self());
        if (offer.isEmpty() && !isApproved) {
            throw notOffered(router, request);
        }
        List<TrustChange> changes = new ArrayList<>();
        if (!isOwn || view.owners().contains(snapshot.self())) {
            changes.add(new TrustChange.State<>(Offer.APPROVED, approval, null));
        }
        if (isOwn && offer.isPresent()) {
            changes.add(new TrustChange.State<>(Offer.OFFERED, offer.get().key(), null));
        }
        return changes;
    }

    private static String key(RoutesJson.Request request) {
        String range = Decisions.required("range", request.range());
        return range.equals(Offer.EXIT_KEY) ? range : Ranges.text(Ranges.parse(range));
    }

    /** By the range that the members use or, failing that, by the real one. */
    private static Optional<Offer> offerOf(Member router, RoutesJson.Request request, View view) {
        String key = key(request);
        return OfferedRoute.in(view).stream()
                .filter(route -> route.router().equals(router.id()))
                .map(OfferedRoute::offer)
                .filter(offer ->
                        offer.key().equals(key) || Ranges.text(offer.lan()).equals(key))
                .min(Comparator.comparing(offer -> !offer.key().equals(key)));
    }

    private static ControlPlaneException notOffered(Member router, RoutesJson.Request request) {
        String key = key(request);
        return new ControlPlaneException(router.name() + " does not offer "
                + (key.equals(Offer.EXIT_KEY) ? "an exit" : key) + "; 'weft route' lists the offers");
    }

    /** @param node null to stop using one */
    public RoutesJson useExit(@Nullable String node) {
        Snapshot snapshot = controlPlane.snapshot();
        NodeId exit = null;
        if (node != null) {
            Member member = Decisions.member(snapshot.view(), node);
            List<OfferedRoute> exits = OfferedRoute.in(snapshot.view()).stream()
                    .filter(route -> route.offer().isExit())
                    .toList();
            if (exits.stream().anyMatch(route -> route.router().equals(snapshot.self()))) {
                throw new ControlPlaneException(
                        "a machine that offers an exit cannot use one: 'weft exit remove' first");
            }
            OfferedRoute offered = exits.stream()
                    .filter(route -> route.router().equals(member.id()))
                    .findFirst()
                    .orElseThrow(
                            () -> new ControlPlaneException(member.name() + " offers no exit; there: weft exit offer"));
            if (!offered.isApproved()) {
                throw new ControlPlaneException(
                        "no owner has approved that exit yet; on an owner: weft exit approve " + member.name());
            }
            exit = member.id();
        }
        machine.useExit(exit);
        return listAfterChange();
    }
}
