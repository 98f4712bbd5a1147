package dev.weft.agent.cli.command;

import dev.weft.agent.cli.text.InstanceConverter;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Remedy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The agent's file locations: from an option after or before the command, else from the environment, else the default.
 */
public final class Locations {
    @Option(
            names = "--state",
            paramLabel = "DIR",
            description = "Keys and ledger (default: $WEFT_STATE, else /var/lib/weft/weft).")
    private @Nullable Path state;

    @Option(
            names = "--socket",
            paramLabel = "FILE",
            description = "Where the agent listens (default: $WEFT_SOCKET, else /run/weft/weft/weft.sock).")
    private @Nullable Path socket;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The settings (default: $WEFT_CONFIG, else /etc/weft/weft.toml).")
    private @Nullable Path config;

    @Option(
            names = "--instance",
            paramLabel = "NAME",
            converter = InstanceConverter.class,
            description =
                    "Which network of this machine, run by the unit weft@NAME, with its own state, socket and settings"
                            + " (default: $WEFT_INSTANCE, else weft).")
    private @Nullable String instance;

    /** The locations of an instance. */
    public static Locations ofInstance(String name) {
        Locations locations = new Locations();
        locations.instance = name;
        return locations;
    }

    /** Fills in unset options from those given earlier on the command line. */
    Locations after(Locations before) {
        Locations both = new Locations();
        both.state = state == null ? before.state : state;
        both.socket = socket == null ? before.socket : socket;
        both.config = config == null ? before.config : config;
        both.instance = instance == null ? before.instance : instance;
        return both;
    }

    /** Resolves the options to paths. */
    public AgentPaths resolve(Map<String, String> environment) {
        String name = instance != null ? instance : environment.getOrDefault("WEFT_INSTANCE", "");
        // An instance named on the command line overrides the environment.
        Map<String, String> paths = instance != null ? Map.of() : environment;
        Path chosenState = chosen(state, paths.get("WEFT_STATE"));
        Path chosenSocket = chosen(socket, paths.get("WEFT_SOCKET"));
        Path chosenConfig = chosen(config, paths.get("WEFT_CONFIG"));
        AgentPaths usual = name.isEmpty() && chosenState == null ? FormerNetwork.settle() : usual(name);
        return new AgentPaths(
                chosenState != null ? FormerNetwork.follow(chosenState) : usual.stateFolder(),
                chosenSocket != null ? chosenSocket : usual.socket(),
                chosenConfig != null ? chosenConfig : usual.configFile());
    }

    /** These options as given, for use in a suggested command. */
    public String words() {
        StringBuilder words = new StringBuilder();
        append(words, "--instance", instance);
        append(words, "--state", state);
        append(words, "--socket", socket);
        append(words, "--config", config);
        return words.toString();
    }

    private static void append(StringBuilder words, String option, @Nullable Object value) {
        if (value != null) {
            words.append(' ').append(Remedy.quoted(List.of(option, value.toString())));
        }
    }

    /** The instance name from these options or the environment, else the default. */
    String instanceName(Map<String, String> environment) {
        String named = instance != null ? instance : environment.getOrDefault("WEFT_INSTANCE", "");
        return named.isEmpty() ? AgentPaths.DEFAULT_INSTANCE : named;
    }

    /** Whether an option names the settings file. */
    boolean namesConfig() {
        return config != null;
    }

    private static AgentPaths usual(String instance) {
        try {
            return instance.isEmpty() ? AgentPaths.usual() : AgentPaths.ofInstance(instance);
        } catch (IllegalArgumentException e) {
            throw new CliException("$WEFT_INSTANCE: " + e.getMessage(), e);
        }
    }

    private static @Nullable Path chosen(@Nullable Path option, @Nullable String fromEnvironment) {
        if (option != null) {
            return option;
        }
        return fromEnvironment == null || fromEnvironment.isEmpty() ? null : Path.of(fromEnvironment);
    }
}
