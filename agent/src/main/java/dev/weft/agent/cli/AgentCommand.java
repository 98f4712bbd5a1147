package dev.weft.agent.cli;

import dev.weft.agent.cli.command.Version;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.daemon.AgentLauncher;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.daemon.RunningSettings;
import dev.weft.agent.os.HostName;
import dev.weft.program.log.LogFormat;
import dev.weft.program.log.LogLevel;
import dev.weft.program.log.Logging;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs the daemon. */
@Command(
        name = "agent",
        description = "Run the agent in the foreground, with its log on standard error.",
        footer = {
            "",
            "Needs root, or the capability CAP_NET_ADMIN. Exits cleanly on SIGTERM and leaves the interface as it is,",
            "so that sessions survive a restart; 'weft down' removes it.",
            "",
            "Examples:",
            "  weft agent",
            "  weft agent --log-format json --log-level debug",
        })
final class AgentCommand extends WeftCommand {
    @Option(
            names = "--log-format",
            paramLabel = "FORMAT",
            description = "logfmt or json (default: as in the settings).")
    private @Nullable LogFormat logFormat;

    @Option(
            names = "--log-level",
            paramLabel = "LEVEL",
            description = "error, warn, info or debug (default: as in the settings).")
    private @Nullable LogLevel logLevel;

    @Override
    protected void run() {
        run(paths(), config(), logFormat, logLevel, weft().environment(), err());
    }

    /** Runs the agent until it stops; null arguments default to the settings. */
    static void run(
            AgentPaths paths,
            AgentConfig config,
            @Nullable LogFormat format,
            @Nullable LogLevel level,
            Map<String, String> environment,
            PrintWriter err) {
        Path file = paths.configFile();
        if (Files.notExists(file) && file.toString().equals(environment.get("WEFT_CONFIG"))) {
            err.println("weft: $WEFT_CONFIG names " + file + ", which does not exist: every setting has its default");
        }
        AgentLauncher.run(
                new RunningSettings(paths, config, HostName::read),
                now -> Logging.start(
                        Objects.requireNonNullElse(format, now.logFormat()),
                        Objects.requireNonNullElse(level, now.logLevel()),
                        System.err),
                Version.text(),
                new CommandText());
    }
}
