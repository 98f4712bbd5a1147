package dev.weft.lab;

import static dev.weft.lab.NatLab.BEHIND_A;
import static dev.weft.lab.NatLab.BEHIND_B;
import static dev.weft.lab.NatLab.OPEN;
import static dev.weft.lab.NatLab.SECOND_OPEN;

import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A pair behind symmetric NATs, and two relays of which one fails. */
@Tag("lab")
@Timeout(240)
class RelayChangeLabTest {
    private static final long BYTES = 1_000_000;
    private static final String RELAY = "relay = true\n";

    @AutoClose
    private final NatLab nat = new NatLab("relays", NatLab.Kind.SYMMETRIC);

    @Test
    void aLaterRelayReplacesOneThatNeverForwardedAndCarriesForInterfacesTooSmallForANestedPacket() throws IOException {
        String small = "mtu = 1280\n";
        nat.dropForwarded(OPEN);
        nat.found(RELAY + small);
        nat.join(BEHIND_A, small);
        nat.join(BEHIND_B, small);
        nat.await("the relay is blamed", () -> nat.weft(BEHIND_A, "status").contains("through the relay node1"));

        nat.join(SECOND_OPEN, RELAY + small);

        nat.await("the second relay carries", () -> nat.pings(BEHIND_A, BEHIND_B) && relay() == SECOND_OPEN);
        nat.transfer(BEHIND_A, BEHIND_B, nat.address(BEHIND_B), BYTES);
        nat.transfer(BEHIND_B, BEHIND_A, nat.address(BEHIND_A), BYTES);
    }

    /** The number of the node that relays for the pair; 0 if none does. */
    private int relay() {
        return nat.mesh
                .member(BEHIND_A, BEHIND_B)
                .map(member -> member.tunnel())
                .map(tunnel -> tunnel.relay())
                .map(relay -> Integer.parseInt(relay.name().substring("node".length())))
                .orElse(0);
    }
}
