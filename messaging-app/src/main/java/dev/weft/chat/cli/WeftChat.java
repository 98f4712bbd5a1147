package dev.weft.chat.cli;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.cli.command.ChatFolders;
import dev.weft.chat.cli.command.DaemonFile;
import dev.weft.chat.cli.command.Invocation;
import dev.weft.chat.cli.command.PlaceOptions;
import dev.weft.chat.cli.people.PersonCommand;
import dev.weft.chat.cli.text.ErrorText;
import dev.weft.chat.terminal.TerminalInterface;
import dev.weft.program.command.CliException;
import dev.weft.program.command.ExitCode;
import dev.weft.program.command.MachineZone;
import dev.weft.program.command.ProgramContext;
import dev.weft.program.command.ProgramOptions;
import dev.weft.program.command.Remedy;
import dev.weft.program.command.WrongUsage;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Mixin;

/** The {@code weft-chat} command. */
@Command(
        name = "weft-chat",
        description = "A chat between the machines of a Weft network, without a server.",
        versionProvider = Version.class,
        // One line per command.
        subcommands = {
            SetupCommand.class,
            RunCommand.class,
            SendCommand.class,
            DirectCommand.class,
            RoomCommand.class,
            PersonCommand.class,
            LogCommand.class,
            SearchCommand.class,
            FollowCommand.class,
            ExportCommand.class,
            StatusCommand.class,
            MembersCommand.class,
            ExplainCommand.class,
            GetCommand.class,
            RemoveCommand.class,
            MuteCommand.class,
            QuietCommand.class,
            PageCommand.class,
            CompletionCommand.class,
            HelpCommand.class,
        },
        footer = {
            "",
            "Without a command it opens the chat in the terminal.",
            "Exit codes: 0 done, 1 failed, 2 wrong usage.",
            "",
            "Examples:",
            "  sudo weft-chat setup            run the daemon for you, now and at every boot",
            "  weft-chat send \"hello\"          to Everyone",
            "  weft-chat dm node2 \"psst\"       a direct message",
            "  weft-chat log                   the newest messages",
            "  weft-chat                       open the chat in this terminal",
        })
public final class WeftChat extends ProgramContext implements Callable<Integer>, Invocation {

    private static final String INSTANCE = "WEFT_INSTANCE";
    private static final Pattern INSTANCE_NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,29}[a-z0-9])?");

    @Mixin
    private final PlaceOptions place = new PlaceOptions();

    @Mixin
    final ProgramOptions options = new ProgramOptions();

    WeftChat(InputStream input, Map<String, String> environment) {
        super(input, environment);
    }

    public static void main(String[] arguments) {
        // Some locales have their own digits, which other programs cannot parse.
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        MachineZone.adopt();
        CommandLine commandLine = commandLine(System.in, System.getenv());
        // Wrap the stream directly: a writer around another writer would not notice that the reader has gone.
        commandLine.setOut(new PrintWriter(System.out, true, StandardCharsets.UTF_8));
        int exitCode = commandLine.execute(arguments);
        // Flushes any unterminated last line and detects lost output, for example on a full disk.
        boolean isLost = commandLine.getOut().checkError();
        System.exit(exitCode == ExitCode.DONE && isLost ? ExitCode.FAILED : exitCode);
    }

    /** The whole command, ready to execute; its output can be set to any writer. */
    public static CommandLine commandLine(InputStream input, Map<String, String> environment) {
        return WrongUsage.reportIn(new CommandLine(new WeftChat(input, environment)), Map.of())
                .setExecutionExceptionHandler((e, commandLine, parsed) -> {
                    commandLine.getErr().println("weft-chat: " + ErrorText.of(e));
                    if (e instanceof Remedy.Known known) {
                        known.remedy().lines(Remedy.needsSudo(environment)).forEach(commandLine.getErr()::println);
                    }
                    return ExitCode.FAILED;
                })
                // "@bob" is a mention, not the argument file 'bob'.
                .setExpandAtFiles(false)
                .setUsageHelpWidth(110)
                .setCaseInsensitiveEnumValuesAllowed(true);
    }

    @Override
    public Integer call() throws Exception {
        TerminalInterface.run(new DaemonFile(stateFolder(null, null))
                .read(ChatCommand.setup(this, stateFolder(null, null), instance(null))));
        return ExitCode.DONE;
    }

    /** Taken from the option (after or before the subcommand), then the environment, then the default location. */
    @Override
    public Path stateFolder(@Nullable Path option, @Nullable String network) {
        if (option != null) {
            return option;
        }
        if (place.state != null) {
            return place.state;
        }
        String chosen = environment.getOrDefault("WEFT_CHAT_STATE", "");
        if (!chosen.isEmpty()) {
            return Path.of(chosen);
        }
        String name = instance(network);
        String states = environment.getOrDefault("XDG_STATE_HOME", "");
        String home = environment.getOrDefault("HOME", "");
        if (states.isEmpty() && home.isEmpty()) {
            throw new CliException("there is no $HOME: name a state folder with --state");
        }
        return ChatFolders.find(states.isEmpty() ? ChatFolders.statesIn(Path.of(home)) : Path.of(states), name);
    }

    /**
     * Selects one of this machine's networks: from the option (after or before the subcommand), then the environment.
     */
    @Override
    public String instance(@Nullable String option) {
        String named = option != null
                ? option
                : place.instance != null ? place.instance : environment.getOrDefault(INSTANCE, "");
        String name = named.isEmpty() ? ChatFolders.DEFAULT_INSTANCE : named;
        if (!INSTANCE_NAME.matcher(name).matches()) {
            throw new CliException(
                    "'" + name + "' is not a valid instance name: 1 to 31 lower-case letters, digits and '-'");
        }
        return name;
    }
}
