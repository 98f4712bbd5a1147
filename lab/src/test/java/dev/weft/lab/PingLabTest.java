package dev.weft.lab;

import static dev.weft.lab.NatLab.BEHIND_A;
import static dev.weft.lab.NatLab.BEHIND_B;
import static dev.weft.lab.NatLab.OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code weft ping} on a direct path, a relayed one and a broken one. */
@Tag("lab")
@Timeout(240)
class PingLabTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @AutoClose
    private final NatLab nat = new NatLab("ping", NatLab.Kind.SYMMETRIC);

    @Test
    void itTellsHowAMemberIsReached() {
        nat.found("relay = true\n");
        nat.join(BEHIND_A, "");
        nat.join(BEHIND_B, "");
        assertThat(Deadline.of(LIMIT)
                        .eventually(() -> nat.pings(BEHIND_A, BEHIND_B)
                                && ping("node5").output().contains("bytes get through")))
                .as(nat::story)
                .isTrue();

        LabTool.Outcome direct = ping("node1");
        assertThat(direct.exitCode()).isZero();
        assertThat(direct.output())
                .contains(nat.address(OPEN), "direct, to 198.18.0.1:51820", "3 of 3, after ", "1420 bytes get through")
                .doesNotContain("in vain");
        assertThat(ping("node5").output())
                .contains("relayed by node1, which cannot read the traffic", "3 of 3", "1280 bytes get through")
                .containsPattern("in vain +" + NatLab.WAN_B);
        assertThat(ping("node5", "--json").output()).contains("\"relayCanRead\" : false", "\"roundTripsMillis\"");
        assertThat(nat.lab
                        .attempt(BEHIND_A, List.of("setpriv", "--bounding-set=-net_raw", "weft", "ping", "node5"))
                        .output())
                .as("without the right to send ICMP")
                .contains("3 of 3");
        assertThat(ping("node3").errors()).contains("node3 is this machine");
        assertThat(ping("nobody").errors()).contains("nobody");

        nat.dropForwarded(OPEN);
        LabTool.Outcome broken = ping("node5");
        assertThat(broken.exitCode()).isEqualTo(1);
        assertThat(broken.output()).contains("0 of 3");
    }

    private LabTool.Outcome ping(String... arguments) {
        return nat.lab.attempt(
                BEHIND_A,
                Stream.concat(Stream.of("weft", "ping"), Stream.of(arguments)).toList());
    }
}
