package dev.weft.agent.decision;

import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Severity;
import dev.weft.agent.routing.Flow;
import dev.weft.agent.routing.ForwardingFaults;
import dev.weft.agent.routing.RouteChoices;
import dev.weft.agent.routing.RoutingMachine;
import dev.weft.agent.routing.RoutingStatus;
import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.plan.GuestPlan;
import dev.weft.controlplane.ledger.plan.RoutePlan;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.RoutedMembers;
import dev.weft.controlplane.rules.RulesInForce;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists routes and exits, and hands the requests about them to {@link RoutePlan}. */
public record RouteControl(ControlPlane controlPlane, RoutingMachine machine) {
    public RoutesJson list() {
        return list(List.of());
    }

    private RoutesJson list(List<String> further) {
        Snapshot snapshot = controlPlane.snapshot();
        View view = snapshot.view();
        List<NamedNodeJson> exits = machine.exits().stream()
                .map(exit -> NamedNodeJson.of(exit, view))
                .toList();
        Set<NodeId> unreachable = machine.unreachable();
        List<RoutesJson.RouteJson> routes = OfferedRoute.in(view).stream()
                .map(route -> json(route, snapshot, unreachable))
                .toList();
        List<String> notes = new ArrayList<>();
        List<String> remarks = new ArrayList<>(further);
        for (Finding finding : machine.findings()) {
            (finding.code().severity() == Severity.NOTE ? remarks : notes)
                    .add(finding.withRemedy(
                            NamedNodeJson.of(snapshot.self(), view).name()));
        }
        OfferedRoute.in(view).stream()
                .filter(route -> route.isApproved() && !route.router().equals(snapshot.self()))
                .forEach(route -> faultOf(route, view).ifPresent((isCarried(route, view) ? remarks : notes)::add));
        if (!routes.isEmpty()) {
            notes.addAll(bypasses(view));
        }
        RouteChoices choices = machine.choices();
        return new RoutesJson(
                routes,
                exits.isEmpty() ? null : exits.get(0),
                exits.stream().skip(1).toList(),
                choices.declined().stream().map(Ranges::text).toList(),
                choices.preferred().stream().map(Ranges::text).toList(),
                Stream.concat(notes.stream(), remarks.stream()).toList(),
                remarks);
    }

    private static boolean isCarried(OfferedRoute route, View view) {
        return ForwardingFaults.statedBy(route.router(), view)
                .reason(route.offer())
                .isEmpty();
    }

    private List<String> bypasses(View view) {
        return RoutedMembers.warnings(view, new RulesInForce().at(view, machine.epochSeconds() * 1_000, 0));
    }

    private Decision decision(List<TrustChange> changes) {
        return new Decision(
                        changes, signed -> listAfterChange(GuestPlan.lackingRoutes(signed.before(), signed.after())))
                .noting(preview -> Stream.concat(
                                bypasses(preview.after().view()).stream(),
                                GuestPlan.lackingRoutes(
                                        preview.before().view(), preview.after().view())
                                        .stream())
                        .toList());
    }

    private RoutesJson listAfterChange(List<String> remarks) {
        machine.catchUp();
        return list(remarks);
    }

    private Optional<String> faultOf(OfferedRoute route, View view) {
        String router = NamedNodeJson.of(route.router(), view).name();
        Optional<String> obstacle = RoutingStatus.obstacle(route, view, machine.status());
        return route.offer().isExit()
                ? ForwardingFaults.statedBy(route.router(), view)
                        .note(Flow.Duty.EXIT, "the exit " + router, ForwardingFaults.usesIpv6(view))
                        .filter(note -> obstacle.isEmpty() || !isCarried(route, view))
                        .or(() -> obstacle.map(reason -> "the exit " + router + " does not work, because " + reason))
                : obstacle.map(
                        reason -> router + " does not carry " + route.offer().key() + ", because " + reason);
    }

