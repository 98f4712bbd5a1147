package dev.weft.agent.cli.manual;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.program.command.UsageText;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Shows a command's help; many users expect a {@code help} verb. */
@Command(
        name = "help",
        description = "Show the help of a command, as 'weft COMMAND --help' does.",
        footer = {"", "Examples:", "  weft help --all", "  weft help invite list"})
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class HelpCommand extends WeftCommand {
    /** The key of the help's section that {@code --all} shows in place of the common commands. */
    public static final String ALL_COMMANDS = "allCommands";

    @Parameters(paramLabel = "COMMAND", arity = "0..*", description = "Which one; none: the common ones are listed.")
    private List<String> names = List.of();

    @Option(names = "--all", description = "List all commands.")
    private boolean isAll;

    @Override
    protected void run() {
        CommandLine command = commandLine().getParent();
        if (isAll) {
            Map<String, IHelpSectionRenderer> sections = command.getHelpSectionMap();
            sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, sections.get(ALL_COMMANDS));
        }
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
