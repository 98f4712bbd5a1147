package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.rules.EnforcementReport;
import dev.weft.agent.http.json.LeaveJson;
import dev.weft.agent.http.json.PreviewJson;
import dev.weft.agent.http.json.PreviewRequestJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.instance.Service;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Leaves the network. */
@Command(
        name = "leave",
        description = "Leave the network permanently.",
        footer = {
            "",
            "A new invite is needed to come back; the old keys are put aside then. The service does not start any more.",
            "The command first shows all that would change, and on a terminal it asks. Without one, it needs --yes if the",
            "network would lose more than a plain member: a role, an invite, rules, a route or a guest's gateway.",
            "",
            "Examples:",
            "  weft leave --dry-run",
            "  weft leave --yes",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class LeaveCommand extends WeftCommand {
    @Mixin
    private Confirmation confirmation;

    @Override
    protected void run() {
        confirmation.requireYes(
                preview -> preview.changes().size() > 1, "the network may lose more than a plain member");
        if (!confirmation.ask(
                this,
                PreviewRequestJson.LEAVE,
                "Leave the network permanently. This machine needs a new invite to come back.",
                null)) {
            return;
        }
        PreviewJson preview = confirmation.preview();
        // An agent of an earlier version does not ask the members.
        LeaveJson left =
                preview == null ? null : ask(agent -> agent.post("/v1/leave?confirm=true", Map.of(), LeaveJson.class));
        StatusJson status =
                left != null ? left.status() : ask(agent -> agent.post("/v1/leave", Map.of(), StatusJson.class));
        NextStep.ownService(paths()).ifPresent(Service::disable);
        out().println("Left network " + status.network().name() + " ("
                + status.network().id() + "). To join again, ask for a new invite: " + command() + " join");
        if (left != null && left.known().machines() > 0) {
            out().println(EnforcementReport.text("Known on", left.known()));
        }
    }
}
