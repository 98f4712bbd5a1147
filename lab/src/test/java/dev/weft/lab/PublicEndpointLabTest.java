package dev.weft.lab;

import static dev.weft.lab.ForwardedLab.FOUNDER;
import static dev.weft.lab.ForwardedLab.LAPTOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A founder with a private address behind a port forward, and a laptop behind a NAT of its own. */
@Tag("lab")
class PublicEndpointLabTest {
    private static final String NEW_WAN = "198.18.0.102";

    private @Nullable ForwardedLab made;

    @AfterEach
    void down() {
        if (made != null) {
            made.nat.down();
        }
    }

    @Test
    void oneOptionOfInitCoversBothPorts() {
        ForwardedLab lab = up("endpoint", 4000);
        assertThat(lab.weft(FOUNDER, "init", "--endpoint", NatLab.WAN_A + ":4000")
                        .output())
                .contains("publicEndpoint = \"" + NatLab.WAN_A + ":4000\"");
        lab.nat.lab.start(List.of(FOUNDER));
        LabTool.Outcome invite = lab.weft(FOUNDER, "invite");
        assertThat(invite.errors()).doesNotContain("local network");

        lab.weft(LAPTOP, "join", invite.output().strip());
        lab.nat.lab.start(List.of(LAPTOP));

        lab.awaitPing();
    }

    @Test
    void aLocalTokenIsCorrectedAndALaterOneFindsTheFounderAgain() {
        ForwardedLab lab = up("corrected", 51820);
        lab.weft(FOUNDER, "init");
        lab.nat.lab.start(List.of(FOUNDER));
        LabTool.Outcome local = lab.weft(FOUNDER, "invite");
        assertThat(local.errors()).contains("only inside the local network", "192.168.7.2", "--endpoint");
        lab.weft(LAPTOP, "join", local.output().strip());
        lab.nat.lab.start(List.of(LAPTOP));
        lab.awaitStatus(LAPTOP, "These addresses are private");

        assertThat(lab.weft(LAPTOP, "join", token(lab, NatLab.WAN_A)).output()).contains("Ready to join", "put aside");
        assertThat(Deadline.of(Duration.ofSeconds(20))
                        .eventually(() -> !lab.nat.lab.agents().runs(lab.nat.lab.node(LAPTOP))))
                .isTrue();
        lab.nat.lab.start(List.of(LAPTOP));
        lab.awaitPing();
        String address = lab.nat.address(LAPTOP);

        lab.renumber(NatLab.WAN_A, NEW_WAN);
        assertThat(lab.nat.pings(LAPTOP, FOUNDER)).isFalse();
        assertThat(lab.weft(LAPTOP, "join", token(lab, NEW_WAN)).output())
                .contains("keeps its identity", address)
                .doesNotContain("Next");
        lab.awaitPing();
    }

    @Test
    void aNameIsLookedUpAgainWhenTheFounderGetsAnotherAddress() {
        ForwardedLab lab = up("named", 4000);
        lab.nat.run(LAPTOP, "sh", "-ec", "echo 'hosts: files' >/etc/nsswitch.conf");
        // No probe inside the tunnel is ever answered, as when the address changes before the first one is.
        lab.nat.feed(LAPTOP, """
                table inet probes {
                  chain in { type filter hook input priority 0; iifname "wg0" udp dport 51821 drop; }
                }
                """, "nft", "-f", "-");
        lab.weft(FOUNDER, "init", "--endpoint", "Home.test:4000");
        lab.nat.lab.start(List.of(FOUNDER));
        LabTool.Outcome invite = lab.weft(FOUNDER, "invite");
        assertThat(invite.output()).startsWith("weft3-");
        assertThat(invite.errors()).doesNotContain("local network");
        lab.weft(LAPTOP, "join", invite.output().strip());
        lab.nat.lab.start(List.of(LAPTOP));
        lab.awaitStatus(LAPTOP, "home.test, but that name does not resolve");

        lab.nat.run(LAPTOP, "sh", "-ec", "echo '" + NatLab.WAN_A + " home.test' >>/etc/hosts");
        lab.awaitPing();

        // Only the announcement can supply the name from here on.
        lab.nat.run(LAPTOP, "sed", "-i", "s/home.test:4001/192.168.7.2:4001/", "/var/lib/weft/weft/network.json");
        lab.renumber(NatLab.WAN_A, NEW_WAN);
        assertThat(lab.nat.pings(LAPTOP, FOUNDER)).isFalse();
        lab.nat.run(LAPTOP, "sed", "-i", "s/.* home.test/" + NEW_WAN + " home.test/", "/etc/hosts");
        lab.awaitPing();
    }

    private static String token(ForwardedLab lab, String endpoint) {
        return lab.weft(FOUNDER, "invite", "--endpoint", endpoint).output().strip();
    }

    private ForwardedLab up(String name, int port) {
        made = new ForwardedLab(name, port);
        return made;
    }
}
