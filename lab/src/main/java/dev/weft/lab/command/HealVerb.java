package dev.weft.lab.command;

import dev.weft.lab.network.Faults;
import dev.weft.program.command.ExitCode;
import picocli.CommandLine.Command;

/** Clears all faults. */
@Command(
        name = "heal",
        description = "End all partitions, losses and delays. Killed agents stay down, and NATs stay.",
        footer = {"", "Example:", "  weft lab heal"})
final class HealVerb extends NamedLabVerb {

    @Override
    int run() {
        lab().changeFaults(faults -> Faults.NONE);
        return ExitCode.DONE;
    }
}
