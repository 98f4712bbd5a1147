package dev.weft.lab;

import static dev.weft.lab.NatLab.BEHIND_A;
import static dev.weft.lab.NatLab.OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.plane.PlaneRequestJson;
import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server is asked at its second address, by a machine whose router lets in nothing but replies from there. */
@Tag("lab")
@LongForm
class FloatingAddressLabTest {
    private static final String FLOATING = "198.18.0.101";
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @AutoClose
    private final NatLab nat = new NatLab("floating", NatLab.Kind.SYMMETRIC);

    @Test
    void agentAndCoordinatorReplyFromTheFloatingAddress() {
        nat.run(OPEN, "ip", "address", "add", FLOATING + "/32", "dev", "lo");
        nat.found("""
                endpoints = ["%1$s:51820"]
                controlEndpoints = ["%1$s:51821"]
                announceLocalAddresses = false
                """.formatted(FLOATING));
        nat.join(BEHIND_A, "");
        assertThat(Deadline.of(LIMIT)
                        .eventually(() -> nat.mesh.allAlive(List.of(OPEN, BEHIND_A)) && nat.pings(BEHIND_A, OPEN)))
                .as(nat::story)
                .isTrue();

        String coordinator = "weft coordinator --network "
                + nat.lab
                        .agents()
                        .status(nat.lab.node(OPEN))
                        .orElseThrow()
                        .network()
                        .id();
        shell(OPEN, coordinator + " </dev/null >/run/coordinator.log 2>&1 &");
        String findKey = "grep -m1 -o 'sha256//[A-Za-z0-9+/]*=' /run/coordinator.log";
        assertThat(Deadline.of(LIMIT).eventually(() -> shell(OPEN, findKey).exitCode() == 0))
                .as(() -> shell(OPEN, "cat /run/coordinator.log").output())
                .isTrue();
        String key = shell(OPEN, findKey).output().lines().findFirst().orElseThrow();
        nat.lab
                .agents()
                .usePlane(
                        nat.lab.node(OPEN), new PlaneRequestJson("coordinator", FLOATING + ":51825", key, null, true));

        new LabCoordinator(nat.lab).awaitLead("coordinator");
        // Long enough for a machine that gets no datagram back to complain.
        assertThat(Deadline.of(Duration.ofSeconds(15)).eventually(() -> status().contains("UDP")))
                .as(this::status)
                .isFalse();
        assertThat(status()).contains("control plane coordinator", "2 alive").doesNotContain("warning");
    }

    private String status() {
        return shell(BEHIND_A, "weft status").output();
    }

    private LabTool.Outcome shell(int node, String script) {
        return nat.lab.attempt(node, List.of("sh", "-c", script));
    }
}
