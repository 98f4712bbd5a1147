package dev.weft.agent.cli.command;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.daemon.AgentLauncher;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.daemon.Departure;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.connection.SocketException;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.instance.PutAside;
import dev.weft.agent.instance.Service;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.reconcile.desired.BootAddresses;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.time.Clock;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Remedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/** Moves aside the state of a network that this machine has left or was revoked from, to make room for another. */
public final class FormerMembership {
    private FormerMembership() {}

    /**
     * Returns the state's new location; empty if there was no state, or if the membership has not ended, in which case
     * founding and joining fail.
     */
    public static Optional<Path> putAside(AgentPaths paths, Optional<Service> service, Supplier<AgentConfig> config) {
        Path state = paths.stateFolder();
        if (!Setup.exists(state)) {
            return Optional.empty();
        }
        Optional<StatusJson> running = ask(paths);
        if (running.isPresent() && stage(paths) != Stage.OVER) {
            StatusJson.NetworkJson network = running.get().network();
            throw new CliException(
                    "this machine is already "
                            + (network.name().isEmpty()
                                    ? "joining network " + network.id()
                                    : "in network " + network.name() + " (" + network.id() + ")"),
                    Remedy.here("To leave it for good", "weft leave"));
        }
        // An agent keeps running when it hears that its membership is over, only to report why it is idle.
        if (running.isPresent()) {
            end(paths, service);
            return Optional.of(move(state));
        }
        if (stage(paths) != Stage.OVER) {
            return Optional.empty();
        }
        // A revoked machine still has its interface, whose name and port the next network should get.
        if (Departure.read(state).isEmpty()) {
            takeDownIfPossible(paths, config.get());
        }
        return Optional.of(move(state));
    }

    private static Path move(Path state) {
        try {
            return PutAside.move(state.toAbsolutePath().normalize());
        } catch (IOException e) {
            throw new CliException(
                    "this machine is out of the network in " + state + ", but that folder cannot be put aside (" + e
                            + "): move it away yourself",
                    e);
        }
    }

    /**
     * Whether the membership in the state folder continues with this token: it is of the same network, and either a
     * member has admitted this machine or the token is for the invite that it has been presenting.
     */
    public static boolean continuesWith(AgentPaths paths, String token) {
        Path state = paths.stateFolder();
        Invite invite = Enrolment.read(token).invite();
        if (!Enrolment.network(state).equals(Optional.of(invite.network()))) {
            return false;
        }
        return switch (stage(paths)) {
            case ADMITTED -> true;
            case UNANSWERED -> Enrolment.isJoiningWith(state, invite);
            case OVER -> false;
        };
    }

    /**
     * Like {@link #putAside}, but also gives up a join that no member has answered, if the token is valid.
     *
     * @param isCopy whether to give up a membership as well, without leaving, because another machine goes on with it
     */
    public static Optional<Path> putAsideToJoin(
            AgentPaths paths, Optional<Service> service, String token, boolean isCopy, Supplier<AgentConfig> config) {
        Stage stage = stage(paths);
        if (stage == Stage.OVER || (stage == Stage.ADMITTED && !isCopy)) {
            return putAside(paths, service, config);
        }
        Enrolment.requireUnexpired(Enrolment.read(token));
        // The interface has the key that is given up, so the next agent would not accept it as its own.
        if (ask(paths).isPresent()) {
            end(paths, service);
        } else {
            service.ifPresent(Service::stop);
            takeDownIfPossible(paths, config.get());
        }
        return Optional.of(move(paths.stateFolder()));
    }

    private static void end(AgentPaths paths, Optional<Service> service) {
        new AgentClient(paths.socket()).ask(Api.down());
        service.ifPresent(Service::stop);
        Startup.awaitEnd(() -> Enrolment.isInUse(paths.stateFolder()), Clock.system());
    }

    private static void takeDownIfPossible(AgentPaths paths, AgentConfig config) {
        try {
            if (Machine.local().link(config.interfaceName()).isPresent()
                    || Files.exists(paths.stateFolder().resolve(BootAddresses.FILE))) {
                AgentLauncher.takeDown(paths, config);
            }
        } catch (MachineException e) {
            // The interface is not this network's, or this user cannot have made one.
        }
    }

    private enum Stage {
        UNANSWERED,
        ADMITTED,
        OVER
    }

    private static Stage stage(AgentPaths paths) {
        Optional<StatusJson> running = ask(paths);
        if (running.isPresent()) {
            return Startup.isTurnedAway(running.get())
                    ? Stage.UNANSWERED
                    : stage(
                            running.get().node().standing(),
                            running.get().network().name());
        }
        if (Departure.read(paths.stateFolder()).isPresent()) {
            return Stage.OVER;
        }
        Snapshot last = Setup.lastKnown(paths);
        return stage(last.standing().word(), last.view().networkName());
    }

    /** The network's name is in the first entry that a member sends. */
    private static Stage stage(String standing, String networkName) {
        if (standing.equals(Snapshot.Standing.LEFT.word()) || standing.equals(Snapshot.Standing.REVOKED.word())) {
            return Stage.OVER;
        }
        return networkName.isEmpty() ? Stage.UNANSWERED : Stage.ADMITTED;
    }

    /** The status of the agent; empty if none is running. */
    public static Optional<StatusJson> ask(AgentPaths paths) {
        return ask(paths.socket());
    }

    static Optional<StatusJson> ask(Path socket) {
        try {
            return Optional.of(new AgentClient(socket).ask(Api.status()));
        } catch (SocketException e) {
            return Optional.empty();
        }
    }
}
