package dev.weft.lab;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import dev.weft.lab.process.Deadline;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** A standalone program, run in a lab node, whose members join a network and leave soon after they see it. */
final class TransientMembers {
    private static final int AT_A_TIME = 4;
    private static final int FIRST_PORT = 42_000;
    private static final int FIRST_VIEW_SECONDS = 20;

    /** A member that joins and leaves between two passes of another's reconciler never becomes its peer. */
    private static final Duration STAY = Duration.ofMillis(400);

    private TransientMembers() {}

    /**
     * Arguments: the token, an empty folder, the node's address, the number of joiners, and how many members each must
     * see.
     */
    public static void main(String[] arguments) throws Exception {
        int count = Integer.parseInt(arguments[3]);
        ExecutorService threads = Executors.newFixedThreadPool(AT_A_TIME);
        List<Future<?>> passes = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            int passer = number;
            passes.add(threads.submit(() -> {
                pass(arguments, passer);
                return null;
            }));
        }
        threads.shutdown();
        for (Future<?> pass : passes) {
            pass.get();
        }
        System.out.println("passed " + count);
    }

    private static void pass(String[] arguments, int number) throws Exception {
        Path state = Path.of(arguments[1]).resolve("passer" + number);
        int port = FIRST_PORT + number;
        Enrolment.join(state, arguments[0]);
        try (NodePlane plane = NodePlane.open(state, NodePlaneConfig.of(new InetSocketAddress(port)))) {
            Endpoint control = new Endpoint(Endpoint.parseAddress(arguments[2]), port);
            Endpoint nowhere = new Endpoint(control.address(), 1);
            plane.start(new LocalFacts(
                    "passer" + number, plane.wireguardPublicKey(), List.of(nowhere), List.of(control), List.of()));
            int enough = Integer.parseInt(arguments[4]);
            boolean seen = Deadline.of(Duration.ofSeconds(FIRST_VIEW_SECONDS))
                    .until(() -> plane.snapshot().view().count(MemberStatus.ALIVE) >= enough);
            if (!seen) {
                throw new IllegalStateException("passer" + number + " sees "
                        + plane.snapshot().view().members().size() + " members");
            }
            Deadline stay = Deadline.of(STAY);
            stay.until(stay::isOver);
            var left = plane.leave().get(FIRST_VIEW_SECONDS, TimeUnit.SECONDS);
            if (left.view().members().isEmpty()) {
                throw new IllegalStateException("nobody is there");
            }
        }
    }
}
