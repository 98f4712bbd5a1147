package dev.weft.lab;

import static dev.weft.lab.NatLab.BEHIND_A;
import static dev.weft.lab.NatLab.BEHIND_B;
import static dev.weft.lab.NatLab.OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.Deadline;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Plain WireGuard with Tailscale's name, rules and MTU leads from a laptop into its home's LAN. */
@Tag("lab")
@Timeout(280)
@LongForm
class OtherVpnLabTest {
    @Test
    void relayedTunnelStaysOutOfIt() {
        try (NatLab lab = new NatLab("othervpn", NatLab.Kind.SYMMETRIC)) {
            lab.run(BEHIND_B, "ip", "address", "add", "192.168.5.2/24", "dev", "eth0");
            lab.feed(4, "add rule ip nat in iifname eth0 udp dport 41641 dnat to 198.19.7.2", "nft", "-f", "-");
            lab.connectHomes("relay = true\n");
            String laptop = startVpn(lab, BEHIND_A);
            // Before the VPN has peers, so that it drops a knock that the agent decided on just before the route came.
            lab.run(BEHIND_A, "ip", "route", "add", "192.168.5.0/24", "dev", "tailscale0", "table", "52");
            String home = startVpn(lab, BEHIND_B);
            lab.run(BEHIND_B, "wg", "set", "tailscale0", "peer", laptop, "allowed-ips", "0.0.0.0/0");
            lab.run(
                    BEHIND_A,
                    "wg",
                    "set",
                    "tailscale0",
                    "peer",
                    home,
                    "allowed-ips",
                    "0.0.0.0/0",
                    "endpoint",
                    NatLab.WAN_B + ":41641");
            lab.await("the other VPN works", () -> lab.pings(BEHIND_A, "192.168.5.2"));

            assertThat(Deadline.of(Duration.ofSeconds(25))
                            .eventually(() -> lab.endpoints(BEHIND_B).contains("100.100.")))
                    .as(lab::story)
                    .isFalse();
            assertThat(lab.lab
                            .attempt(OPEN, List.of("weft", "members", "--json"))
                            .output())
                    .contains("192.168.5.2")
                    .doesNotContain("100.100.");
            assertThat(lab.run(BEHIND_A, "ip", "link", "show", "wg0")).contains("mtu 1420");

            // The other VPN may find the mesh to be its best path.
            lab.run(BEHIND_A, "wg", "set", "tailscale0", "peer", home, "endpoint", lab.address(BEHIND_B) + ":41641");
            lab.run(BEHIND_A, "ping", "-c", "15", "192.168.5.2");
            long sent = Long.parseLong(lab.run(BEHIND_A, "wg", "show", "tailscale0", "transfer")
                    .strip()
                    .split("\t", -1)[2]);
            Figures.report("the other VPN has sent " + sent + " bytes");
            assertThat(sent).isLessThan(200_000);
            assertThat(lab.tunnel(BEHIND_A, BEHIND_B)).isEqualTo("relayed");
        }
    }

    /** Returns its public key. */
    private static String startVpn(NatLab lab, int node) {
        return lab.feed(node, """
                mkdir -p /etc/wireguard; cd /etc/wireguard; umask 077
                wg genkey | cat >other.key
                ip link add tailscale0 type wireguard 2>log || setsid wireguard-go tailscale0 >log 2>&1 </dev/null
                wg set tailscale0 private-key other.key listen-port 41641 fwmark 0x80000
                ip address add 100.100.0.%d/32 dev tailscale0
                ip link set tailscale0 mtu 1280 up
                ip route add 100.100.0.0/24 dev tailscale0 table 52
                ip rule add pref 5210 fwmark 0x80000/0xff0000 lookup main
                ip rule add pref 5270 lookup 52
                wg show tailscale0 public-key
                """.formatted(node), "sh", "-e").strip();
    }
}
