package dev.weft.agent.cli.plane;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.plane.PlaneCheckJson;
import dev.weft.program.command.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares another control plane with what this machine knows. */
@Command(
        name = "check",
        description = "Show what another control plane would change here; change nothing.",
        footer = {
            "",
            "Exit code 1 when that plane could not be used now.",
            "",
            "Examples:",
            "  weft plane check static --file /media/stick/members",
            "  weft plane check coordinator",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class PlaneCheckCommand extends WeftCommand {
    @Mixin
    private PlaneOptions plane;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    protected void run() {
        PlaneCheckJson check = ask(Api.checkPlane(plane.request(null)));
        if (json) {
            printJson(check);
        } else {
            print(check);
        }
        if (!check.lacks().isEmpty()) {
            endWith(ExitCode.FAILED);
        }
    }

    private void print(PlaneCheckJson check) {
        out().println(check.plane() + (check.source() == null ? "" : " (" + check.source() + ")") + " knows "
                + check.members() + (check.members() == 1 ? " member" : " members")
                + (check.asOf() == null ? "" : ", as of " + TimeText.local(check.asOf())));
        check.changes().forEach(change -> out().println("  " + change.name() + " " + change.text()));
        if (!check.lacks().isEmpty()) {
            out().println("It cannot be used: it lacks " + String.join(", ", check.lacks())
                    + ". Write a new file with 'weft export'.");
        } else if (check.changes().isEmpty()) {
            out().println("No member, address or key would change.");
        }
    }
}
