package dev.weft.lab.command;

import dev.weft.lab.Lab;
import dev.weft.program.command.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Kills agents with SIGKILL. */
@Command(
        name = "kill",
        description = "Crash agents (SIGKILL). The node's interface stays as it is, except with --host.",
        footer = {
            "",
            "Examples:",
            "  weft lab kill node3",
            "  weft lab kill --host node2 node3",
            "  weft lab kill --chat node2"
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class KillVerb extends NamedLabVerb {
    @Parameters(arity = "1..*", paramLabel = "NODE", description = "node1, node2, …, or all.")
    private List<String> nodes;

    @Option(names = "--host", description = "A power cut: everything in the node ends, its interface too.")
    private boolean host;

    @Option(names = "--chat", description = "Only the chat crashes; the agent keeps running.")
    private boolean chat;

    @Override
    int run() {
        Lab lab = lab();
        List<Integer> numbers = NodeNames.of(lab.state()).numbers(nodes);
        if (host) {
            numbers.forEach(lab::cutPower);
        } else if (chat) {
            lab.endChats(numbers, true);
        } else {
            lab.end(numbers, true);
        }
        return ExitCode.DONE;
    }
}
