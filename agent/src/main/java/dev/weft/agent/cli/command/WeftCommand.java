package dev.weft.agent.cli.command;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.config.ConfigException;
import dev.weft.agent.daemon.AgentLauncher;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.daemon.Departure;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Remedies;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.client.AgentNotRunningException;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.Call;
import dev.weft.agent.http.connection.SocketException;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.instance.Service;
import dev.weft.agent.os.HostName;
import dev.weft.agent.os.machine.UserSpaceWireGuard;
import dev.weft.agent.routing.ExitChoice;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.program.command.CliException;
import dev.weft.program.command.ExitCode;
import dev.weft.program.command.HelpOption;
import dev.weft.program.command.Remedy;
import dev.weft.program.json.Json;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** The base class of all commands. A command does its work in {@link #run} and throws when it fails. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public abstract class WeftCommand implements Callable<Integer> {
    /** For longer than this, a silent command seems to hang. */
    private static final long SILENCE_MILLIS = 3_000;

    /** {@code weft} itself, or the parent command. */
    @ParentCommand
    private Object parent;

    @Spec
    private CommandSpec spec;

    @Mixin
    private Locations locations;

    @Mixin
    HelpOption help;

    /** Goes before the error, which alone would read as if nothing had happened. */
    @Nullable
    String ifAgentIsLost;

    private int exitCode = ExitCode.DONE;
    /** Null until the agent has been asked; empty if any will do. */
    private @Nullable String agentVersion;

    protected abstract void run();

    @Override
    public final Integer call() {
        try {
            run();
        } catch (SocketException e) {
            Optional.ofNullable(ifAgentIsLost).ifPresent(err()::println);
            throw e;
        }
        return exitCode;
    }

    /** Sets the exit code, for a command that has already printed the problems it found. */
    public final void endWith(int code) {
        exitCode = code;
    }

    public final RootCommand weft() {
        return parent instanceof WeftCommand whole ? whole.weft() : (RootCommand) parent;
    }

    public final AgentPaths paths() {
        return effectiveLocations().resolve(weft().environment());
    }

    /** {@code weft} as the user has typed it: with sudo, and with the options that select the current network. */
    public final String command() {
        return (weft().environment().containsKey("SUDO_USER") ? "sudo " : "") + commandWithoutSudo();
    }

    /** For a sentence that says itself whether root is needed. */
    public final String commandWithoutSudo() {
        return "weft" + effectiveLocations().words();
    }

    public final boolean needsSudo() {
        return Remedy.needsSudo(weft().environment());
    }

    /** The remedy, with its commands acting on the current network. */
    public final Remedy selected(Remedy remedy) {
        return remedy.selecting(effectiveLocations().words());
    }

    /** The remedy as this user can paste it. */
    public final List<String> lines(Remedy remedy) {
        return selected(remedy).lines(needsSudo());
    }

    /** The remedy of a command that only root may run. */
    public Remedy again() {
        return Remedy.here(
                "",
                "weft "
                        + Remedy.quoted(
                                spec.root().commandLine().getParseResult().originalArgs()));
    }

    /** Refuses other users the files and the service of an instance. Elsewhere, the files' permissions decide. */
    public final void requireRoot(String deed) {
        if (paths().instance().isPresent() && !FolderOwner.isRoot()) {
            throw new CliException("only root may " + deed, again());
        }
    }

    /** Does something that may take a while, and if it does, tells a user who watches what the wait is for. */
    public final <T> T waiting(String reason, Supplier<T> work) {
        if (!weft().isWatched()) {
            return work.get();
        }
        CompletableFuture<Boolean> isLate = new CompletableFuture<>();
        Surroundings.current().after(SILENCE_MILLIS, () -> isLate.complete(true));
        isLate.thenRun(() -> {
            err().println("Waiting " + reason + " …");
            err().flush();
        });
        try {
            return work.get();
        } finally {
            isLate.cancel(false);
        }
    }

    public final String instanceName() {
        return effectiveLocations().instanceName(weft().environment());
    }

    private Locations effectiveLocations() {
        return locations.after(parent instanceof WeftCommand whole ? whole.effectiveLocations() : weft().locations());
    }

    /** Queries the running agent; if there is none, the error says what to do first. */
    public final <T> T ask(Call<T> call) {
        return ask(call, AgentClient.TIMEOUT);
    }

    final <T> T ask(Call<T> call, Duration timeout) {
        try {
            return waiting("for the agent to answer", () -> {
                accepted(new AgentClient(paths().socket()));
                if (call.isNew() && agentVersion != null && agentVersion.startsWith("0.8.")) {
                    throw tooOld(agentVersion);
                }
                return new AgentClient(paths().socket(), timeout).ask(call);
            });
        } catch (AgentNotRunningException e) {
            requireMembership();
            throw explained(e);
        }
    }

    /**
     * Refuses an agent that has run since before the previous release, because commands would misread its answers, and
     * it might decide differently.
     */
    public final AgentClient accepted(AgentClient agent) {
        if (agentVersion == null) {
            agentVersion = agent.ask(Api.version()).path("version").asString();
        }
        requireRecent(agentVersion);
        return agent;
    }

    private void requireRecent(String version) {
        if (version.matches("0\\.[1-7]\\..*")) {
            throw tooOld(version);
        }
    }

    private CliException tooOld(String version) {
        return new CliException(
                "the agent still runs version " + version + ", which is too old for this command: stop and start it",
                NextStep.upgrade(paths()));
    }

    /** For the commands that stop an agent, which are the remedy for one that is too old. */
    protected final void acceptAnyAgent() {
        agentVersion = "";
    }

    private AgentNotRunningException explained(AgentNotRunningException e) {
        Optional<Departure> left = Departure.read(paths().stateFolder());
        if (left.isPresent()) {
            return new AgentNotRunningException(left.get().text(), Remedies.JOIN_AGAIN, e);
        }
        Remedy start = NextStep.start(paths());
        try {
            config();
        } catch (ConfigException invalid) {
            return new AgentNotRunningException(
                    "no agent runs, and none can start with these settings: " + invalid.getMessage(),
                    invalid.remedy().and(start),
                    e);
        }
        return Files.exists(paths().stateFolder().resolve(ExitChoice.FILE))
                ? new AgentNotRunningException(
                        e.getMessage() + ". This machine reaches the internet only through its exit",
                        start.and(Code.EXIT_UNUSABLE.remedy()),
                        e)
                : new AgentNotRunningException(String.valueOf(e.getMessage()), start, e);
    }

    /** Fails with advice on what to do first if this machine is not in a network. */
    public final void requireMembership() {
        Path state = paths().stateFolder();
        if (!Files.notExists(state) && !Files.isReadable(state)) {
            throw new CliException(
                    "no agent answers, and this user may not see whether this machine is in a network (" + state + ")",
                    again());
        } else if (!Setup.exists(state)) {
            throw new CliException(
                    "this machine is not in a network yet (nothing in " + state + ")", Code.NO_NETWORK.remedy());
        }
    }

    /**
     * Starts the service and waits until it is ready. A wireguard-go left by a root agent accepts commands only from
     * root, and exits when its socket changes owner, so the service has to recreate the interface.
     */
    public final void start(Service service, Consumer<String> progress) {
        startup(service, progress).runAgain();
    }

    /** @param ifUnanswered what to do if this machine is joining, and no member answers */
    public final void start(Service service, Consumer<String> progress, Remedy ifUnanswered) {
        startup(service, progress).run(ifUnanswered);
    }

    private Startup startup(Service service, Consumer<String> progress) {
        AgentPaths paths = paths();
        FormerMembership.ask(paths).ifPresent(running -> requireRecent(running.version()));
        Path socket = UserSpaceWireGuard.socket(config().interfaceName());
        if (!service.state().isReady()
                && FolderOwner.find()
                        .filter(weft -> weft.isOwnedByAnother(socket))
                        .isPresent()) {
            AgentLauncher.takeDown(paths, config());
        }
        return new Startup(
                service,
                paths.socket(),
                config().hostsFile(),
                Clock.system(),
                progress,
                weft().isWatched() ? err()::println : line -> {});
    }

    public final CommandLine commandLine() {
        return spec.commandLine();
    }

    /** Reads the settings. A file named by an option must exist. */
    public final AgentConfig config() {
        return config(HostName.read());
    }

    final AgentConfig config(String defaultName) {
        Path file = paths().configFile();
        if (effectiveLocations().namesConfig()) {
            return AgentConfigReader.readRequired(file, defaultName);
        }
        return AgentConfigReader.read(file, defaultName);
    }

    public final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    public final PrintWriter err() {
        return spec.commandLine().getErr();
    }

    public final void printJson(Object value) {
        out().println(Json.pretty(value));
    }

    public final void printNotes(List<String> notes) {
        notes.forEach(note -> out().println("Note: " + note + "."));
    }

    /** Rejects an empty name, which would select a different route. */
    public final String named(String name, String what) {
        if (name.isBlank()) {
            throw new ParameterException(commandLine(), "say which " + what + ": the name is empty");
        }
        return name;
    }
}
