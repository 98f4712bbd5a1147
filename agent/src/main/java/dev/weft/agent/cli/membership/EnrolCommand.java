package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.Enrolled;
import dev.weft.agent.cli.command.FormerMembership;
import dev.weft.agent.cli.command.FreeSettings;
import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.cli.command.OtherNetworks;
import dev.weft.agent.cli.command.Restart;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.config.ConfigException;
import dev.weft.agent.config.ConfigKey;
import dev.weft.agent.config.PublicEndpoint;
import dev.weft.agent.config.SettingValues;
import dev.weft.agent.config.SettingsFile;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.instance.Service;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Remedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The common part of founding and joining: moves a former network aside, and starts the service if the machine has one.
 */
abstract class EnrolCommand extends WeftCommand {
    @Option(
            names = "--no-start",
            description = "Do not start the service: for machine images, or to start it later with 'weft up'.")
    private boolean noStart;

    @Option(
            names = "--endpoint",
            paramLabel = "HOST[:PORT]",
            converter = EndpointConverter.class,
            description = "Where this machine is reached from outside its NAT; saved in the settings. PORT leads to"
                    + " WireGuard, the next one to the agent (default: as inside).")
    private @Nullable PublicEndpoint endpoint;

    @Option(names = "--json", description = "Print JSON, before the service starts.")
    private boolean json;

    /** Makes this machine a member. */
    abstract Enrolled enrol(AgentPaths paths);

    /** A one-line summary of the result. */
    abstract String headline(Enrolled enrolled);

    /** What to do once the agent runs. */
    abstract Remedy afterwards();

    /** Deals with a membership that this machine already has; returns its new location if it was put aside. */
    Optional<Path> makeRoom(AgentPaths paths, Optional<Service> service) {
        return FormerMembership.putAside(paths, service, this::config);
    }

    /** Chooses what the new network cannot share with the others; returns the settings that have to change. */
    FreeSettings.Choice avoid(OtherNetworks others) {
        return others.freeSettings(this::config);
    }

    /** Where this machine is reached, if no option says so; null to leave the settings as they are. */
    @Nullable
    PublicEndpoint chooseEndpoint() {
        return null;
    }

    /** Prints what the user gets to see only this once. */
    void printSecrets() {}

    /** What to know about how the machines will find each other; may be empty. */
    abstract String meeting();

    final boolean isJson() {
        return json;
    }

    /** What to do if no member answers. */
    Remedy ifUnanswered() {
        return Remedy.PERSON;
    }

    /** Runs once the service has reached the other members. */
    void arrived() {}

    final boolean startsService() {
        return !noStart && NextStep.ownService(paths()).isPresent();
    }

    /** Comes first, so that nobody pastes a token in vain. */
    final void requireAccess() {
        Path state = paths().stateFolder();
        if (!Files.isWritable(Files.exists(state) ? state : state.resolveSibling(""))) {
            requireRoot("write to " + state + "; a folder of your own can be named with --state");
        }
    }

    final void enrolAndStart() {
        AgentPaths paths = paths();
        Optional<Service> service = NextStep.ownService(paths);
        Optional<Path> aside = makeRoom(paths, service);
        FreeSettings.Choice free = avoid(OtherNetworks.beside(paths));
        Map<ConfigKey, Object> settings = new TreeMap<>(free.values());
        PublicEndpoint outer = endpoint != null ? endpoint : chooseEndpoint();
        Enrolled enrolled = enrol(paths);
        boolean wasRunning = FormerMembership.ask(paths).isPresent();
        if (outer != null) {
            settings.put(ConfigKey.PUBLIC_ENDPOINT, outer);
        }
        if (!json) {
            out().println(headline(enrolled));
            out().println("  this node   " + enrolled.nodeId());
            out().println("  mesh IPv4   "
                    + Objects.requireNonNullElse(enrolled.meshIp4(), "known after the first contact"));
            out().println("  mesh IPv6   " + enrolled.meshIp6());
            printSecrets();
        }
        save(settings, paths.configFile());
        if (json) {
            printJson(enrolled);
        } else {
            free.reasons().forEach(reason -> out().println("  in use      " + reason));
            if (!settings.isEmpty()) {
                out().println("  settings    " + paths.configFile() + ": " + text(settings));
            }
            aside.ifPresent(
                    folder -> out().println("  put aside   " + folder + ": the network that this machine was in"));
        }
        boolean starts = startsService();
        if (starts) {
            start(
                    service.get(),
                    line -> {
                        if (!json) {
                            out().println("  " + line);
                        }
                    },
                    ifUnanswered());
        }
        if (wasRunning && !settings.isEmpty()) {
            Restart.ofCurrent(this).ifPresent(agent -> agent.applyFile(line -> {}));
        }
        if (starts) {
            arrived();
        }
        if (!json) {
            String meeting = meeting();
            if (!meeting.isEmpty()) {
                out().println(meeting);
            }
            if (!starts && !wasRunning) {
                lines(NextStep.start(paths)).forEach(out()::println);
            }
            lines(afterwards()).forEach(out()::println);
        }
    }

    private static void save(Map<ConfigKey, Object> settings, Path file) {
        if (settings.isEmpty()) {
            return;
        }
        try {
            SettingsFile edited = SettingsFile.read(file);
            for (Map.Entry<ConfigKey, Object> setting : settings.entrySet()) {
                edited = edited.with(setting.getKey().key(), setting.getValue());
            }
            edited.save();
        } catch (IOException | ConfigException e) {
            throw new CliException("the keys are ready, but " + file + " cannot be changed (" + e.getMessage()
                    + "). Add this to it, and then start the agent: " + text(settings));
        }
    }

    private static String text(Map<ConfigKey, Object> settings) {
        return settings.entrySet().stream()
                .map(setting -> SettingValues.line(setting.getKey().key(), setting.getValue()))
                .collect(Collectors.joining(", "));
    }
}
