package dev.weft.lab.command;

import dev.weft.lab.Lab;
import dev.weft.program.command.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Makes a new member of a node that has left. */
@Command(
        name = "join",
        description = "Let a node that has left join again, as a new member with new keys.",
        footer = {"", "Example:", "  weft lab join node3"})
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class JoinVerb extends NamedLabVerb {
    @Parameters(paramLabel = "NODE", description = "node1, node2, …")
    private String node;

    @Override
    int run() {
        Lab lab = lab();
        lab.join(new NodeNames(lab.state().nodes().size()).number(node));
        return ExitCode.DONE;
    }
}