    private RoutesJson.RouteJson json(OfferedRoute route, Snapshot snapshot, Set<NodeId> unreachable) {
        Offer offer = route.offer();
        EntryRef approval = route.approval();
        return new RoutesJson.RouteJson(
                offer.key(),
                offer.range().equals(offer.lan()) ? null : Ranges.text(offer.lan()),
                offer.masquerade(),
                NamedNodeJson.of(route.router(), snapshot.view()),
                state(route, snapshot, unreachable),
                approval == null ? null : NamedNodeJson.of(approval.author(), snapshot.view()),
                Stream.concat(Stream.of(route.offered()), Stream.ofNullable(approval))
                        .map(EntryRef::toString)
                        .toList());
    }

    private String state(OfferedRoute route, Snapshot snapshot, Set<NodeId> unreachable) {
        NodeId self = snapshot.self();
        RoutingStatus routing = machine.status();
        IpPrefix range = route.offer().range();
        if (!route.isApproved()) {
            return RoutesJson.UNAPPROVED;
        } else if (!route.router().equals(self) && machine.choices().declined().contains(range)) {
            return routing != null && routing.isSetUp() ? RoutesJson.DECLINED : RoutesJson.PENDING;
        } else if (!route.router().equals(self) && routing != null && routing.isLocal(range)) {
            return RoutesJson.LOCAL;
        } else if (unreachable.contains(route.router())) {
            return RoutesJson.UNREACHABLE;
        } else if (RoutingStatus.obstacle(route, snapshot.view(), routing).isPresent()) {
            return RoutesJson.BLOCKED;
        } else if (route.router().equals(self)) {
            return RoutesJson.OWN;
        } else if (route.offer().isExit()) {
            String chosen = routing != null && routing.usesExit() ? RoutesJson.CARRYING : RoutesJson.BLOCKED;
            String unused = machine.exits().contains(route.router()) ? RoutesJson.STANDBY : RoutesJson.AVAILABLE;
            return route.router().equals(machine.exit()) ? chosen : unused;
        }
        NodeId carrier = routing == null ? null : routing.carriers().get(range);
        if (carrier != null) {
            return carrier.equals(route.router()) ? RoutesJson.CARRYING : RoutesJson.STANDBY;
        }
        boolean isRoutedHere =
                !Topology.of(snapshot.view(), self, 0).remoteRoutes().containsKey(range);
        return isRoutedHere ? RoutesJson.STANDBY : RoutesJson.PENDING;
    }

    public Decision offer(RoutesJson.Request request) {
        return decision(plan().offer(
                        request.range(),
                        request.as(),
                        !Boolean.FALSE.equals(request.masquerade()),
                        machine.exit() != null));
    }

    public Decision approve(RoutesJson.Request request) {
        return decision(plan().approve(request.node(), request.range()));
    }

    public Decision remove(RoutesJson.Request request) {
        return decision(plan().remove(request.node(), request.range()));
    }

    /** A request without a node ends the use of exits. */
    public RoutesJson useExits(RoutesJson.Request request) {
        List<String> fallbacks = Objects.requireNonNullElse(request.fallbacks(), List.of());
        if (fallbacks.stream().anyMatch(Objects::isNull) || (request.node() == null && !fallbacks.isEmpty())) {
            throw new IllegalArgumentException("name the first exit in node, and a member in each of the fallbacks");
        }
        machine.useExits(Stream.concat(Stream.ofNullable(request.node()), fallbacks.stream())
                .map(plan()::exitToUse)
                .toList());
        return listAfterChange(List.of());
    }

    public RoutesJson decline(@Nullable String range) {
        return choose(choices -> choices.declining(Objects.requireNonNullElse(range, ""), controlPlane.snapshot()));
    }

    public RoutesJson prefer(@Nullable String host) {
        return choose(choices -> choices.preferring(Objects.requireNonNullElse(host, ""), controlPlane.snapshot()));
    }

    /** @param range null for all choices */
    public RoutesJson reset(@Nullable String range) {
        return choose(choices -> range == null
                ? RouteChoices.NONE
                : choices.resetting(range, controlPlane.snapshot().view()));
    }

    private RoutesJson choose(UnaryOperator<RouteChoices> change) {
        machine.choose(change);
        return listAfterChange(List.of());
    }

    private RoutePlan plan() {
        Snapshot snapshot = controlPlane.snapshot();
        return new RoutePlan(snapshot.view(), snapshot.self());
    }
}
