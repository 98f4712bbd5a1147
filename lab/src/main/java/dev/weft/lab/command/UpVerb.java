package dev.weft.lab.command;

import dev.weft.controlplane.planes.PlaneKind;
import dev.weft.lab.Lab;
import dev.weft.lab.LabUp;
import dev.weft.lab.page.LabPage;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.program.command.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Builds a lab. */
@Command(
        name = "up",
        description = "Build a lab: node1 founds a network, the others join it by invite.",
        footer = {
            "",
            "Returns when every node sees all others alive. If a step fails, the lab is removed.",
            "",
            "Examples:",
            "  weft lab up",
            "  weft lab up --nodes 5 --name five",
            "  weft lab up --plane coordinator",
            "  weft lab up --nodes 5 --page    a page with all nodes' views, and buttons that break things",
            "  weft lab up --chat              then: weft lab exec node2 -- weft-chat send hello",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class UpVerb extends NamedLabVerb {
    @Option(
            names = {"-n", "--nodes"},
            paramLabel = "N",
            defaultValue = "3",
            description = "How many nodes, 1 to " + LabUp.MAX_NODES + " (default: ${DEFAULT-VALUE}).")
    private int nodes;

    @Option(
            names = "--chat",
            description = "Run the chat in each node too: a daemon without privileges, which 'weft-chat' finds.")
    private boolean chat;

    @Option(names = "--page", description = "Start the lab's page, as 'weft lab page' does.")
    private boolean page;

    @Option(
            names = "--plane",
            paramLabel = "PLANE",
            defaultValue = "gossip",
            description =
                    "The control plane: gossip or coordinator. A coordinator runs on an extra node of that name, and"
                            + " kill, stop, start, partition and exec know it (default: ${DEFAULT-VALUE}).")
    private PlaneKind plane;

    @Override
    int run() {
        if (plane == PlaneKind.STATIC) {
            throw LabException.wrongUsage("a static plane needs a members file: build the lab with gossip, then use"
                    + " 'weft export' and 'weft plane use static' in its nodes");
        }
        Deadline clock = Deadline.unlimited();
        Lab lab = LabUp.run(folder(), nodes, chat, plane == PlaneKind.COORDINATOR, line -> err().println("  " + line));
        out().println("Lab '%s' is up: %d nodes in %.1f s. Look around: %s"
                .formatted(
                        lab.folder().name(),
                        nodes,
                        clock.elapsedMillis() / 1000.0,
                        commandFor(lab.folder(), "exec") + " node1 -- weft members"));
        if (page) {
            out().println("Its page: " + LabPage.of(lab).url());
        }
        return ExitCode.DONE;
    }
}
