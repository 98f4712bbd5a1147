package dev.weft.lab.command;

import dev.weft.lab.Lab;
import dev.weft.lab.network.Faults;
import dev.weft.lab.process.LabException;
import dev.weft.program.command.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Adds latency to one node's link. */
@Command(
        name = "delay",
        description = "Delay packets to a node until 'heal'. Needs netem in the kernel.",
        footer = {"", "Examples:", "  weft lab delay node2 200", "  weft lab delay node2 0"})
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class DelayVerb extends NamedLabVerb {
    @Parameters(index = "0", paramLabel = "NODE", description = "node1, node2, …")
    private String node;

    @Parameters(
            index = "1",
            paramLabel = "MILLISECONDS",
            description = "0 to " + Faults.MAX_DELAY_MILLIS + ", for each round trip; 0 ends the delay.")
    private int millis;

    @Override
    int run() {
        if (millis < 0 || millis > Faults.MAX_DELAY_MILLIS) {
            throw LabException.wrongUsage("a delay is 0 to " + Faults.MAX_DELAY_MILLIS + " ms");
        }
        Lab lab = lab();
        int number = NodeNames.of(lab.state()).number(node);
        lab.changeFaults(faults -> faults.withDelay(List.of(number), millis));
        out().println("faults: " + lab.state().faults().describe());
        return ExitCode.DONE;
    }
}
