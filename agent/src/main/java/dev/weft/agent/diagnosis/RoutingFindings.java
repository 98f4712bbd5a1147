package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Remedies;
import dev.weft.agent.link.Link;
import dev.weft.agent.link.Links;
import dev.weft.agent.routing.ExitChoice;
import dev.weft.agent.routing.RoutingStatus;
import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.program.command.Remedy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the offers, the approvals and the tunnels mean for this machine's routes and its exit. */
public final class RoutingFindings {
    private RoutingFindings() {}

    /** The offers that wait for an approval, as far as this machine can do something about them. */
    public static List<Finding> ofOffers(Snapshot snapshot) {
        View view = snapshot.view();
        return OfferedRoute.in(view).stream()
                .filter(route -> !route.isApproved())
                .filter(route ->
                        route.router().equals(snapshot.self()) || view.owners().contains(snapshot.self()))
                .map(route -> {
                    Offer offer = route.offer();
                    String router = view.member(route.router())
                            .map(member -> Names.argument(member, view))
                            .orElse(route.router().shortText());
                    return Code.ROUTE_UNAPPROVED
                            .found(name(view, route.router()) + " offers " + (offer.isExit() ? "an exit" : offer.key())
                                    + ", which waits for an owner's approval")
                            .mendedBy(Remedy.on(
                                    Remedies.anOwner(snapshot),
                                    "To approve it",
                                    offer.isExit()
                                            ? "weft exit approve " + router
                                            : "weft route approve " + router + " " + offer.key()));
                })
                .toList();
    }

    /**
     * Whether traffic leaves at one of the chosen exits.
     *
     * @param status null before the first pass
     */
    public static List<Finding> ofExit(List<NodeId> chosen, @Nullable RoutingStatus status, Links links) {
        NodeId exit = RoutingStatus.exitAmong(chosen, status);
        if (exit == null) {
            return List.of();
        }

        View view = links.snapshot().view();
        if (!exitFault(view, exit, status, links).isEmpty()) {
            Finding unusable = Code.EXIT_UNUSABLE.found("nothing reaches the internet, because "
                    + chosen.stream()
                            .map(each -> exitFault(view, each, status, links))
                            .filter(fault -> !fault.isEmpty())
                            .collect(Collectors.joining(", and ")));
            return List.of(
                    addingSpare(chosen, status, links).map(unusable::mendedBy).orElse(unusable));
        }
        String standIn = exit.equals(chosen.get(0)) ? "" : ", which stands in for " + name(view, chosen.get(0));
        return List.of(
                status != null && status.usesExit()
                        ? Code.EXIT_IN_USE.found("all traffic for the internet leaves at " + name(view, exit) + standIn)
                        : Code.EXIT_UNUSABLE.found(
                                "the exit " + name(view, exit)
                                        + " is not fully set up on this machine, so traffic may be blocked or may pass beside it"));
    }

    /**
     * An exit reads the traffic, so only the user may add one. The command would refuse those that are none any more.
     */
    private static Optional<Remedy> addingSpare(List<NodeId> chosen, @Nullable RoutingStatus status, Links links) {
        View view = links.snapshot().view();
        Topology topology = Topology.of(view, links.snapshot().self(), 0);
        List<NodeId> kept = chosen.stream()
                .filter(topology::isExit)
                .limit(ExitChoice.MAX_EXITS - 1)
                .toList();
        return view.members().stream()
                .filter(spare -> topology.isExit(spare.id()) && !chosen.contains(spare.id()))
                .filter(spare -> spare.status().isPresent()
                        && exitFault(view, spare.id(), status, links).isEmpty())
                .findFirst()
                .map(spare -> Remedy.here(
                        "To let " + spare.name() + " take over",
                        Stream.concat(kept.stream().flatMap(exit -> view.member(exit).stream()), Stream.of(spare))
                                .map(exit -> Names.argument(exit, view))
                                .collect(Collectors.joining(" ", "weft exit use ", ""))));
    }

    private static String exitFault(View view, NodeId exit, @Nullable RoutingStatus status, Links links) {
        String name = name(view, exit);
        if (exit.equals(ExitChoice.UNREADABLE)) {
            return "the file '" + ExitChoice.FILE + "' in the state folder does not say which exit to use";
        } else if (view.member(exit).filter(MemberNames::isCurrent).isEmpty()) {
            return "the exit " + name + " is no longer a member, and no machine has taken its place";
        } else if (!Topology.of(view, exit, 0).isExit()) {
            return name + " is no longer an approved exit";
        }
        boolean isDown = view.member(exit)
                .filter(member -> links.to(member).state() == Link.State.DOWN)
                .isPresent();
        return isDown
                ? "the exit " + name + " does not answer"
                : OfferedRoute.in(view).stream()
                        .filter(route ->
                                route.router().equals(exit) && route.offer().isExit())
                        .flatMap(route -> RoutingStatus.obstacle(route, view, status).stream())
                        .map(reason -> "the exit " + name + " cannot forward: " + reason)
                        .findFirst()
                        .orElse("");
    }

    private static String name(View view, NodeId node) {
        return view.member(node).map(Member::name).orElse(node.shortText());
    }
}
