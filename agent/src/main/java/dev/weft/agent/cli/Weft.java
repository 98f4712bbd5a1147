package dev.weft.agent.cli;

import dev.weft.agent.cli.command.Locations;
import dev.weft.agent.cli.command.RootCommand;
import dev.weft.agent.cli.command.Version;
import dev.weft.agent.cli.text.PathConverter;
import dev.weft.program.command.ExitCode;
import dev.weft.program.command.MachineZone;
import dev.weft.program.command.ProgramContext;
import dev.weft.program.command.ProgramOptions;
import dev.weft.program.command.Terminal;
import dev.weft.program.command.WrongUsage;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code weft} command. */
@Command(
        name = "weft",
        description = "Joins Linux machines into one encrypted network that no server runs.",
        synopsisSubcommandLabel = "COMMAND",
        versionProvider = Version.class,
        footer = {
            "",
            "Exit codes: 0 done, 1 failed, 2 wrong usage or settings.",
            "",
            "Examples:",
            "  weft init --network office      create a network on this machine",
            "  weft invite                     print a token for one more machine",
            "  weft join                       join with such a token",
            "  weft members                    list the members and their status",
            "  weft replace cloud              put a new machine into the place of a lost one",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class Weft extends ProgramContext implements Runnable, RootCommand {
    private static final Set<String> VERSION = Set.of("--version", "-V");

    /** The nearest spelling would mislead: that of "remove" is "recover". */
    private static final Map<String, String> SYNONYMS = Map.of(
            "remove", "revoke",
            "delete", "revoke",
            "rm", "revoke",
            "add", "invite",
            "list", "members",
            "peers", "members",
            "rename", "config set name",
            "start", "up",
            "stop", "down");

    @Mixin
    private Locations locations;

    @Spec
    private CommandSpec spec;

    @Mixin
    ProgramOptions options;

    Weft(InputStream input, Map<String, String> environment) {
        super(input, environment);
    }

    public static void main(String[] arguments) {
        // Some locales have their own digits, which other programs cannot parse.
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        MachineZone.adopt();
        // Wrap the stream directly: through another writer, it would not detect that the reader has gone.
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        int exitCode = execute(out, arguments);
        // Only whole lines are flushed automatically; this flushes the rest and reports whether output was lost.
        if (out.checkError() && exitCode == ExitCode.DONE && !Terminal.isPipe(Terminal.OUTPUT)) {
            System.err.println("weft: standard output could not be written completely");
            exitCode = ExitCode.FAILED;
        }
        System.exit(exitCode);
    }

    private static int execute(PrintWriter out, String... arguments) {
        if (arguments.length == 1 && VERSION.contains(arguments[0])) { // fast path for a common call
            out.println(Version.line());
            return ExitCode.DONE;
        }
        Locations ofAgent = PlainAgent.asked(arguments);
        if (ofAgent != null) {
            return PlainAgent.run(ofAgent, System.getenv(), new PrintWriter(System.err, true, StandardCharsets.UTF_8));
        }
        return commandLine(System.in, System.getenv(), Subcommands.of(arguments))
                .setOut(out)
                .execute(arguments);
    }

    /** The whole command, ready to execute; its output can be set to any writer. */
    public static CommandLine commandLine(InputStream input, Map<String, String> environment) {
        return commandLine(input, environment, Subcommands.ALL);
    }

    static CommandLine commandLine(InputStream input, Map<String, String> environment, Subcommands subcommands) {
        CommandLine weft = new CommandLine(new Weft(input, environment));
        subcommands.addTo(weft); // the settings below apply only to commands already added
        return WrongUsage.reportIn(weft, SYNONYMS)
                .setExecutionExceptionHandler(new Failure())
                .registerConverter(Path.class, new PathConverter())
                // A name or a path that begins with @ does not mean a file with further arguments.
                .setExpandAtFiles(false)
                // A network may share its name with a command, as in --instance lab.
                .setAllowSubcommandsAsOptionParameters(true)
                .setHelpFactory(CommandHelp::new)
                .setUsageHelpWidth(110)
                .setCaseInsensitiveEnumValuesAllowed(true);
    }

    @Override
    public void run() {
        CommandLine weft = spec.commandLine();
        if (!isWatched()) {
            throw new ParameterException(weft, "no command given");
        }
        weft.usage(weft.getOut());
    }

    @Override
    public Locations locations() {
        return locations;
    }

    @Override
    public boolean isInteractive() {
        return input.equals(System.in) && Terminal.is(Terminal.INPUT);
    }

    @Override
    public boolean isWatched() {
        return input.equals(System.in)
                && IntStream.of(Terminal.INPUT, Terminal.OUTPUT, Terminal.ERRORS)
                        .anyMatch(Terminal::is);
    }
}
