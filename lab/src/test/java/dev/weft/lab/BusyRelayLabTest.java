package dev.weft.lab;

import static dev.weft.lab.NatLab.BEHIND_A;
import static dev.weft.lab.NatLab.BEHIND_B;
import static dev.weft.lab.NatLab.OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.Deadline;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An upload that a disturbance has moved to the relay. */
@Tag("lab")
@Timeout(280)
@LongForm
class BusyRelayLabTest {
    @Test
    void returnsToTheDirectPathWhileItRuns() {
        try (NatLab lab = new NatLab("busyrelay", NatLab.Kind.ENDPOINT_INDEPENDENT)) {
            lab.connectHomes("relay = true\n");
            // A full queue at the relay keeps packets under way at all times.
            lab.run(
                    OPEN, "tc", "qdisc", "replace", "dev", "eth0", "root", "tbf", "rate", "1mbit", "burst", "4kb",
                    "latency", "150ms");
            RunningTransfer upload = RunningTransfer.startGently(lab.lab, BEHIND_A, BEHIND_B, lab.address(BEHIND_B));
            lab.block();
            lab.await(
                    "the upload is relayed",
                    () -> lab.tunnel(BEHIND_A, BEHIND_B).equals("relayed") && relayedBytesInASecond(lab) > 80_000);

            lab.unblock();
            Deadline clock = Deadline.of(Duration.ofSeconds(30));
            assertThat(clock.until(() -> relayedBytesInASecond(lab) < 5_000
                            && lab.endpoints(BEHIND_A).contains(NatLab.WAN_B)))
                    .as(lab::story)
                    .isTrue();
            Figures.report("the upload has left the relay after " + clock.elapsedMillis() + " ms");
            long before = receivedBytes(lab, BEHIND_B);
            lab.await("the upload goes on", () -> receivedBytes(lab, BEHIND_B) > before + 500_000);
            assertThat(relayedBytesInASecond(lab)).isLessThan(5_000);
            assertThat(upload.runs()).isTrue();
            upload.stop();
        }
    }

    private static long relayedBytesInASecond(NatLab lab) {
        long before = receivedBytes(lab, OPEN);
        lab.run(OPEN, "sleep", "1");
        return receivedBytes(lab, OPEN) - before;
    }

    private static long receivedBytes(NatLab lab, int node) {
        return lab.run(node, "wg", "show", "wg0", "transfer")
                .lines()
                .mapToLong(line -> Long.parseLong(line.split("\t", -1)[1]))
                .sum();
    }
}
