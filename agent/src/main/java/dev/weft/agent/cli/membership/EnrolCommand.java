package dev.weft.agent.cli.membership;

import dev.weft.agent.AgentPaths;
import dev.weft.agent.cli.command.Enrolled;
import dev.weft.agent.cli.command.EnrolledText;
import dev.weft.agent.cli.command.FormerMembership;
import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.instance.Service;
import dev.weft.program.command.CliException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * The common part of founding and joining: moves a former network aside, and starts the service if the machine has one.
 */
abstract class EnrolCommand extends WeftCommand {
    @Option(
            names = "--no-start",
            description = "Do not start the service: for machine images, or to start it later with 'weft up'.")
    private boolean noStart;

    @Option(names = "--json", description = "Print JSON, before the service starts.")
    private boolean json;

    /** Makes this machine a member. */
    abstract Enrolled enrol(AgentPaths paths);

    /** A one-line summary of the result. */
    abstract String headline(Enrolled enrolled);

    /** What to do once the agent runs; may be empty. */
    abstract String afterwards();

    final void enrolAndStart() {
        AgentPaths paths = paths();
        Path state = paths.stateFolder();
        boolean mayWrite =
                FolderOwner.isRoot() || Files.isWritable(Files.exists(state) ? state : state.resolveSibling(""));
        if (paths.instance().isPresent() && !mayWrite) {
            throw new CliException("this user may not write to " + state + ": use sudo, or name a folder of"
                    + " your own with --state");
        }
        Optional<Service> service = NextStep.ownService(paths);
        Optional<Path> aside = FormerMembership.putAside(paths, service);
        Enrolled enrolled = enrol(paths);
        if (json) {
            printJson(enrolled);
        } else {
            out().println(headline(enrolled));
            EnrolledText.print(out(), enrolled);
            aside.ifPresent(
                    folder -> out().println("  put aside   " + folder + ": the network that this machine was in"));
        }
        boolean starts = service.isPresent() && !noStart;
        if (starts) {
            start(service.get(), line -> {
                if (!json) {
                    out().println("  " + line);
                }
            });
        }
        if (!json) {
            if (!starts) {
                out().println("Next: start the agent: " + NextStep.start(paths, command()));
            }
            if (!afterwards().isEmpty()) {
                out().println((starts ? "Next: " : "Then ") + afterwards());
            }
        }
    }
}
