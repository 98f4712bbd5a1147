package dev.weft.lab.command;

import dev.weft.lab.Lab;
import dev.weft.lab.process.Deadline;
import dev.weft.program.command.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Starts agents again. */
@Command(
        name = "start",
        description = "Restart agents and any chats after kill or stop, and wait until they respond.",
        footer = {"", "Examples:", "  weft lab start node3", "  weft lab start all"})
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class StartVerb extends NamedLabVerb {
    @Parameters(arity = "1..*", paramLabel = "NODE", description = "node1, node2, …, or all.")
    private List<String> nodes;

    @Override
    int run() {
        Deadline clock = Deadline.unlimited();
        Lab lab = lab();
        List<Integer> numbers = NodeNames.of(lab.state()).numbers(nodes);
        lab.start(numbers);
        out().println("%s after %d ms"
                .formatted(
                        numbers.size() == 1 ? "The agent answers" : numbers.size() + " agents answer",
                        clock.elapsedMillis()));
        return ExitCode.DONE;
    }
}
