package dev.weft.agent.cli.inventory;

import dev.weft.agent.cli.command.WeftCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

/** Groups the commands that the Ansible role runs. */
@Command(
        name = "inventory",
        description = "Make this machine or the network what an inventory says; the Ansible role runs this.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {HostCommand.class, AdmitCommand.class, NetworkCommand.class},
        footer = {
            "",
            "Each command reads JSON from standard input, asks nothing, and fails if a difference stays. What the",
            "inventory does not mention is listed, and stays in force unless it says \"prune\": true.",
            "",
            "Example:",
            "  weft inventory host --dry-run < host.json",
        })
public final class InventoryCommand extends WeftCommand {
    @Override
    protected void run() {
        throw new ParameterException(commandLine(), "say what to compare: host, invite or network");
    }
}
