package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.lab.process.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** node1 has founded a network, and joins that of node3. Both have the default range. */
@Tag("lab")
@Timeout(300)
class TwoMeshesLabTest {
    @Test
    void machineReachesBothByEitherFamily(@TempDir Path scratch) throws IOException {
        try (LivingNetwork network = new LivingNetwork("meshes", 3, scratch);
                Sites sites = new Sites(network)) {
            network.install(2, 1, false);
            Enrolment.found(network.folder(3).state(), "club", Ipv4Range.DEFAULT);
            network.start(3);
            network.weft(1, "--instance", "club", "join", network.lab.agents().invite(network.lab.node(3), 1));
            sites.start(
                    1, "sh", "-c", "exec " + Launcher.find().program() + " --instance club agent >/run/club.log 2>&1");

            network.await(1, "node3 answers by name", () -> answers(network, 1, "node3.club.weft"));
            network.await(
                    1,
                    "the first network notices the second",
                    () -> new LabRouting(network).findings(1).contains("range-shared"));
            network.await(
                    1,
                    "all answer",
                    () -> answers(network, 1, "node2.lab.weft")
                            && answers(network, 2, "node1.weft")
                            && answers(network, 3, "node1.weft"));
            assertThat(network.weft(1, "--instance", "club", "status", "--json"))
                    .contains("range-shared");
            assertThat(network.log(1) + sites.sh(1, "cat /run/club.log"))
                    .as("neither undoes the other's work")
                    .doesNotContain("event=drift");

            network.weft(1, "--instance", "club", "down");
            network.await(
                    1,
                    "the first network has its range back",
                    () -> sites.sh(1, "ip -4 route show dev wg0").matches("10.86.0.0/16 [^\n]* src [^\n]*\n"));
            assertThat(answers(network, 1, "node2.weft")).isTrue();
        }
    }

    /** By the name, which stands for the IPv4 address, and by the IPv6 address. */
    private static boolean answers(LivingNetwork network, int from, String name) {
        int to = Character.digit(name.charAt("node".length()), 10);
        // node1 has an address in each network, and the other end knows which one is meant.
        return network.mesh
                .member(Math.max(from, to), to)
                .filter(member -> Stream.of(
                                List.of("ping", "-4", "-c1", "-W1", name),
                                List.of("ping", "-6", "-c1", "-W1", member.meshIp6()))
                        .allMatch(ping -> network.lab.attempt(from, ping).exitCode() == 0))
                .isPresent();
    }
}
