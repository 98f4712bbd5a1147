package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.lab.process.Deadline;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A machine gets another address while others talk with it, and says nothing by itself. */
@WithLab(nodes = 3)
class RoamingLabTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final Duration SETTLED_LIMIT = Duration.ofSeconds(30);
    private static final Duration FOLLOWED_LIMIT = Duration.ofSeconds(5);

    @FromLab
    private static Lab lab;

    @FromLab
    private static Mesh mesh;

    @Test
    void pingsContinueWhenAnAddressChanges() {
        settled();
        String meshAddress = mesh.addresses(2).get(0);
        assertThat(pings(1, meshAddress)).isTrue();
        // Peers can follow only if they learn of it: node2 itself sends nothing but replies.
        for (int move = 1; move <= 3; move++) {
            move("198.18.9." + move, move == 1 ? "198.18.0.2" : "198.18.9." + (move - 1));
            Deadline clock = Deadline.of(FOLLOWED_LIMIT);
            assertThat(clock.until(() -> pings(1, meshAddress)))
                    .as("node1 reaches node2 at its new address")
                    .isTrue();
            long followed = clock.elapsedMillis();
            assertThat(clock.until(() -> pings(3, meshAddress))).isTrue();
            Figures.report("address changed: pings go on after " + followed + " ms");
            Endpoint moved = Endpoint.parse("198.18.9." + move + ":51820");
            assertThat(mesh.session(1, 2).endpoint()).contains(moved);
            assertThat(Deadline.of(SETTLED_LIMIT)
                            .eventually(() -> mesh.member(3, 2)
                                    .filter(member -> member.endpoints().equals(List.of(moved.toString())))
                                    .isPresent()))
                    .as("the new address is announced, and the former one is withdrawn")
                    .isTrue();
            settled();
        }
    }

    private static void settled() {
        assertThat(Deadline.of(SETTLED_LIMIT).eventually(() -> mesh.allAlive(ALL) && mesh.sameView(ALL)))
                .isTrue();
    }

    private static void move(String to, String from) {
        run("ip", "address", "delete", from + "/16", "dev", "eth0");
        run("ip", "address", "add", to + "/16", "dev", "eth0");
    }

    private static void run(String... command) {
        assertThat(lab.attempt(2, List.of(command)).exitCode()).isZero();
    }

    private static boolean pings(int from, String address) {
        return lab.attempt(from, List.of("ping", "-n", "-c1", "-W0.3", address)).exitCode() == 0;
    }
}
