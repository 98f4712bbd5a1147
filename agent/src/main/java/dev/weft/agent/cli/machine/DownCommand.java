package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.daemon.AgentLauncher;
import dev.weft.agent.http.client.AgentNotRunningException;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.instance.Service;
import picocli.CommandLine.Command;

/** Removes the interface. */
@Command(
        name = "down",
        description = "Stop the agent, and remove the interface and everything else that it set up.",
        footer = {
            "",
            "The machine stays a member: 'weft up' brings it back, as does the next start of the machine. Until then the",
            "others show it as dead.",
            "",
            "Example:",
            "  weft down",
        })
public final class DownCommand extends WeftCommand {
    @Override
    protected void run() {
        acceptAnyAgent();
        String name;
        boolean wasThere = true;
        try {
            name = ask(Api.down()).interfaceName();
        } catch (AgentNotRunningException e) {
            // Otherwise the service would keep retrying.
            NextStep.ownService(paths()).ifPresent(Service::stop);
            // An agent that stopped or crashed leaves its interface behind, so this must work without an agent.
            AgentConfig config = config();
            name = config.interfaceName();
            wasThere = AgentLauncher.takeDown(paths(), config);
        }
        if (wasThere) {
            out().println("Took " + name + " away.");
            lines(NextStep.start(paths())).forEach(out()::println);
        } else {
            out().println("There is no " + name + ": nothing is left to take away.");
        }
    }
}
