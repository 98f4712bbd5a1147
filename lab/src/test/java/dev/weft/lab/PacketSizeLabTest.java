package dev.weft.lab;

import static dev.weft.lab.NatLab.BEHIND_A;
import static dev.weft.lab.NatLab.BEHIND_B;
import static dev.weft.lab.NatLab.OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Paths that drop large packets and tell nobody. */
@Tag("lab")
@Timeout(240)
@LongForm
class PacketSizeLabTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final long BYTES = 1_000_000;

    @AutoClose
    private final NatLab nat = new NatLab("sizes", NatLab.Kind.SYMMETRIC);

    @Test
    void aTunnelUsesTheSizeThatPassesAndLeavesTheOthersAlone() throws IOException {
        nat.feed(2, """
                table ip narrow {
                  chain through {
                    type filter hook forward priority 0; policy accept;
                    meta length > 1400 drop
                  }
                }
                """, "nft", "-f", "-");
        nat.found("relay = true\n");
        nat.join(BEHIND_A, "");
        nat.join(BEHIND_B, "");

        // WireGuard adds 60 bytes, and pads to multiples of 16.
        carries(OPEN, BEHIND_A, 1_328);
        carries(OPEN, BEHIND_B, 1_420);
        carries(BEHIND_A, BEHIND_B, 1_248);
    }

    @Test
    void aNestedTunnelFitsThroughARelayWithASmallerMtu() throws IOException {
        nat.found("relay = true\nmtu = 1280\n");
        nat.join(BEHIND_A, "");
        nat.join(BEHIND_B, "");

        carries(BEHIND_A, BEHIND_B, 1_216);
    }

    @Test
    void aRelayCarriesForInterfacesThatAreAllTooSmallForANestedPacket() throws IOException {
        String small = "mtu = 1280\n";
        nat.found("relay = true\n" + small);
        nat.join(BEHIND_A, small);
        nat.join(BEHIND_B, small);
        nat.await("the relay carries", () -> nat.pings(BEHIND_A, BEHIND_B));

        nat.transfer(BEHIND_A, BEHIND_B, nat.address(BEHIND_B), BYTES);
        nat.transfer(BEHIND_B, BEHIND_A, nat.address(BEHIND_A), BYTES);
    }

    /** Waits until both ends have found a size, of at least that many bytes, and moves data each way. */
    private void carries(int one, int other, int bytes) throws IOException {
        assertThat(Deadline.of(LIMIT)
                        .eventually(() -> nat.packetBytes(one, other) >= bytes && nat.packetBytes(other, one) >= bytes))
                .as(() -> nat.packetBytes(one, other) + " and " + nat.packetBytes(other, one) + " bytes pass"
                        + nat.story())
                .isTrue();
        for (String address : nat.mesh.addresses(other)) {
            nat.transfer(one, other, address, BYTES);
        }
        nat.transfer(other, one, nat.address(one), BYTES);
    }
}
