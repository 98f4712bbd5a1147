package dev.weft.agent.cli;

import dev.weft.agent.cli.command.FormerNetwork;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.InstanceConverter;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.instance.InstanceException;
import dev.weft.program.command.CliException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Migrates the state of version 0.1 and reports the result; every other command run as root does so implicitly. */
@Command(
        name = "take-over",
        hidden = true,
        description = "Move the network that version 0.1 kept in /var/lib/weft itself into a folder of its own.",
        footer = {
            "",
            "Run by the package's installation. Does nothing where nothing is left to move.",
            "",
            "Examples:",
            "  weft take-over",
            "  weft take-over --as office      where a network named weft is there already",
        })
final class TakeOverCommand extends WeftCommand {
    @Option(
            names = "--as",
            paramLabel = "NAME",
            converter = InstanceConverter.class,
            description = "The instance that it becomes (default: weft).")
    private @Nullable String name;

    @Override
    protected void run() {
        if (!FolderOwner.isRoot()) {
            throw new InstanceException("only root may move a network's state: run this with sudo");
        }
        if (!FormerNetwork.STATE.hasLegacyState()) {
            if (name != null) {
                throw new CliException("nothing is left to take over, so there is no new instance " + name);
            }
            out().println("Nothing is left to take over.");
            return;
        }
        String instance = Objects.requireNonNullElse(name, AgentPaths.DEFAULT_INSTANCE);
        AgentPaths paths = AgentPaths.ofInstance(instance);
        FormerNetwork.STATE.moveTo(paths.stateFolder(), FolderOwner.find());
        out().println("The network in " + AgentPaths.STATE_BASE + " is instance " + instance + " now, in "
                + paths.stateFolder() + ".");
    }
}
