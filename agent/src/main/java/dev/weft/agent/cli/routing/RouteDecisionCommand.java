package dev.weft.agent.cli.routing;

import dev.weft.agent.cli.command.DryRunOptions;
import dev.weft.agent.cli.command.OverrideOption;
import dev.weft.agent.cli.rules.EnforcementReport;
import dev.weft.agent.http.json.RoutesJson;
import dev.weft.controlplane.routing.Offer;
import picocli.CommandLine.Mixin;

/** A command that offers, approves or withdraws a route or an exit. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
abstract class RouteDecisionCommand extends RoutesCommand {
    @Mixin
    private DryRunOptions dryRun;

    @Mixin
    private OverrideOption override;

    final void offer(RoutesJson.Request request) {
        decide("Offer", PATH, request, false);
    }

    final void approve(RoutesJson.Request request) {
        decide("Approve", PATH + "/approve", request, false);
    }

    /** Withdraws an offer or an approval. A withdrawn approval closes the route only where it is confirmed. */
    final void remove(RoutesJson.Request request) {
        decide("Withdraw", PATH + "/remove", request, request.node() != null);
    }

    private void decide(String verb, String path, RoutesJson.Request request, boolean closes) {
        boolean isExit = Offer.EXIT_KEY.equals(request.range());
        if (dryRun.isGiven()) {
            String subject = (isExit ? "the exit" : "the route to " + request.range()) + " through "
                    + (request.node() == null ? "this machine" : request.node());
            dryRun.show(this, verb + " " + subject + "?", output.isJson(), path, request);
            return;
        }
        RoutesJson answer = post(override.on(path), request);
        if (closes) {
            EnforcementReport report = EnforcementReport.awaitAll(this);
            if (output.isJson()) {
                printJson(report.addTo(answer));
                return;
            }
            out().println("Withdrawn. " + report.text());
        }
        show(answer, isExit);
    }
}
