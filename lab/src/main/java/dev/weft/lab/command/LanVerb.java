package dev.weft.lab.command;

import dev.weft.lab.Lab;
import dev.weft.program.command.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Makes a network behind some nodes. */
@Command(
        name = "lan",
        description = "Give nodes a LAN of their own, with a plain host at 192.168.1.20 that answers pings.",
        footer = {
            "",
            "Each use makes another LAN with the same range, 192.168.1.0/24. A node can be in one.",
            "",
            "Example:",
            "  weft lab lan node2 node3",
            "  weft lab exec node2 -- weft route add 192.168.1.0/24",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class LanVerb extends NamedLabVerb {
    @Parameters(arity = "1..*", paramLabel = "NODE", description = "node1, node2, …, or all.")
    private List<String> nodes;

    @Override
    int run() {
        Lab lab = lab();
        out().println(lab.addLan(NodeNames.of(lab.state()).numbers(nodes)));
        return ExitCode.DONE;
    }
}
