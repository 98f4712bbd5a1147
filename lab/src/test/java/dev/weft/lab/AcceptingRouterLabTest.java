package dev.weft.lab;

import static dev.weft.lab.NatLab.BEHIND_A;
import static dev.weft.lab.NatLab.BEHIND_B;
import static dev.weft.lab.NatLab.OPEN;
import static dev.weft.lab.TwoHomes.FIRST;
import static dev.weft.lab.TwoHomes.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.lab.network.Uplink;
import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two homes whose routers accept packets that nobody asked for. A public member or the DHT brings them together, and
 * nobody relays.
 */
@Tag("lab")
@LongForm
class AcceptingRouterLabTest {

    private static final int FIRST_ROUTER = 3;

    @Test
    void newcomerGetsADirectPathAtOnce() {
        try (NatLab lab = withResident("accepting")) {
            lab.joinAndPing(BEHIND_B, BEHIND_A, "NAT and NAT, accepting");

            assertDirect(lab);
            assertThat(lab.lab
                            .attempt(OPEN, List.of("weft", "ledger", "--kind", "dead", "--json"))
                            .output())
                    .contains("\"total\" : 0");
        }
    }

    @Test
    void pairBeginsAgainAfterAnEarlyPacketHasTakenThePort() {
        try (NatLab lab = withResident("taken")) {
            lab.feed(4, """
                    table ip early {
                      chain arriving {
                        type filter hook prerouting priority raw
                        iifname lan0 ip ttl set 64
                      }
                    }
                    """, "nft", "-f", "-");
            lab.join(BEHIND_B, "");
            assertThat(Deadline.of(Duration.ofSeconds(20)).eventually(() -> lab.pings(BEHIND_B, BEHIND_A)))
                    .as("a path in spite of the early packets")
                    .isFalse();

            lab.run(4, "nft", "delete table ip early");
            Deadline clock = Deadline.of(Duration.ofMinutes(5));

            assertThat(clock.eventually(() -> lab.pings(BEHIND_B, BEHIND_A)))
                    .as(lab::story)
                    .isTrue();
            Figures.report("accepting routers, port taken: first ping after %d ms".formatted(clock.elapsedMillis()));
            assertDirect(lab);
        }
    }

    /** The second home sends for a while to where the first one's record says, while that is switched off. */
    @Test
    @SuppressWarnings("try") // the DHT only has to run
    void homesMeetAlthoughOneBeganMuchEarlier() throws IOException {
        try (TwoHomes homes = new TwoHomes("earlier", Uplink.ACCEPTING);
                LabDht dht = new LabDht(homes.lab)) {
            homes.sh(FIRST, "weft init --rendezvous --bootstrap " + LabDht.BOOTSTRAP);
            homes.lab.start(List.of(FIRST));
            homes.sh(SECOND, "weft join " + homes.sh(FIRST, "weft invite"));
            homes.await(
                    Deadline.of(Duration.ofMinutes(1)),
                    "the inviter's record, with its outer endpoint",
                    () -> !homes.sh(FIRST, "weft status").contains("[outer-ports-unknown]")
                            && homes.rendezvous(FIRST).searches().stream().anyMatch(search -> search.published()));
            homes.switchOff(List.of(FIRST));
            homes.lab.start(List.of(SECOND));
            homes.await(
                    Deadline.of(Duration.ofMinutes(1)),
                    "an early packet takes the port",
                    () -> homes.sh(FIRST_ROUTER, "cat /proc/net/nf_conntrack")
                            .contains("src=%s dst=%s sport=51821"
                                    .formatted(homes.outerAddress(SECOND), homes.outerAddress(FIRST))));

            homes.lab.start(List.of(FIRST));

            homes.await(
                    Deadline.of(Duration.ofMinutes(5)),
                    "a ping between an early and a late home",
                    () -> homes.pingsByName(SECOND, FIRST));
        }
    }

    private static NatLab withResident(String name) {
        NatLab lab = new NatLab(name, NatLab.Kind.ACCEPTING);
        try {
            lab.found("relay = false\n");
            lab.joinAndPing(BEHIND_A, OPEN, "public and accepting NAT");
            lab.await(
                    "the resident announces its outer endpoint",
                    () -> lab.mesh
                            .member(OPEN, BEHIND_A)
                            .orElseThrow()
                            .endpoints()
                            .contains(NatLab.WAN_A + ":51820"));
            return lab;
        } catch (RuntimeException | AssertionError e) {
            lab.close();
            throw e;
        }
    }

    private static void assertDirect(NatLab lab) {
        assertThat(lab.mesh.session(BEHIND_B, BEHIND_A).endpoint().orElseThrow())
                .hasToString(NatLab.WAN_A + ":51820");
        lab.await(
                "the table is removed",
                () -> !lab.run(BEHIND_B, "nft", "list tables").contains("punch"));
    }
}
