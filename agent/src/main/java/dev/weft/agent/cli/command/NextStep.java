package dev.weft.agent.cli.command;

import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.finding.Code;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.instance.Service;
import dev.weft.program.command.Remedy;
import java.util.Optional;

/** Suggests the command that starts an agent: as a service if the machine has one, else in the foreground. */
public final class NextStep {
    private NextStep() {}

    /** The service for a network whose files are in the standard locations. */
    public static Optional<Service> service(AgentPaths paths) {
        return paths.instance().flatMap(Service::of);
    }

    /** The service, when this user may start it. */
    public static Optional<Service> ownService(AgentPaths paths) {
        return FolderOwner.isRoot() ? service(paths) : Optional.empty();
    }

    /** For an agent of another version. One in the foreground has to be stopped by whoever started it. */
    public static Remedy upgrade(AgentPaths paths) {
        return service(paths).isPresent() ? Code.AGENT_OUTDATED.remedy() : Remedy.PERSON;
    }

    public static Remedy start(AgentPaths paths) {
        return Remedy.here("To start the agent", service(paths).isPresent() ? "weft up" : "weft agent");
    }
}
