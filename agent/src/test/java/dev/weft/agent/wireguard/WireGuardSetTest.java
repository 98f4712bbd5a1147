package dev.weft.agent.wireguard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.List;
import org.junit.jupiter.api.Test;

class WireGuardSetTest {
    @Test
    void allChangesFormOneCommand() {
        WireGuardSet set = new WireGuardSet("wg0");
        set.listenPort(51820).peer(key(1)).keepalive(25);
        set.removePeer(key(2));
        assertThat(set.commands())
                .containsExactly(List.of(
                        "wg",
                        "set",
                        "wg0",
                        "listen-port",
                        "51820",
                        "peer",
                        key(1).toString(),
                        "persistent-keepalive",
                        "25",
                        "peer",
                        key(2).toString(),
                        "remove"));
    }

    @Test
    void changesAreRenderedAsUserSpaceLines() {
        WireGuardSet set = new WireGuardSet("wg0").listenPort(51820);
        set.removePeer(key(1));
        set.peer(key(1))
                .endpoint(Endpoint.parse("[2001:db8::1]:51820"))
                .allowedIps(List.of(IpPrefix.parse("10.86.0.17/32")))
                .keepalive(0);
        String peer = "public_key=01" + "00".repeat(PublicKey32.BYTES - 1) + "\n";
        assertThat(set.lines())
                .isEqualTo("listen_port=51820\n" + peer + "remove=true\n" + peer
                        + "endpoint=[2001:db8:0:0:0:0:0:1]:51820\nreplace_allowed_ips=true\nallowed_ip=10.86.0.17/32\n"
                        + "persistent_keepalive_interval=0\n");
    }

    @Test
    void overlongCommandIsSplitBetweenPeers() {
        WireGuardSet set = new WireGuardSet("wg0").listenPort(51820);
        int peers = WireGuardSet.MAX_WORDS / 2;
        for (int number = 0; number < peers; number++) {
            set.peer(key(number)).keepalive(25);
        }
        assertThat(set.commands()).hasSize(3).allSatisfy(command -> {
            assertThat(command).startsWith("wg", "set", "wg0").hasSizeLessThanOrEqualTo(WireGuardSet.MAX_WORDS);
            assertThat(command.get(command.size() - 4)).isEqualTo("peer");
        });
        assertThat(set.commands().stream().flatMap(List::stream).filter("peer"::equals))
                .hasSize(peers);
    }

    private static PublicKey32 key(int number) {
        byte[] bytes = new byte[PublicKey32.BYTES];
        bytes[0] = (byte) number;
        bytes[1] = (byte) (number >> 8);
        return PublicKey32.fromBytes(bytes);
    }
}
