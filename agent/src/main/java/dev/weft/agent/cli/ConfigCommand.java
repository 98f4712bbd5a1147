package dev.weft.agent.cli;

import dev.weft.agent.cli.command.WeftCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

/** Groups the subcommands for the settings. */
@Command(
        name = "config",
        description = "Check the settings.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = ConfigCheckCommand.class,
        footer = {"", "Examples:", "  weft config check", "  weft config check new.toml"})
final class ConfigCommand extends WeftCommand {
    @Override
    protected void run() {
        throw new ParameterException(commandLine(), "say what to do: 'weft config check'");
    }
}
