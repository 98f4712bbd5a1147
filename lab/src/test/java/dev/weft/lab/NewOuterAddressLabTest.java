package dev.weft.lab;

import static dev.weft.lab.NatLab.BEHIND_A;
import static dev.weft.lab.NatLab.BEHIND_B;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.Deadline;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A home whose router translates ports gets another address from its provider. There is no relay. */
@Tag("lab")
@Timeout(280)
@LongForm
class NewOuterAddressLabTest {
    @Test
    void homesMeetAgain() {
        try (NatLab lab = new NatLab("renumbered", NatLab.Kind.ENDPOINT_INDEPENDENT)) {
            lab.connectHomes("relay = false\n");
            String home = lab.address(BEHIND_A);
            // Changes that follow the start closely are announced late.
            lab.run(BEHIND_B, "ping", "-c", "15", home);
            // Unlike snat, masquerade forgets its flows with the address. Another zone does so for those made before.
            lab.feed(2, """
                    flush chain ip nat out
                    add rule ip nat out oifname eth0 udp sport 51820 masquerade to :41820
                    add rule ip nat out oifname eth0 udp sport 51821 masquerade to :41821
                    add chain ip guard anew { type filter hook prerouting priority raw; }
                    add rule ip guard anew ct zone set 1
                    """, "nft", "-f", "-");
            lab.feed(2, "address flush dev eth0\naddress add 198.18.0.77/24 dev eth0\n", "ip", "-4", "-batch", "-");

            Deadline clock = Deadline.of(Duration.ofSeconds(40));
            assertThat(clock.until(() -> lab.pings(BEHIND_B, home)))
                    .as(lab::story)
                    .isTrue();
            Figures.report("traffic is back " + clock.elapsedMillis() + " ms after a new outer address");
            assertThat(lab.endpoints(BEHIND_B)).contains("198.18.0.77:41820");
        }
    }
}
