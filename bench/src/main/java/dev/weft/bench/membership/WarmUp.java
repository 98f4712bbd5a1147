package dev.weft.bench.membership;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.nodeplane.NodePlane;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Briefly runs a small mesh to warm up a JVM that many nodes will share. Otherwise each node would wait for the others'
 * share of JIT compilation, which would not happen on separate machines or with ahead-of-time compilation.
 */
final class WarmUp {
    private static final int NODES = 10;
    private static final int TIMES = 4;
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    /** Compilation counts as finished once the compiler has been idle this long. */
    private static final Duration COMPILED = Duration.ofSeconds(1);

    private WarmUp() {}

    /** Starts and stops the mesh several times, then waits for compilation to finish. */
    static void run(Path folder) throws InterruptedException {
        for (int time = 0; time < TIMES; time++) {
            runOnce(folder.resolve(String.valueOf(time)));
        }
        CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        long deadline = System.nanoTime() + LIMIT.toNanos();
        long before;
        do {
            before = compiler.getTotalCompilationTime();
            Journal.pause(COMPILED);
        } while (compiler.getTotalCompilationTime() > before && System.nanoTime() < deadline);
    }

    private static void runOnce(Path folder) throws InterruptedException {
        Enrolled enrolled = new Enrolled(folder, address(0), NODES);
        List<NodePlane> planes = new ArrayList<>();
        try {
            for (int index = 0; index < NODES; index++) {
                planes.add(BenchNode.open(enrolled.folderOf("n" + index), address(index)));
            }
            for (int index = 0; index < NODES; index++) {
                planes.get(index).start(BenchNode.facts("n" + index, address(index), planes.get(index)));
            }
            long deadline = System.nanoTime() + LIMIT.toNanos();
            while (!planes.stream().allMatch(WarmUp::isComplete) && System.nanoTime() < deadline) {
                Journal.pause(POLL_INTERVAL);
            }
        } finally {
            planes.forEach(NodePlane::close);
        }
    }

    private static boolean isComplete(NodePlane plane) {
        return plane.snapshot().view().count(MemberStatus.ALIVE) == NODES;
    }

    /** Returns an address outside the fleets' ranges. */
    private static String address(int index) {
        return "198.18.250." + (1 + index);
    }
}
