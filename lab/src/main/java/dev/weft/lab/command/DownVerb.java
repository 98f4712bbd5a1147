package dev.weft.lab.command;

import dev.weft.lab.LabDown;
import dev.weft.lab.Requirements;
import dev.weft.program.command.ExitCode;
import picocli.CommandLine.Command;

/** Removes a lab. */
@Command(
        name = "down",
        description = "Remove the lab: processes, networks, files. Also what a crashed 'up' left behind.",
        footer = {"", "Examples:", "  weft lab down", "  weft lab down --name five"})
final class DownVerb extends NamedLabVerb {

    @Override
    int run() {
        Requirements.check();
        out().println(
                        LabDown.run(folder())
                                ? "Lab '%s' is gone.".formatted(folder().name())
                                : "There is no lab '%s'.".formatted(folder().name()));
        return ExitCode.DONE;
    }
}
