package dev.weft.agent.cli.plane;

import dev.weft.agent.cli.command.RootCommand;
import dev.weft.agent.cli.command.Version;
import dev.weft.agent.daemon.CoordinatorLauncher;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.coordinator.service.CoordinatorIdentity;
import dev.weft.controlplane.coordinator.service.CoordinatorService;
import dev.weft.controlplane.coordinator.service.CoordinatorSettings;
import dev.weft.controlplane.coordinator.service.core.HeartbeatTimes;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.program.command.HelpOption;
import dev.weft.program.json.Json;
import dev.weft.program.log.LogFormat;
import dev.weft.program.log.LogLevel;
import dev.weft.program.log.Logging;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Runs a coordinator. It is independent of any agent on the same machine and of that agent's folders. */
@Command(
        name = "coordinator",
        description = "Run a coordinator: a central service where machines register, report and learn of each other.",
        footer = {
            "",
            "Needs no privilege. It forwards what the machines have signed, and can change none of it. They use it with",
            "the settings that it prints; their tunnels do not depend on it.",
            "",
            "Examples:",
            "  weft coordinator --network knr4gkz5bsvkzkhq3wlsgqdmvi          for this network; say so once",
            "  weft coordinator                                               the next time",
            "  weft coordinator --show                                        only print what machines need",
        })
@SuppressWarnings("NullAway.Init")
public // picocli fills the annotated fields before it runs a command
final class CoordinatorCommand implements Runnable {
    private static final Path USUAL_FOLDER = Path.of("/var/lib/weft-coordinator");

    @ParentCommand
    private RootCommand weft;

    @Spec
    private CommandSpec spec;

    @Mixin
    HelpOption help;

    @Option(
            names = "--network",
            paramLabel = "ID",
            description = "Whose machines it serves, as 'weft status --json' on one of them shows it. It is kept.")
    private @Nullable String network;

    @Option(
            names = "--state-dir",
            paramLabel = "DIR",
            description = "Where its key and its list are (default: $WEFT_COORDINATOR_STATE, else"
                    + " /var/lib/weft-coordinator).")
    private @Nullable Path folder;

    @Option(
            names = "--listen",
            paramLabel = "ADDRESS:PORT",
            description = "Where it listens, TCP and UDP (default: port 51825 of all addresses).")
    private @Nullable String listen;

    @Option(
            names = "--heartbeat-millis",
            paramLabel = "N",
            defaultValue = "1000",
            description = "How often machines report (default: 1000).")
    private long heartbeatMillis;

    @Option(
            names = "--suspect-millis",
            paramLabel = "N",
            defaultValue = "1500",
            description = "After how long a silence a machine is suspect (default: 1500).")
    private long suspectMillis;

    @Option(
            names = "--dead-millis",
            paramLabel = "N",
            defaultValue = "2500",
            description = "After how long a silence it is dead (default: 2500).")
    private long deadMillis;

    @Option(
            names = "--show",
            description = "Print the settings that machines need, and exit. Creates the key if it is missing.")
    private boolean show;

    @Option(names = "--json", description = "Print that as JSON.")
    private boolean json;

    @Option(
            names = "--log-format",
            paramLabel = "FORMAT",
            defaultValue = "LOGFMT",
            description = "logfmt or json (default: logfmt).")
    private LogFormat logFormat;

    @Option(
            names = "--log-level",
            paramLabel = "LEVEL",
            defaultValue = "INFO",
            description = "error, warn, info or debug (default: info).")
    private LogLevel logLevel;

    /** The details that machines need to use this coordinator. */
    private record CardJson(String network, String coordinator, String coordinatorKey, String readerToken) {}

    @Override
    public void run() {
        CoordinatorSettings settings = settings();
        if (show) {
            print(
                    CoordinatorService.prepare(settings.folder(), settings.network()),
                    settings.listen().getPort());
            return;
        }
        Logging.start(logFormat, logLevel, System.err);
        CoordinatorLauncher.run(
                settings,
                Version.text(),
                service -> print(
                        new CoordinatorIdentity(service.network(), service.key()),
                        service.address().getPort()));
    }

    private CoordinatorSettings settings() {
        try {
            return new CoordinatorSettings(
                    folder(),
                    Optional.ofNullable(network).map(NetworkId::parse),
                    listen == null
                            ? new InetSocketAddress(CoordinatorAddress.DEFAULT_PORT)
                            : Endpoint.parse(listen).toSocketAddress(),
                    new HeartbeatTimes(
                            heartbeatMillis, suspectMillis, deadMillis, HeartbeatTimes.DEFAULT.graceMillis()));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    private Path folder() {
        if (folder != null) {
            return folder;
        }
        String named = weft.environment().getOrDefault("WEFT_COORDINATOR_STATE", "");
        return named.isEmpty() ? USUAL_FOLDER : Path.of(named);
    }

    private void print(CoordinatorIdentity card, int port) {
        PrintWriter out = spec.commandLine().getOut();
        String place = "THIS-HOST:" + port;
        Path token = folder().resolve("reader.token");
        if (json) {
            out.println(Json.pretty(new CardJson(card.network().toString(), place, card.key(), token.toString())));
            return;
        }
        out.println("Coordinator of network " + card.network() + ". Its machines use it with these settings:");
        out.println();
        out.println("  plane = \"coordinator\"");
        out.println("  coordinator = \"" + place + "\"");
        out.println("  coordinatorKey = \"" + card.key() + "\"");
        out.println();
        out.println("THIS-HOST is the name or address by which they reach this machine.");
    }
}
