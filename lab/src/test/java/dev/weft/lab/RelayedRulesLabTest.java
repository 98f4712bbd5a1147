package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Access rules where a relay carries the traffic: the receiver judges it, and the relay does not. */
@Tag("lab")
class RelayedRulesLabTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    void theReceiverOfRelayedTrafficEnforcesItsRules(@TempDir Path folder) throws IOException {
        NatLab nat = new NatLab("relayedrules", NatLab.Kind.SYMMETRIC);
        try {
            nat.found("relay = true\n");
            nat.forwardIpv6(NatLab.OPEN);
            nat.join(NatLab.BEHIND_A, "");
            nat.join(NatLab.BEHIND_B, "");
            List<String> addresses = nat.mesh.addresses(NatLab.BEHIND_B);
            await(nat, () -> addresses.stream().allMatch(address -> nat.pings(NatLab.BEHIND_A, address)));
            assertThat(nat.tunnel(NatLab.BEHIND_A, NatLab.BEHIND_B)).isEqualTo("relayed");
            List<String> back = nat.mesh.addresses(NatLab.BEHIND_A);
            await(nat, () -> back.stream().allMatch(address -> nat.pings(NatLab.BEHIND_B, address)));
            Process server = LabDoors.open(nat.lab, NatLab.BEHIND_B, List.of(), 7_001, 7_002);
            List<String> open = LabDoors.doors(addresses, 7_001);
            List<String> all = Stream.concat(open.stream(), LabDoors.doors(addresses, 7_002).stream())
                    .toList();
            await(nat, () -> LabDoors.tried(nat.lab, NatLab.BEHIND_A, all).size() == all.size());

            Path rules = Files.writeString(folder.resolve("rules"), """
                    allow node3 to node5 port 7001
                    deny node3 to node1
                    deny node5 to node3
                    """);
            assertThat(nat.lab
                            .attempt(NatLab.OPEN, List.of("weft", "rules", "apply", rules.toString()))
                            .errors())
                    .isEmpty();

            await(nat, () -> LabDoors.tried(nat.lab, NatLab.BEHIND_A, all).size() < all.size());
            assertThat(LabDoors.tried(nat.lab, NatLab.BEHIND_A, all)).containsExactlyInAnyOrderElementsOf(open);
            assertThat(addresses).allMatch(address -> nat.pings(NatLab.BEHIND_A, address));
            assertThat(back).noneMatch(address -> nat.pings(NatLab.BEHIND_B, address));
            server.destroyForcibly();
        } finally {
            nat.close();
        }
    }

    private static void await(NatLab nat, java.util.function.BooleanSupplier condition) {
        assertThat(Deadline.of(LIMIT).eventually(condition)).as(nat::story).isTrue();
    }
}
