package dev.weft.chat.cli;

import dev.weft.chat.agent.AgentException;
import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.cli.command.ChatFolders;
import dev.weft.chat.cli.command.DaemonFile;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.chat.text.SafeText;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Remedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Makes a user's daemon a service. */
@Command(
        name = "setup",
        description = "Run a user's daemon now and at every boot.",
        footer = {
            "",
            "Needs root. The user keeps their identity and history, and a daemon that runs is taken over with its options.",
            "The daemon gets the group weft-chat, with which it reads the members and announces itself.",
            "",
            "Examples:",
            "  sudo weft-chat setup",
            "  sudo weft-chat setup --user ann -- --keep-days 365",
            "  sudo weft-chat setup --remove",
        })
final class SetupCommand extends ChatCommand {
    private static final int MAX_POLLS = 600;
    private static final int POLL_MILLIS = 200;
    private static final int END_WITHIN_SECONDS = 30;
    private static final Set<String> PLACES = Set.of("--state", "--instance", "--agent-socket");

    @Option(names = "--user", paramLabel = "USER", description = "Whose chat (default: whoever has typed sudo).")
    private @Nullable String named;

    @Option(names = "--remove", description = "Stop the service for good. The history stays.")
    private boolean remove;

    @Parameters(paramLabel = "OPTION", arity = "0..*", description = "After '--': options of 'weft-chat run'.")
    private List<String> typed = new ArrayList<>();

    @Override
    protected void run() throws IOException, InterruptedException {
        List<String> options = options(typed);
        if (!ChatService.isAvailable()) {
            throw new CliException(
                    "systemd has no unit for the chat here: 'weft-chat run' runs the daemon in the foreground");
        } else if (!"root".equals(System.getProperty("user.name"))) {
            throw new CliException("only root may set up a service", again());
        }
        ChatService service = new ChatService(instance());
        if (remove) {
            service.remove();
            out().println("The chat is stopped, and no longer starts with the machine. Its history stays.");
            return;
        }
        String user = named != null ? named : parent().environment().getOrDefault("SUDO_USER", "root");
        String former = service.user();
        if (!former.isEmpty() && !former.equals(user)) {
            throw new CliException(
                    "a machine has one chat, and this one's is that of " + former,
                    Remedy.here(
                            "To stop that, and keep its history",
                            "weft-chat setup --instance " + instance() + " --remove"));
        }
        Path home = ChatService.home(user);
        Path folder = namedFolder()
                .orElseGet(() -> ChatFolders.find(ChatFolders.statesIn(home), instance()))
                .toAbsolutePath();
        Optional<ProcessHandle> running = Stream.concat(Stream.of(folder), ChatFolders.other(folder).stream())
                .flatMap(each -> new DaemonFile(each).process().stream())
                .filter(process -> process.info().user().equals(Optional.of(user))
                        && arguments(process).contains("run"))
                .findFirst();
        if (running.isPresent() && options.isEmpty()) {
            List<String> arguments = arguments(running.get());
            options = options(arguments.subList(arguments.indexOf("run") + 1, arguments.size()));
        }
        service.replaceUserUnit(user, home);
        running.ifPresent(process -> {
            process.destroy();
            process.onExit()
                    .completeOnTimeout(process, END_WITHIN_SECONDS, TimeUnit.SECONDS)
                    .join();
        });
        out().println("Starting the chat of " + user + (options.isEmpty() ? "" : " with " + Remedy.quoted(options))
                + " …");
        service.start(user, folder, options);
        JsonNode status = awaitDaemon(service, folder);
        out().println("It runs in the network "
                + SafeText.line(status.at("/network/name").asString())
                + ", and starts with the machine. Its history is in " + folder + ".");
        out().println("To open it, run as " + user + ": weft-chat"
                + (instance().equals(ChatFolders.DEFAULT_INSTANCE) ? "" : " --instance " + instance()));
        mentionOther(folder);
    }

    private Remedy again() {
        if (remove || named != null || !typed.isEmpty()) {
            return Remedy.here(
                    "",
                    "weft-chat "
                            + Remedy.quoted(
                                    spec().root().commandLine().getParseResult().originalArgs()));
        }
        return setup(stateFolder());
    }

    /** Those of a chat's process; none for any other. */
    private static List<String> arguments(ProcessHandle process) {
        try {
            List<String> words = List.of(Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"))
                    .split("\0"));
            return words.stream()
                    .dropWhile(word -> !word.endsWith("/weft-chat.jar"))
                    .skip(1)
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Checks the options of the daemon, and leaves out those that the service sets. */
    private List<String> options(List<String> words) {
        try {
            return new CommandLine(new RunCommand())
                            .setExpandAtFiles(false)
                            .setCaseInsensitiveEnumValuesAllowed(true)
                            .parseArgs(words.toArray(String[]::new))
                            .matchedOptions()
                            .stream()
                            .filter(option -> !PLACES.contains(option.longestName()))
                            .flatMap(option -> option.originalStringValues().stream()
                                    .map(value -> option.longestName() + "=" + value))
                            .toList();
        } catch (ParameterException e) {
            throw new ParameterException(spec().commandLine(), "for 'weft-chat run': " + e.getMessage());
        }
    }

    private JsonNode awaitDaemon(ChatService service, Path folder) throws IOException, InterruptedException {
        for (int poll = 0; poll < MAX_POLLS && !service.hasEnded(); poll++) {
            Thread.sleep(POLL_MILLIS);
            JsonNode status;
            try {
                status = new DaemonClient(new DaemonFile(folder).read()).get("/v1/status");
            } catch (CliException | DaemonException e) {
                continue;
            }
            String problem = status.at("/agent/problem").asString();
            if (!problem.isEmpty() && !problem.equals(AgentException.NOT_ASKED)) {
                throw new CliException("the chat runs, and waits for the agent: " + SafeText.line(problem));
            } else if (status.at("/agent/reachable").asBoolean()) {
                return status;
            }
        }
        throw new CliException(
                "the service " + service.unit() + " does not start. " + SafeText.line(service.exitReason()));
    }
}
