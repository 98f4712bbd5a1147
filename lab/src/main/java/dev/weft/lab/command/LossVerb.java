package dev.weft.lab.command;

import dev.weft.lab.Lab;
import dev.weft.lab.process.LabException;
import dev.weft.program.command.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Adds packet loss to one node's link. */
@Command(
        name = "loss",
        description = "Drop that share of what a node sends and receives at random, until 'heal'.",
        footer = {"", "Examples:", "  weft lab loss node2 20", "  weft lab loss node2 0"})
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class LossVerb extends NamedLabVerb {
    @Parameters(index = "0", paramLabel = "NODE", description = "node1, node2, …")
    private String node;

    @Parameters(index = "1", paramLabel = "PERCENT", description = "0 to 100; 0 ends the loss.")
    private int percent;

    @Override
    int run() {
        if (percent < 0 || percent > 100) {
            throw LabException.wrongUsage("a loss is 0 to 100 percent");
        }
        Lab lab = lab();
        int number = NodeNames.of(lab.state()).number(node);
        lab.changeFaults(faults -> faults.withLoss(number, percent));
        out().println("faults: " + lab.state().faults().describe());
        return ExitCode.DONE;
    }
}
