package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.cli.command.Restart;
import dev.weft.agent.cli.command.WeftCommand;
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
            "'weft init' and 'weft join' do this by themselves, unless told otherwise. An agent that runs already takes",
            "what has changed in the settings file, and is left alone if that is invalid.",
            "Without systemd there is no service: 'weft agent' runs the agent in the foreground.",
            "",
            "Examples:",
            "  weft up",
            "  weft --instance office up",
        })
public final class UpCommand extends WeftCommand {
    @Override
    protected void run() {
        requireRoot("start the agent");
        requireMembership();
        config();
        Optional<Restart> running = Restart.ofCurrent(this);
        running.ifPresent(agent -> agent.applyFile(out()::println));
        Optional<Service> service = NextStep.service(paths());
        if (service.isPresent()) {
            start(service.get(), out()::println);
        } else if (running.isPresent()) {
            out().println("The agent runs, in the foreground.");
        } else {
            throw new CliException(
                    "systemd runs no service for this network here; run the agent in the foreground",
                    NextStep.start(paths()));
        }
    }
}
