package dev.weft.agent.cli.command;

import dev.weft.agent.AgentPaths;
import dev.weft.agent.Departure;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.connection.SocketException;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.instance.PutAside;
import dev.weft.agent.instance.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import dev.weft.program.command.CliException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;

/** Moves aside the state of a network that this machine has left or was revoked from, to make room for another. */
public final class FormerMembership {
    private FormerMembership() {}

    /**
     * Returns the state's new location; empty if there was no state, or if the membership has not ended, in which case
     * founding and joining fail.
     */
    public static Optional<Path> putAside(AgentPaths paths, Optional<Service> service) {
        Path state = paths.stateFolder();
        if (!Setup.exists(state)) {
            return Optional.empty();
        }
        Optional<StatusJson> running = ask(paths);
        if (running.isPresent() && !running.get().node().standing().equals("revoked")) {
            throw new CliException("this machine is already in network "
                    + running.get().network().name() + " ("
                    + running.get().network().id() + "). To leave it for good: weft leave");
        }
        if (running.isPresent() && service.isPresent()) {
            service.get().stop(); // a revoked agent would keep running, only to report why it is idle
        }
        if (Departure.read(state).isEmpty() && !isOver(state)) {
            return Optional.empty();
        }
        try {
            return Optional.of(PutAside.move(state.toAbsolutePath().normalize()));
        } catch (IOException e) {
            throw new CliException(
                    "this machine is out of the network in " + state + ", but that folder cannot be put aside (" + e
                            + "): move it away yourself",
                    e);
        }
    }

    private static Optional<StatusJson> ask(AgentPaths paths) {
        try {
            return Optional.of(new AgentClient(paths.whereToAsk()).get("/v1/status", StatusJson.class));
        } catch (SocketException e) {
            return Optional.empty();
        }
    }

    private static boolean isOver(Path state) {
        NodePlaneConfig config = NodePlaneConfig.of(new InetSocketAddress(NodePlaneConfig.DEFAULT_PORT));
        try (NodePlane plane = NodePlane.open(state, config)) {
            Snapshot.Standing standing = plane.snapshot().standing();
            return standing == Snapshot.Standing.LEFT || standing == Snapshot.Standing.REVOKED;
        }
    }
}
