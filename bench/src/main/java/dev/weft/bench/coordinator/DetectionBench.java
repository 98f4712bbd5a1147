package dev.weft.bench.coordinator;

import dev.weft.controlplane.Awaited;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.planes.Choices;
import dev.weft.controlplane.planes.LoopbackMesh;
import dev.weft.controlplane.planes.LoopbackMesh.Machine;
import dev.weft.controlplane.planes.PlaneChoice;
import dev.weft.controlplane.planes.PlaneKind;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * How soon all others show a machine dead, led by a coordinator and by each other: the same real nodes, on loopback and
 * in one process.
 */
public final class DetectionBench {
    public static final int MACHINES = 10;
    private static final int KILLS = 3;
    private static final Duration QUIET = Duration.ofSeconds(3);

    private DetectionBench() {}

    /**
     * Under one control plane, in milliseconds, the shortest first.
     *
     * @param plane {@code coordinator} or {@code gossip}
     * @param killed its process ends, and the machine says so to whoever asks
     * @param silent nothing answers
     */
    public record Times(String plane, List<Long> killed, List<Long> silent) {}

    /** Takes a minute. */
    public static List<Times> measure() throws IOException {
        List<Times> all = new ArrayList<>();
        for (PlaneKind kind : List.of(PlaneKind.COORDINATOR, PlaneKind.GOSSIP)) {
            Path folder = Files.createTempDirectory("weft-detection-bench");
            try {
                all.add(measure(kind, folder));
            } finally {
                delete(folder);
            }
        }
        return all;
    }

    private static Times measure(PlaneKind kind, Path folder) throws IOException {
        try (Choices choices = new Choices(folder);
                LoopbackMesh mesh = new LoopbackMesh(folder)) {
            List<Machine> machines = new ArrayList<>();
            for (int number = 1; number <= MACHINES; number++) {
                machines.add(mesh.add("node" + number, PlaneChoice.GOSSIP));
            }
            awaitAll(machines, MACHINES);
            PlaneChoice choice = choices.of(kind, machines.get(0));
            machines.forEach(machine -> machine.planes().use(choice));
            awaitAll(machines, MACHINES);
            List<Long> killed = new ArrayList<>();
            List<Long> silent = new ArrayList<>();
            for (int i = 0; i < KILLS; i++) {
                killed.add(kill(machines, false));
                silent.add(kill(machines, true));
            }
            return new Times(
                    kind.word(),
                    killed.stream().sorted().toList(),
                    silent.stream().sorted().toList());
        }
    }

    private static void awaitAll(List<Machine> machines, int count) {
        machines.forEach(machine ->
                Awaited.await(machine.planes(), snapshot -> snapshot.view().count(MemberStatus.ALIVE) == count));
    }

    /** Ends the last one. */
    private static long kill(List<Machine> machines, boolean silently) throws IOException {
        LockSupport.parkNanos(QUIET.toNanos());
        Machine killed = machines.remove(machines.size() - 1);
        NodeId id = killed.planes().snapshot().self();
        long begin = System.nanoTime();
        killed.planes().close();
        // Whoever holds the port and never reads is as silent as a machine without power.
        try (DatagramSocket socket = new DatagramSocket(null)) {
            if (silently) {
                socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), killed.port()));
            }
            machines.forEach(machine -> Awaited.await(
                    machine.planes(),
                    snapshot -> snapshot.view().member(id).orElseThrow().status() == MemberStatus.DEAD));
            return (System.nanoTime() - begin) / 1_000_000;
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
