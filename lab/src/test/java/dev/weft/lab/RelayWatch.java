package dev.weft.lab;

import static dev.weft.lab.NatLab.BEHIND_B;
import static dev.weft.lab.NatLab.OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts what the relay of a {@link NatLab} can read, and what it can forge. */
final class RelayWatch {
    private final NatLab nat;

    RelayWatch(NatLab nat) {
        this.nat = nat;
    }

    /** Counts what comes out of the relay's tunnels, before anything rewrites it. WireGuard's data has the type 4. */
    void start() {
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
    long arrivingInTheNameOf(String from, String to) {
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

    long counted(int node, String counter) {
        Matcher bytes = Pattern.compile("bytes (\\d+)")
                .matcher(nat.run(node, "nft", "list", "counter", "inet", "watch", counter));
        assertThat(bytes.find()).isTrue();
        return Long.parseLong(bytes.group(1));
    }
}
