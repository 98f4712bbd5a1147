package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.Enrolled;
import dev.weft.agent.cli.command.EnrolledText;
import dev.weft.agent.cli.command.FormerMembership;
import dev.weft.agent.cli.command.FreeSettings;
import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.cli.command.OtherNetworks;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.config.ConfigKey;
import dev.weft.agent.config.PublicEndpoint;
import dev.weft.agent.config.SettingsWriter;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.instance.Service;
import dev.weft.program.command.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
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

    /** What to do once the agent runs; may be empty. */
    abstract String afterwards();

    /** Deals with a membership that this machine already has; returns its new location if it was put aside. */
    Optional<Path> makeRoom(AgentPaths paths, Optional<Service> service) {
        return FormerMembership.putAside(paths, service, this::config);
    }

    /** Chooses what the new network cannot share with the others; returns the settings that have to change. */
    FreeSettings.Choice avoid(OtherNetworks others) {
        return others.freeSettings(this::config);
    }

    /** Prints what the user gets to see only this once. */
    void printSecrets() {}

    /** What to know about how the machines will find each other; may be empty. */
    abstract String meeting();

    final boolean isJson() {
        return json;
    }

    final void enrolAndStart() {
        AgentPaths paths = paths();
        Path state = paths.stateFolder();
        boolean mayWrite =
                FolderOwner.isRoot() || Files.isWritable(Files.exists(state) ? state : state.resolveSibling(""));
        if (paths.instance().isPresent() && !mayWrite) {
            throw new CliException("this user may not write to " + state + ": use sudo, or name a folder of"
                    + " your own with --state");
        }
        Optional<Service> service = NextStep.ownService(paths);
        Optional<Path> aside = makeRoom(paths, service);
        FreeSettings.Choice free = avoid(OtherNetworks.beside(paths));
        Map<ConfigKey, Object> settings = new TreeMap<>(free.values());
        Enrolled enrolled = enrol(paths);
        boolean wasRunning = FormerMembership.ask(paths).isPresent();
        if (endpoint != null) {
            settings.put(ConfigKey.PUBLIC_ENDPOINT, endpoint);
        }
        if (!json) {
            out().println(headline(enrolled));
            EnrolledText.print(out(), enrolled);
            printSecrets();
        }
        save(settings, paths.configFile());
        if (json) {
            printJson(enrolled);
        } else {
            free.reasons().forEach(reason -> out().println("  in use      " + reason));
            if (!settings.isEmpty()) {
                out().println("  settings    " + paths.configFile() + ": " + lines(settings));
            }
            aside.ifPresent(
                    folder -> out().println("  put aside   " + folder + ": the network that this machine was in"));
        }
        boolean starts = service.isPresent() && !noStart;
        if (starts) {
            start(service.get(), line -> {
                if (!json) {
                    out().println("  " + line);
                }
            });
        }
        if (!json) {
            String meeting = meeting();
            if (!meeting.isEmpty()) {
                out().println(meeting);
            }
            if (wasRunning && !settings.isEmpty()) {
                out().println("Next: restart the agent, so that it uses these settings");
            } else if (!starts && !wasRunning) {
                out().println("Next: start the agent: " + NextStep.start(paths, command()));
            }
            if (!afterwards().isEmpty()) {
                out().println((starts ? "Next: " : "Then ") + afterwards());
            }
        }
    }

    private static void save(Map<ConfigKey, Object> settings, Path file) {
        if (settings.isEmpty()) {
            return;
        }
        try {
            SettingsWriter.set(file, settings);
        } catch (IOException e) {
            throw new CliException(
                    "the keys are ready, but " + file + " cannot be changed (" + e + "). Add this to it, and then start"
                            + " the agent: " + lines(settings),
                    e);
        }
    }

    private static String lines(Map<ConfigKey, Object> settings) {
        return settings.entrySet().stream()
                .map(setting -> SettingsWriter.line(setting.getKey(), setting.getValue()))
                .collect(Collectors.joining(", "));
    }
}
