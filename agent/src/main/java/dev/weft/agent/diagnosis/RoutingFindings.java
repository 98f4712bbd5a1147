package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.link.Link;
import dev.weft.agent.link.Links;
import dev.weft.agent.routing.ExitChoice;
import dev.weft.agent.routing.ForwardingFaults;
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
                                    view.owners().contains(snapshot.self()) ? "" : "an owner",
                                    "To approve it",
                                    offer.isExit()
                                            ? "weft exit approve " + router
                                            : "weft route approve " + router + " " + offer.key()));
                })
                .toList();
    }

    /**
     * Whether traffic leaves at the chosen exit.
     *
     * @param status null before the first pass
     */
    public static List<Finding> ofExit(@Nullable NodeId exit, @Nullable RoutingStatus status, Links links) {
        if (exit == null) {
            return List.of();
        }

        View view = links.snapshot().view();
        String fault = exitFault(view, exit, links);
        if (!fault.isEmpty()) {
            return List.of(Code.EXIT_UNUSABLE.found("nothing reaches the internet, because " + fault));
        }
        return List.of(
                status != null && status.usesExit()
                        ? Code.EXIT_IN_USE.found("all traffic for the internet leaves at " + name(view, exit))
                        : Code.EXIT_UNUSABLE.found(
                                "the exit " + name(view, exit)
                                        + " is not fully set up on this machine, so traffic may be blocked or may pass beside it"));
    }

    private static String exitFault(View view, NodeId exit, Links links) {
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
                : ForwardingFaults.statedBy(exit, view).reason(Offer.EXIT).isPresent()
                        ? "the exit " + name + " cannot forward ('weft exit' says why)"
                        : "";
    }

    private static String name(View view, NodeId node) {
        return view.member(node).map(Member::name).orElse(node.shortText());
    }
}
