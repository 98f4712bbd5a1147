package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.DryRunOptions;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.http.json.StatusJson;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Ends the report of a fork that a restore has caused. */
@Command(
        name = "accept-fork",
        description = "Confirm that a member was restored, which ends the note about its fork.",
        footer = {
            "",
            "Only an owner can do that, and for itself only if there is no other. A further fork is reported again, and",
            "so are two machines that run with the same keys.",
            "",
            "Example:",
            "  weft accept-fork node1"
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class AcceptForkCommand extends WeftCommand {
    @Parameters(paramLabel = "NODE", description = "The member that you have restored.")
    private String node;

    @Mixin
    private DryRunOptions dryRun;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    protected void run() {
        String path = "/v1/members/" + piece(node, "member") + "/accept-fork";
        if (dryRun.isGiven()) {
            dryRun.show(this, "Accept the fork of " + node + "?", json, path, Map.of());
            return;
        }
        StatusJson status = ask(agent -> agent.post(path, Map.of(), StatusJson.class));
        if (json) {
            printJson(status);
        } else {
            out().println("Accepted the fork of " + node + ". A further one would be reported again.");
        }
    }
}
