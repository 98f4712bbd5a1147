package dev.weft.agent.cli.routing;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.cli.command.ScreenOptions;
import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.http.client.Api;
import dev.weft.controlplane.routing.Offer;
import picocli.CommandLine.Mixin;

/** A command that offers, approves or withdraws a route or an exit. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
abstract class RouteDecisionCommand extends DecidingCommand {

    @Mixin
    private ScreenOptions output;

    final void offer(RoutesJson.Request request) {
        propose("Offer " + subject(request), Api.offerRoute(request)).then(answer -> show(answer, request));
    }

    final void approve(RoutesJson.Request request) {
        propose("Approve " + subject(request), Api.approveRoute(request)).then(answer -> show(answer, request));
    }

    /** Withdraws an offer or an approval. A withdrawn approval closes the route only where it is confirmed. */
    final void remove(RoutesJson.Request request) {
        Proposal<RoutesJson> proposal = propose("Withdraw " + subject(request), Api.removeRoute(request));
        if (request.node() != null) {
            proposal.confirmedAt(Api.enforcementOfAll());
        }
        proposal.then(answer -> {
            if (request.node() != null) {
                out().println("Withdrawn. " + proposal.report().text());
            }
            if (answer.routes().stream()
                    .anyMatch(route -> !isExit(request) || route.range().equals(Offer.EXIT_KEY))) {
                show(answer, request);
            }
            if (request.node() == null) {
                out().println("Removed " + subject(request));
            }
        });
    }

    private void show(RoutesJson answer, RoutesJson.Request request) {
        RoutesCommand.print(answer, isExit(request), output, this);
    }

    private static boolean isExit(RoutesJson.Request request) {
        return Offer.EXIT_KEY.equals(request.range());
    }

    private static String subject(RoutesJson.Request request) {
        return (isExit(request) ? "the exit" : "the route to " + request.range()) + " through "
                + (request.node() == null ? "this machine" : request.node()) + ".";
    }
}
