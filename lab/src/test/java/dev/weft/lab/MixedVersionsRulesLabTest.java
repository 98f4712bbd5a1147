package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.EarlierVersion;
import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.Launcher;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Access rules between agents of version 0.2 and of today: the founder, node1, is upgraded, and node2 is not. */
@Tag("lab")
@Timeout(240)
@LongForm
class MixedVersionsRulesLabTest {

    @Test
    void oldRulesStayInForceAndNewOnesOpenNothingOnAnOldAgent(@TempDir Path scratch) {
        try (LivingNetwork network =
                new LivingNetwork("mixed-rules", 3, scratch, new Launcher(EarlierVersion.weft("0.2")))) {
            network.install(2, 1, false);
            network.install(3, 1, false);
            network.weft(
                    1,
                    "rules",
                    "apply",
                    network.file("allow node1 to node3 port 7001", "deny node3 to node2 port 7001"));
            network.awaitOpen(1, 3, "7001/tcp", "7001/udp");

            network.stop(1);
            network.runFromNowOn(Launcher.find());
            network.start(1);
            network.install(3, 1, false);
            network.awaitOpen(1, 3, "7001/tcp", "7001/udp");
            network.awaitOpen(3, 1, "7001/tcp", "7001/udp", "7002/tcp", "7002/udp");

            String answer = network.weft(1, "rules", "apply", network.file("allow node1 to node2 port 7001/tcp,7002"));

            assertThat(answer)
                    .contains("node2 (its agent does not confirm", "node2 may be too old for lines with a protocol");
            network.awaitOpen(1, 2, "7002/tcp", "7002/udp");
            network.await(
                    2,
                    "both versions hold the same ledger",
                    () -> network.status(1).ledger().equals(network.status(2).ledger()));
        }
    }
}
