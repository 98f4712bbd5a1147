package dev.weft.agent.cli;

import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.instance.Service;
import dev.weft.program.command.CliException;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Starts the service. */
@Command(
        name = "up",
        description = "Start the service, now and at every boot, and wait until it is ready.",
        footer = {
            "",
            "'weft init' and 'weft join' do this by themselves, unless told otherwise. Where it runs already,",
            "nothing changes.",
            "Without systemd there is no service: 'weft agent' runs the agent in the foreground.",
            "",
            "Examples:",
            "  weft up",
            "  weft --instance office up",
        })
final class UpCommand extends WeftCommand {
    @Override
    protected void run() {
        AgentPaths paths = paths();
        Optional<Service> service = NextStep.service(paths);
        if (service.isEmpty()) {
            throw new CliException("systemd runs no service for this network here; run the agent in the foreground: "
                    + NextStep.start(paths, command()));
        }
        if (!FolderOwner.isRoot()) {
            throw new CliException("only root may start " + service.get().unit() + ": sudo " + command() + " up");
        }
        requireMembership();
        start(service.get(), out()::println);
    }
}
