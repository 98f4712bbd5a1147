package dev.weft.controlplane.planes;

import static dev.weft.controlplane.Awaited.await;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Real nodes with real files over loopback UDP, each with a switch for its control plane. */
public final class LoopbackMesh implements AutoCloseable {
    private static final long DEADLINE_SECONDS = 30;

    private final Path parent;
    private final List<PlaneSwitch> planes = new ArrayList<>();
    private String token = "";

    public LoopbackMesh(Path parent) {
        this.parent = parent;
    }

    /** One machine. */
    public record Machine(
            String name, Path state, NodePlane node, PlaneSwitch planes, int port, ScheduledThreadPoolExecutor timers) {
        LocalFacts facts(Service... services) {
            return new LocalFacts(
                    name,
                    node.wireguardPublicKey(),
                    List.of(),
                    List.of(new Endpoint(InetAddress.getLoopbackAddress(), port)),
                    List.of(services));
        }

        /** Announces this machine's plane to the others, as the agent does. */
        void announcePlane(PlaneKind kind) {
            get(planes.announce(
                    kind == PlaneKind.GOSSIP
                            ? facts()
                            : facts(new Service(Service.MESH, 51820, Map.of(Service.MESH_PLANE, kind.word())))));
        }
    }

    /** Adds a machine. The first founds the network and the others join it. */
    public Machine add(String name, PlaneChoice choice) throws IOException {
        return add(name, choice, PlaneSwitch.READY_LIMIT);
    }

    /** Adds a machine that waits at most {@code readyLimit} for a new leading plane to become ready. */
    public Machine add(String name, PlaneChoice choice, Duration readyLimit) throws IOException {
        Path state = parent.resolve(name);
        if (planes.isEmpty()) {
            Enrolment.found(state, "test", Ipv4Range.DEFAULT);
        } else {
            Enrolment.join(state, token);
        }
        int port = freePort();
        NodePlane node = NodePlane.open(
                state, NodePlaneConfig.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
        ScheduledThreadPoolExecutor timers = new ScheduledThreadPoolExecutor(1);
        PlaneSwitch plane = PlaneSwitch.of(node, choice, Underlay.SYSTEM, Clock.system(), readyLimit, timers);
        planes.add(plane);
        Machine machine = new Machine(name, state, node, plane, port, timers);
        plane.onChange(machine::announcePlane);
        plane.start(machine.facts());
        if (token.isEmpty()) {
            await(plane, snapshot -> !snapshot.view().networkName().isEmpty() && isAnnounced(snapshot, 1));
            token = get(plane.invite(new InviteRequest(Duration.ofHours(1), 10, false)));
        }
        return machine;
    }

    /** Writes the file that {@code weft export} would produce on this machine. */
    static Path export(Machine machine, Path file) throws IOException {
        IdentityKeys keys = machine.node().keys();
        return Files.writeString(
                file,
                MembersFile.write(
                        get(machine.planes().ledger()),
                        Clock.system().instant(),
                        keys.signing(),
                        new BouncyCastleCrypto()));
    }

    static boolean isAnnounced(Snapshot snapshot, int members) {
        return snapshot.view().members().size() == members
                && snapshot.view().members().stream()
                        .allMatch(member ->
                                member.incarnation() > 1 && member.status().isPresent());
    }

    static <T> T get(CompletableFuture<T> future) {
        try {
            return future.get(DEADLINE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new AssertionError(e);
        }
    }

    private static int freePort() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            return socket.getLocalPort();
        }
    }

    @Override
    public void close() {
        planes.forEach(PlaneSwitch::close);
    }
}
