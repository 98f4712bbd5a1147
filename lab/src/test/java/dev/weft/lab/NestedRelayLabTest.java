package dev.weft.lab;

import static dev.weft.lab.NatLab.BEHIND_A;
import static dev.weft.lab.NatLab.BEHIND_B;
import static dev.weft.lab.NatLab.OPEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.AutoClose;
import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a relay sees and can do, with both ends behind symmetric NATs. */
@Tag("lab")
@Timeout(240)
class NestedRelayLabTest {
    private static final String RELAY = "relay = true\n";
    private static final long BYTES = 10_000_000;

    @AutoClose
    private final NatLab nat = new NatLab("nested", NatLab.Kind.SYMMETRIC);

    @Test
    void theRelayNeitherReadsNorForgesAndNeedsNoAgent() throws IOException {
        connect();
        nat.await("both name the relay", () -> bothShow("relayed (node1)"));
        nat.await(
                "full packets fit",
                () -> nat.run(BEHIND_A, "ip", "route", "get", nat.address(BEHIND_B))
                        .contains("mtu 1280"));

        watchRelay();
        for (String address : nat.mesh.addresses(BEHIND_B)) {
            nat.transfer(BEHIND_A, BEHIND_B, address, BYTES);
        }
        assertThat(counted(OPEN, "ciphertext")).isGreaterThan(2 * BYTES);
        assertThat(counted(OPEN, "plaintext")).isZero();
        assertThat(nat.run(BEHIND_A, "ip", "link", "show", "wg0"))
                .as("direct tunnels keep their MTU")
                .contains("mtu 1420");
        assertThat(nat.weft(OPEN, "status")).doesNotContain("warning");

        String from = nat.address(BEHIND_A);
        String to = nat.address(BEHIND_B);
        assertThat(arrivingInTheNameOf(from, to)).isZero();

        nat.lab.end(NatLab.ALL, true);
        assertThat(nat.pings(BEHIND_A, to)).as("without any agent").isTrue();
        nat.lab.start(NatLab.ALL);
        nat.await("the agents take the tunnel over", () -> bothShow("relayed (node1)") && nat.pings(BEHIND_A, to));

        nat.lab.end(List.of(OPEN), false);
        nat.weft(OPEN, "down");
        assertThat(nat.run(OPEN, "nft", "list", "tables")).doesNotContain("weft");
    }

    @Test
    void interfacesTooSmallForANestedPacketStillCarry() throws IOException {
        nat.found(RELAY + "mtu = 1280\n");
        nat.join(BEHIND_A, "mtu = 1280\n");
        nat.join(BEHIND_B, "mtu = 1280\n");
        nat.await("the pair is relayed", () -> nat.pings(BEHIND_A, BEHIND_B));

        nat.transfer(BEHIND_A, BEHIND_B, nat.address(BEHIND_B), BYTES / 10);
        nat.transfer(BEHIND_B, BEHIND_A, nat.address(BEHIND_A), BYTES / 10);
    }

    @Test
    void anEndOfVersion02IsRelayedReadably() throws IOException {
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

        assertThat(arrivingInTheNameOf(nat.address(BEHIND_A), nat.address(BEHIND_B)))
                .isPositive();
    }

    @Test
    void aRelayThatCouldReadIsRefusedWhereTheSettingsSaySo() {
        useVersion02On(OPEN);
        nat.found(RELAY);
        nat.join(BEHIND_A, "readableRelays = false\n");
        nat.join(BEHIND_B, "readableRelays = false\n");
        nat.await("status names the setting", () -> nat.weft(BEHIND_A, "status").contains("readableRelays"));
        watchRelay();

        assertThat(nat.pings(BEHIND_A, BEHIND_B)).isFalse();
        assertThat(counted(OPEN, "plaintext")).isZero();
    }

    private void useVersion02On(int node) {
        assumeTrue(
                Files.isExecutable(TestLabs.VERSION_02),
                "version 0.2 is not built: './run test' does that, except in a clone without its history");
        nat.use(node, TestLabs.VERSION_02);
    }

    private void connectWithVersion02On(int node) throws IOException {
        useVersion02On(node);
        connect();
        nat.await("it is shown as readable", () -> nat.line(BEHIND_A, BEHIND_B).contains("relayed (node1, readable)"));
        watchRelay();
        nat.transfer(BEHIND_A, BEHIND_B, nat.address(BEHIND_B), BYTES);
        assertThat(counted(OPEN, "plaintext")).isGreaterThan(BYTES);
    }

    private void connect() {
        nat.found(RELAY);
        nat.join(BEHIND_A, "");
        nat.join(BEHIND_B, "");
        nat.await("the pair is relayed", () -> nat.pings(BEHIND_A, BEHIND_B));
    }

    private boolean bothShow(String tunnel) {
        return nat.line(BEHIND_A, BEHIND_B).contains(tunnel)
                && nat.line(BEHIND_B, BEHIND_A).contains(tunnel);
    }

    /** Counts what comes out of the relay's tunnels, before anything rewrites it. WireGuard's data has the type 4. */
    private void watchRelay() {
        nat.feed(OPEN, """
                table inet watch {
                  counter ciphertext {}
                  counter plaintext {}
                  chain arriving {
                    type filter hook prerouting priority -500; policy accept;
                    iifname != "wg0" accept
                    udp dport >= 61000 @th,64,32 0x04000000 counter name ciphertext accept
                    ip daddr %s meta l4proto != tcp accept
                    ip6 daddr %s meta l4proto != tcp accept
                    counter name plaintext
                  }
                }
                """.formatted(nat.mesh.addresses(OPEN).toArray()), "nft", "-f", "-");
    }

    /** Has the relay ping one end from the other's address, and returns the bytes of it that WireGuard lets in. */
    private long arrivingInTheNameOf(String from, String to) {
        nat.feed(BEHIND_B, """
                table inet watch {
                  counter forged {}
                  chain arriving {
                    type filter hook input priority 0; policy accept;
                    ip saddr %s icmp type echo-request counter name forged
                  }
                }
                """.formatted(from), "nft", "-f", "-");
        nat.run(OPEN, "ip", "address", "add", from + "/32", "dev", "lo");
        assertThat(nat.lab
                        .attempt(OPEN, List.of("ping", "-n", "-c3", "-i0.2", "-W1", "-I", from, to))
                        .output())
                .contains("3 packets transmitted");
        nat.run(OPEN, "ip", "address", "delete", from + "/32", "dev", "lo");
        return counted(BEHIND_B, "forged");
    }

    private long counted(int node, String counter) {
        Matcher bytes = Pattern.compile("bytes (\\d+)")
                .matcher(nat.run(node, "nft", "list", "counter", "inet", "watch", counter));
        assertThat(bytes.find()).isTrue();
        return Long.parseLong(bytes.group(1));
    }
}
