package dev.weft.lab;

import static dev.weft.lab.NatLab.BEHIND_A;
import static dev.weft.lab.NatLab.BEHIND_B;
import static dev.weft.lab.NatLab.OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.EarlierVersion;
import dev.weft.controlplane.LongForm;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Relaying between ends behind symmetric NATs, beside version 0.2, which nests no tunnels. */
@Tag("lab")
@LongForm
@Timeout(240)
class NestedRelayLabTest {
    private static final String READABLE = "readableRelays = true\n";
    private static final String RELAY = "relay = true\n";
    private static final long BYTES = 10_000_000;

    @AutoClose
    private final NatLab nat = new NatLab("nested", NatLab.Kind.SYMMETRIC);

    private final RelayWatch watch = new RelayWatch(nat);

    @Test
    void version02PeerIsRelayedReadably() throws IOException {
        connectWithVersion02On(BEHIND_B);

        String ipv6 = nat.mesh.addresses(BEHIND_B).get(1);
        assertThat(nat.pings(BEHIND_A, ipv6)).isFalse();
        assertThat(nat.weft(BEHIND_A, "status"))
                .contains("node5 is reached by the relay node1", "net.ipv6.conf.all.forwarding=1");
        nat.forwardIpv6(OPEN);
        nat.await(
                "IPv6 goes by the relay, too, and nobody warns of it any more",
                () -> nat.pings(BEHIND_A, ipv6) && !nat.weft(BEHIND_A, "status").contains("forwarding=1"));
    }

    @Test
    void aRelayOfVersion02RelaysReadably() throws IOException {
        connectWithVersion02On(OPEN);

        assertThat(watch.arrivingInTheNameOf(nat.address(BEHIND_A), nat.address(BEHIND_B)))
                .isPositive();
        assertThat(nat.lab
                        .attempt(BEHIND_A, List.of("weft", "whois", nat.address(BEHIND_B)))
                        .errors())
                .contains("readable relay");
    }

    @Test
    void aRelayThatCouldReadIsRefusedInANewNetwork() {
        useVersion02On(OPEN);
        nat.found(RELAY);
        nat.join(BEHIND_A, "");
        nat.join(BEHIND_B, "");
        nat.await(
                "status names the setting",
                () -> nat.weft(BEHIND_A, "status").contains("'readableRelays = true' (it is off by default"));
        watch.start();

        assertThat(nat.pings(BEHIND_A, BEHIND_B)).isFalse();
        assertThat(watch.counted(OPEN, "plaintext")).isZero();
    }

    private void useVersion02On(int node) {
        nat.use(node, EarlierVersion.weft("0.2"));
    }

    private void connectWithVersion02On(int node) throws IOException {
        useVersion02On(node);
        connect(node);
        nat.await("it is shown as readable", () -> nat.line(BEHIND_A, BEHIND_B).contains("relayed (node1, readable)"));
        watch.start();
        nat.transfer(BEHIND_A, BEHIND_B, nat.address(BEHIND_B), BYTES);
        assertThat(watch.counted(OPEN, "plaintext")).isGreaterThan(BYTES);
    }

    private void connect(int old) {
        nat.found(RELAY);
        nat.join(BEHIND_A, READABLE);
        // Version 0.2 does not know the setting.
        nat.join(BEHIND_B, old == BEHIND_B ? "" : READABLE);
        nat.await("the pair is relayed", () -> nat.pings(BEHIND_A, BEHIND_B));
    }
}
