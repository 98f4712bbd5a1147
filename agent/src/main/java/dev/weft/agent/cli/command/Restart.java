package dev.weft.agent.cli.command;

import dev.weft.agent.config.SettingValues;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.client.AgentNotRunningException;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.connection.SocketException;
import dev.weft.agent.http.json.SettingsJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.os.HostName;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.program.command.CliException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Lets a running agent start again within its process, with what the settings file now says. */
public final class Restart {
    private static final Duration START_LIMIT = Duration.ofMinutes(2);
    private static final Duration INTERFACE_LIMIT = Duration.ofSeconds(15);
    private static final Duration NAME_LIMIT = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final WeftCommand command;
    private final AgentClient agent;
    private final Clock clock = Clock.system();
    private SettingsJson running;

    private Restart(WeftCommand command, AgentClient agent, SettingsJson running) {
        this.command = command;
        this.agent = agent;
        this.running = running;
    }

    /**
     * Empty if no agent runs.
     *
     * @throws CliException if the agent is too old for this, or reads another file than the command
     */
    public static Optional<Restart> of(WeftCommand command) {
        AgentClient agent = new AgentClient(command.paths().socket());
        SettingsJson running;
        try {
            running = command.waiting(
                    "for the agent to answer", () -> command.accepted(agent).ask(Api.settings()));
        } catch (AgentNotRunningException e) {
            return Optional.empty();
        }
        if (!Path.of(running.file())
                .normalize()
                .equals(command.paths().configFile().toAbsolutePath().normalize())) {
            throw new CliException(
                    "the running agent has its settings from another file: add --config " + running.file());
        }
        return Optional.of(new Restart(command, agent, running));
    }

    /** Also empty if the agent is of another version, or does not answer. */
    public static Optional<Restart> ofCurrent(WeftCommand command) {
        return FormerMembership.ask(command.paths())
                .filter(status -> status.version().equals(Version.text()))
                .flatMap(status -> of(command));
    }

    /** Does nothing if the file says what runs. */
    public void applyFile(Consumer<String> progress) {
        List<String> changed = pending();
        if (!changed.isEmpty()) {
            run();
            changed.forEach(key -> progress.accept("applied     "
                    + SettingValues.line(
                            key, Objects.requireNonNull(running.values().get(key)))));
        }
    }

    /**
     * The keys in which the file differs from what runs.
     *
     * @throws dev.weft.agent.config.ConfigException if the file is invalid
     */
    public List<String> pending() {
        return SettingValues.differences(SettingValues.of(command.config(running.defaultName())), running.values());
    }

    /** The name that this member has while its settings give none: the running agent's, or else the host's. */
    public static String defaultName(WeftCommand command) {
        try {
            return command.accepted(new AgentClient(command.paths().socket(), NAME_LIMIT))
                    .ask(Api.settings())
                    .defaultName();
        } catch (SocketException | RefusedException e) {
            return HostName.read();
        }
    }

    /**
     * Returns once the agent has said that it runs with the file.
     *
     * @throws CliException if it cannot; it goes on running
     */
    public void run() {
        StatusJson before = status();
        Map<String, Object> formerValues = running.values();
        String formerName = running.defaultName();
        boolean hadInterface = before.interfaceProblem().isEmpty();
        int former = agent.ask(Api.restart()).start();
        running = command.waiting("for the agent to start again", () -> awaitStart(former));
        if (formerName.equals(before.node().name()) && !formerName.equals(running.defaultName())) {
            command.err()
                    .println("weft: warning: this member has followed its host name from " + formerName + " to "
                            + running.defaultName());
        }
        FormerNames.remove(
                command,
                formerValues,
                running.values(),
                () -> NetworkId.parse(before.network().id()));
        String fault = running.refused().isEmpty() && hadInterface
                ? command.waiting("for the interface", this::awaitInterface)
                : running.refused();
        if (!fault.isEmpty()) {
            throw new CliException("the agent cannot run with these settings: " + fault);
        }
        List<String> pending = pending();
        if (!pending.isEmpty()) {
            throw new CliException(
                    "the agent has started again, but reads " + String.join(", ", pending)
                            + " differently from this command",
                    NextStep.upgrade(command.paths()));
        }
    }

    public StatusJson status() {
        return agent.ask(Api.status());
    }

    private SettingsJson awaitStart(int former) {
        long end = clock.monotonicMillis() + START_LIMIT.toMillis();
        while (clock.monotonicMillis() < end) {
            Surroundings.current().pause(PAUSE.toMillis());
            try {
                SettingsJson now = agent.ask(Api.settings());
                if (now.start() != former) {
                    return now;
                }
            } catch (SocketException | RefusedException e) {
                // It is between its two starts.
            }
        }
        throw new CliException("the agent has not come back", NextStep.start(command.paths()));
    }

    private String awaitInterface() {
        long end = clock.monotonicMillis() + INTERFACE_LIMIT.toMillis();
        String problem = status().interfaceProblem();
        while (!problem.isEmpty() && clock.monotonicMillis() < end) {
            Surroundings.current().pause(PAUSE.toMillis());
            problem = status().interfaceProblem();
        }
        return problem;
    }
}
