package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The example of docs/3-how-to/short-lived-members.md on real agents: node2 is the cache, and node3 a runner. */
@Tag("lab")
@Timeout(420)
class ShortLivedLabTest {
    /** Waiting for a removal takes more than a minute. */
    private static final boolean AWAITS_REMOVAL = Boolean.getBoolean("lab.removal");

    @TempDir
    private Path scratch;

    private static Optional<MemberJson> runner(LivingNetwork network) {
        return network.agent(2).get("/v1/members", MembersJson.class).members().stream()
                .filter(member -> member.id().equals(network.identity(3).id()))
                .findFirst();
    }

    @Test
    void aRunnerIsBoundByItsTagWhileItsInviterIsOffAndLeavesWhenItIsStopped() throws IOException {
        try (LivingNetwork network = new LivingNetwork("runner", 3, scratch)) {
            network.install(2, 1, false);
            network.settle(List.of(1, 2));
            network.weft(1, "rules", "apply", network.file("tag ci =", "deny tag:ci to all port 7002"));
            assertThat(network.weft(1, "rules")).contains("tag ci =\n");
            LabTool.Outcome typo = network.lab.attempt(1, List.of("weft", "invite", "--tag", "cii"));
            assertThat(typo.errors()).contains("no tag 'cii'");
            network.awaitOpen(1, 2, "7001/tcp", "7001/udp", "7002/tcp", "7002/udp");

            // node2 hears of the invite only from the runner.
            network.stop(2);
            String token = network.lab
                    .attempt(1, List.of("weft", "invite", "--tag", "ci", "--ephemeral", "1m"))
                    .output()
                    .strip();
            network.enrol(3, token);
            network.start(3);
            network.stop(1);
            network.start(2);
            network.await(2, "the runner reaches port 7001", () -> {
                Set<LivingNetwork.PortProbe> open = network.reachable(3, List.of(2));
                assertThat(open).noneMatch(door -> door.port() == 7_002);
                return open.size() == 2;
            });
            assertThat(runner(network).orElseThrow())
                    .extracting(MemberJson::tags, MemberJson::ephemeralSeconds)
                    .containsExactly(List.of("ci"), 60L);

            network.stop(3);
            network.await(
                    2,
                    "the runner has left",
                    () -> runner(network).orElseThrow().status().equals("left"));

            if (AWAITS_REMOVAL) {
                network.start(1);
                assertThat(Deadline.of(Duration.ofMinutes(3))
                                .eventually(() -> runner(network).isEmpty()))
                        .as("forgotten")
                        .isTrue();
                network.stop(2);
                network.start(2);
                assertThat(network.weft(2, "ledger"))
                        .contains("for good")
                        .doesNotContain("joined, invited by node1, tagged");
            }
        }
    }
}
