package dev.weft.agent.cli.manual;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.program.command.UsageText;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Shows a command's help; many users expect a {@code help} verb. */
@Command(
        name = "help",
        description = "Show the help of a command, as 'weft COMMAND --help' does.",
        footer = {"", "Examples:", "  weft help", "  weft help invite list"})
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class HelpCommand extends WeftCommand {
    @Parameters(paramLabel = "COMMAND", arity = "0..*", description = "Which one; none: all are listed.")
    private List<String> names = List.of();

    @Override
    protected void run() {
        CommandLine command = commandLine().getParent();
        for (String name : names) {
            CommandLine part = command.getSubcommands().get(name);
            if (part == null) {
                throw new ParameterException(
                        command,
                        "unknown command '" + name + "'"
                                + UsageText.didYouMean(
                                        name, command.getSubcommands().keySet()));
            }
            command = part;
        }
        command.usage(out());
    }
}
