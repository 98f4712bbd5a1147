package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** After all machines lose power, the first one back has its interface and its peers, though it hears nobody. */
@WithLab(nodes = 2)
class AloneLabTest {
    private static final List<Integer> ALL = List.of(1, 2);
    private static final Duration SETTLED_LIMIT = Duration.ofSeconds(30);

    @FromLab
    private static Lab lab;

    @FromLab
    private static Mesh mesh;

    @Test
    void lastKnownPeersAreAppliedBeforeAnyMemberIsHeard() throws IOException {
        assertThat(Deadline.of(SETTLED_LIMIT).eventually(() -> mesh.allAlive(ALL) && mesh.sameView(ALL)))
                .isTrue();
        List<List<String>> addresses = ALL.stream().map(mesh::addresses).toList();
        List<PublicKey32> others = List.of(mesh.key(2));
        ALL.forEach(lab::cutPower);
        for (int node : ALL) {
            assertThat(lab.attempt(node, List.of("ip", "link", "show", "wg0")).exitCode())
                    .isNotZero();
        }

        lab.start(List.of(1));

        assertThat(mesh.addresses(1)).isEqualTo(addresses.get(0));
        assertThat(mesh.peers(1).keySet()).containsExactlyInAnyOrderElementsOf(others);
        assertThat(mesh.peers(1).values()).allSatisfy(peer -> {
            assertThat(peer.endpoint()).isPresent();
            assertThat(peer.allowedIps()).hasSize(2);
        });
        assertThat(mesh.peers(1).values().stream().mapToLong(PeerState::receivedBytes))
                .containsOnly(0L);
        // The log tells the order: the peers were applied before the control plane began to speak.
        Path log = lab.folder().node("node1").agentLog();
        List<String> lines = Files.readAllLines(log);
        String life = String.join("\n", lines.subList(lastLine(lines, "starting"), lines.size()));
        assertThat(life).contains("plan.applied").contains("event=ready");
        assertThat(life.indexOf("plan.applied")).isLessThan(life.indexOf("event=ready"));

        lab.start(List.of(2));
        assertThat(Deadline.of(SETTLED_LIMIT).eventually(() -> mesh.allAlive(ALL) && mesh.sameView(ALL)))
                .isTrue();
        assertThat(mesh.pingAllPairs(ALL, Duration.ofSeconds(20)))
                .hasSize(ALL.size() * (ALL.size() - 1) * 2)
                .allMatch(Mesh.Ping::answered);
        assertThat(ALL.stream().map(mesh::addresses).toList()).isEqualTo(addresses);
    }

    private static int lastLine(List<String> lines, String message) {
        for (int index = lines.size() - 1; index >= 0; index--) {
            if (lines.get(index).contains("event=" + message)) {
                return index;
            }
        }
        throw new AssertionError("the log has no line with event=" + message);
    }
}
