package dev.weft.lab;

import static dev.weft.lab.ForwardedLab.FOUNDER;
import static dev.weft.lab.ForwardedLab.LAPTOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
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
            made.close();
        }
    }

    @Test
    void oneOptionOfInitCoversBothPorts() {
        ForwardedLab nat = up("endpoint", 4000);
        assertThat(nat.command(FOUNDER, "init", "--endpoint", NatLab.WAN_A + ":4000")
                        .output())
                .contains("publicEndpoint = \"" + NatLab.WAN_A + ":4000\"");
        nat.lab.start(List.of(FOUNDER));
        LabTool.Outcome invite = nat.command(FOUNDER, "invite");
        assertThat(invite.errors()).doesNotContain("local network");

        nat.command(LAPTOP, "join", invite.output().strip());
        nat.lab.start(List.of(LAPTOP));

        nat.awaitPing();
    }

    @Test
    @LongForm
    void aLocalTokenIsCorrectedAndALaterOneFindsTheFounderAgain() {
        ForwardedLab nat = up("corrected", 51820);
        nat.command(FOUNDER, "init");
        nat.lab.start(List.of(FOUNDER));
        LabTool.Outcome local = nat.command(FOUNDER, "invite");
        assertThat(local.errors()).contains("only inside the local network", "192.168.7.2", "--endpoint");
        nat.command(LAPTOP, "join", local.output().strip());
        nat.lab.start(List.of(LAPTOP));
        nat.awaitStatus(LAPTOP, "These addresses are private");

        assertThat(nat.command(LAPTOP, "join", token(nat, NatLab.WAN_A)).output())
                .contains("Ready to join", "put aside");
        assertThat(Deadline.of(Duration.ofSeconds(20))
                        .eventually(() -> !nat.lab.agents().runs(nat.lab.node(LAPTOP))))
                .isTrue();
        nat.lab.start(List.of(LAPTOP));
        nat.awaitPing();
        String address = nat.address(LAPTOP);

        nat.renumber(NatLab.WAN_A, NEW_WAN);
        assertThat(nat.pings(LAPTOP, FOUNDER)).isFalse();
        assertThat(nat.command(LAPTOP, "join", token(nat, NEW_WAN)).output())
                .contains("keeps its identity", address)
                .doesNotContain("Next");
        nat.awaitPing();
    }

    @Test
    void aNameIsLookedUpAgainWhenTheFounderGetsAnotherAddress() {
        ForwardedLab nat = up("named", 4000);
        nat.run(LAPTOP, "sh", "-ec", "echo 'hosts: files' >/etc/nsswitch.conf");
        // No probe inside the tunnel is ever answered, as when the address changes before the first one is.
        nat.feed(LAPTOP, """
                table inet probes {
                  chain in { type filter hook input priority 0; iifname "wg0" udp dport 51821 drop; }
                }
                """, "nft", "-f", "-");
        nat.command(FOUNDER, "init", "--endpoint", "Home.test:4000");
        nat.lab.start(List.of(FOUNDER));
        LabTool.Outcome invite = nat.command(FOUNDER, "invite");
        assertThat(invite.output()).startsWith("weft3-");
        assertThat(invite.errors()).doesNotContain("local network");
        nat.command(LAPTOP, "join", invite.output().strip());
        nat.lab.start(List.of(LAPTOP));
        nat.awaitStatus(LAPTOP, "home.test, but that name does not resolve");

        nat.run(LAPTOP, "sh", "-ec", "echo '" + NatLab.WAN_A + " home.test' >>/etc/hosts");
        nat.awaitPing();

        // Only the announcement can supply the name from here on.
        nat.run(LAPTOP, "sed", "-i", "s/home.test:4001/192.168.7.2:4001/", "/var/lib/weft/weft/network.json");
        nat.renumber(NatLab.WAN_A, NEW_WAN);
        assertThat(nat.pings(LAPTOP, FOUNDER)).isFalse();
        nat.run(LAPTOP, "sed", "-i", "s/.* home.test/" + NEW_WAN + " home.test/", "/etc/hosts");
        nat.awaitPing();
    }

    private static String token(ForwardedLab nat, String endpoint) {
        return nat.command(FOUNDER, "invite", "--endpoint", endpoint).output().strip();
    }

    private ForwardedLab up(String name, int port) {
        made = new ForwardedLab(name, port);
        return made;
    }
}
