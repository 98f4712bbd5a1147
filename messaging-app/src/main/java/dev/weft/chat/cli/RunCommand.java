package dev.weft.chat.cli;

import dev.weft.chat.ChatDaemon;
import dev.weft.chat.ChatException;
import dev.weft.chat.ChatSettings;
import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.cli.command.ChatFolders;
import dev.weft.chat.cli.command.DaemonFile;
import dev.weft.chat.cli.text.ErrorText;
import dev.weft.chat.core.step.FileLimits;
import dev.weft.chat.terminal.DaemonAddress;
import dev.weft.chat.web.WebServer;
import dev.weft.program.command.CliException;
import dev.weft.program.command.ExitCode;
import dev.weft.program.log.LogFormat;
import dev.weft.program.log.LogLevel;
import dev.weft.program.log.Logging;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs the daemon. */
@Command(
        name = "run",
        description = "Run the chat's daemon in the foreground, with its log on standard error.",
        footer = {
            "",
            "Needs no privileges, only access to the agent's socket, which the group weft has. 'weft-chat setup' runs it",
            "as a service instead, with fewer rights. Waits for an agent that is not running yet. Ends cleanly on SIGTERM.",
            "The address that it prints lets a browser on this machine in; anyone who knows it can read and write.",
            "",
            "Examples:",
            "  weft-chat run",
            "  weft-chat run --state /srv/chat --port 6000 --http-port 0",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class RunCommand extends ChatCommand {
    private static final Path SOCKETS = Path.of("/run/weft");
    private static final long MEGABYTE = 1_000_000;
    private static final String SOCKET = "weft.sock";

    @Option(
            names = "--agent-socket",
            paramLabel = "FILE",
            description =
                    "Where the agent listens (default: $WEFT_CHAT_SOCKET, $WEFT_SOCKET, else that of the instance).")
    private @Nullable Path agentSocket;

    @Option(
            names = "--port",
            paramLabel = "N",
            defaultValue = "" + ChatSettings.DEFAULT_PORT,
            description = "Where other chats connect, on the mesh addresses (default: ${DEFAULT-VALUE}).")
    private int port;

    @Option(
            names = "--http-port",
            paramLabel = "N",
            description = "Page and commands, on 127.0.0.1 (default: " + WebServer.DEFAULT_PORT
                    + ", or any when that is taken; 0: any).")
    private @Nullable Integer httpPort;

    @Option(
            names = "--keep-messages",
            paramLabel = "N",
            description = "How many messages of each author are kept from now on (default: as before, at first 10000).")
    private @Nullable Integer keptMessages;

    @Option(
            names = "--keep-days",
            paramLabel = "N",
            description = "How long messages are kept from now on (default: as before, at first 30).")
    private @Nullable Integer keptDays;

    @Option(
            names = "--fetch",
            paramLabel = "MB",
            defaultValue = "20",
            description = "Download files up to this size automatically (default: ${DEFAULT-VALUE}).")
    private int fetchedMegabytes;

    @Option(
            names = "--files-total",
            paramLabel = "MB",
            defaultValue = "5000",
            description = "Total disk space for files (default: ${DEFAULT-VALUE}).")
    private int filesMegabytes;

    @Option(
            names = "--disk-free",
            paramLabel = "MB",
            defaultValue = "1000",
            description = "Disk space that files must leave free (default: ${DEFAULT-VALUE}).")
    private int freeMegabytes;

    @Option(
            names = "--notify",
            paramLabel = "PROGRAM",
            description = "Started for each notification, which it reads as a line of JSON from its standard input"
                    + " (default: the file 'notify' in the state folder, if it is there).")
    private @Nullable Path notifyProgram;

    @Option(
            names = "--log-level",
            paramLabel = "LEVEL",
            defaultValue = "info",
            description = "error, warn, info or debug (default: ${DEFAULT-VALUE}).")
    private LogLevel logLevel;

    @Spec
    private CommandSpec spec;

    @Override
    protected void run() throws InterruptedException {
        checkPorts();
        if ((keptMessages != null && keptMessages < 1) || (keptDays != null && keptDays < 1)) {
            throw new ParameterException(spec.commandLine(), "at least one message is kept, for at least a day");
        }
        if (fetchedMegabytes < 0 || filesMegabytes < 0 || freeMegabytes < 0) {
            throw new ParameterException(spec.commandLine(), "--fetch, --files-total and --disk-free: 0 or more");
        }
        Logging.start(LogFormat.LOGFMT, logLevel, System.err);
        Path folder = stateFolder();
        ChatSettings settings = new ChatSettings(
                folder,
                socket(),
                port,
                Objects.requireNonNullElse(keptMessages, 0),
                Objects.requireNonNullElse(keptDays, 0),
                new FileLimits(fetchedMegabytes * MEGABYTE, filesMegabytes * MEGABYTE),
                freeMegabytes * MEGABYTE);
        ChatDaemon daemon = ChatDaemon.start(settings);
        DaemonFile file = new DaemonFile(folder);
        WebServer web;
        try {
            web = listen(daemon, file.token());
        } catch (RuntimeException e) {
            daemon.close();
            throw e;
        }
        Path program = notifyProgram != null ? notifyProgram : folder.resolve("notify");
        NotifyProgram notify = new NotifyProgram(program.toAbsolutePath(), NotifyProgram.TIME_LIMIT_MILLIS);
        web.onNotification(json -> {
            // The program may be installed while the daemon is running.
            if (notifyProgram != null || Files.isExecutable(program)) {
                notify.enqueue(json);
            }
        });
        file.write(web.url(), file.token());
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(daemon, web, file), "shutdown"));
        out().println("Chat " + daemon.chatId() + " on " + PageCommand.of(new DaemonAddress(web.url(), file.token())));
        out().flush();
        daemon.awaitBreakdown();
        throw new CliException("the chat broke down, and its log says why: start it again");
    }

    private void checkPorts() {
        if (port < 1 || port > 65_535) {
            throw new ParameterException(spec.commandLine(), "--port: 1 to 65535");
        }
        if (httpPort != null && (httpPort < 0 || httpPort > 65_535)) {
            throw new ParameterException(spec.commandLine(), "--http-port: 0 to 65535");
        }
    }

    private Path socket() {
        if (agentSocket != null) {
            return agentSocket;
        }
        String ofUnit = parent().environment().getOrDefault("WEFT_CHAT_SOCKET", "");
        if (!ofUnit.isEmpty()) {
            return Path.of(ofUnit);
        }
        String named = parent().environment().getOrDefault("WEFT_SOCKET", "");
        String instance = instance();
        if (!instance.equals(ChatFolders.DEFAULT_INSTANCE)) {
            return SOCKETS.resolve(instance).resolve(SOCKET);
        }
        return named.isEmpty() ? SOCKETS.resolve(SOCKET) : Path.of(named);
    }

    /**
     * Another user of this machine may hold the default port, so this falls back to any port unless one was specified.
     */
    private WebServer listen(ChatDaemon daemon, String token) {
        String run = DaemonFile.newRun();
        if (httpPort != null) {
            return WebServer.start(daemon, token, run, Version.text(), httpPort);
        }
        try {
            return WebServer.start(daemon, token, run, Version.text(), WebServer.DEFAULT_PORT);
        } catch (ChatException e) {
            return WebServer.start(daemon, token, run, Version.text(), 0);
        }
    }

    /** Shuts the daemon down cleanly even if the other steps fail. */
    private void end(ChatDaemon daemon, WebServer web, DaemonFile file) {
        int exitCode = ExitCode.FAILED;
        try (daemon;
                web) {
            file.delete();
            exitCode = ExitCode.DONE;
        } catch (RuntimeException e) {
            exitCode = ExitCode.FAILED;
            err().println("weft-chat: not ended cleanly: " + ErrorText.of(e));
        } finally {
            // The JVM would exit with 143, which is wrong for a clean shutdown.
            Runtime.getRuntime().halt(exitCode);
        }
    }
}
