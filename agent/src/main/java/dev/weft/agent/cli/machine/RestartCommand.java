package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.FormerMembership;
import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.cli.command.Restart;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.instance.Service;
import dev.weft.program.command.CliException;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Restarts the agent. */
@Command(
        name = "restart",
        description = "Restart the agent; its tunnels stay up.",
        footer = {
            "",
            "An agent is left alone if the settings are invalid. One that runs in the foreground starts again within its",
            "process, and so does that of an ephemeral member, which would otherwise leave. Those keep their version.",
            "",
            "Example:",
            "  weft restart",
        })
public final class RestartCommand extends WeftCommand {
    @Override
    protected void run() {
        requireRoot("restart the agent");
        acceptAnyAgent();
        requireMembership();
        config();
        Optional<Service> service = NextStep.service(paths());
        if (service.isEmpty() || isEphemeral()) {
            Restart.ofCurrent(this)
                    .orElseThrow(() -> cannot(service.isPresent()))
                    .run();
            out().println("The agent has started again.");
            return;
        }
        // The running agent can fall back to its former settings, which a new process could not.
        Restart.ofCurrent(this).ifPresent(agent -> agent.applyFile(out()::println));
        waiting("for the agent to stop", () -> {
            service.get().stop();
            return service;
        });
        start(service.get(), out()::println);
    }

    private boolean isEphemeral() {
        return FormerMembership.ask(paths()).isPresent()
                && ask(Api.members()).members().stream()
                        .anyMatch(member -> member.self() && member.ephemeralSeconds() != null);
    }

    private CliException cannot(boolean isEphemeral) {
        if (FormerMembership.ask(paths()).isEmpty()) {
            return new CliException("no agent answers", NextStep.start(paths()));
        }
        return new CliException("the agent is of another version, and has to be stopped and started"
                + (isEphemeral
                        ? ", which would make this ephemeral member leave"
                        : " where it runs in the foreground"));
    }
}
