package dev.weft.lab.command;

import dev.weft.lab.Lab;
import dev.weft.program.command.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Stops agents cleanly. */
@Command(
        name = "stop",
        description = "Stop agents cleanly (SIGTERM). The others show such a node as stopped until it is back.",
        footer = {"", "Examples:", "  weft lab stop node2", "  weft lab stop all"})
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class StopVerb extends NamedLabVerb {
    @Parameters(arity = "1..*", paramLabel = "NODE", description = "node1, node2, …, or all.")
    private List<String> nodes;

    @Override
    int run() {
        Lab lab = lab();
        lab.end(NodeNames.of(lab.state()).numbers(nodes), false);
        return ExitCode.DONE;
    }
}
