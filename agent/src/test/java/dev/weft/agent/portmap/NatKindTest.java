package dev.weft.agent.portmap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.reconcile.Worlds;
import dev.weft.controlplane.Endpoint;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class NatKindTest {
    private final FakeRouter router = new FakeRouter("192.168.1.20", "PCP");

    private static String kind(PortMapping mapping, int... ports) {
        return NatKind.of(
                Arrays.stream(ports)
                        .mapToObj(port -> Endpoint.parse("203.0.113.7:" + port))
                        .toList(),
                51820,
                mapping);
    }

    private PortMapping ask() {
        return new PortMapper(router, Worlds.node(1), 51820, 51821).step(false, 0);
    }

    @Test
    void natKindClaimsOnlyWhatPeerReportsShow() {
        assertThat(kind(PortMapping.NONE)).isEmpty();
        assertThat(kind(PortMapping.NONE, 51820)).contains("its own port");
        assertThat(kind(PortMapping.NONE, 4000)).contains("takes a second peer");
        assertThat(kind(PortMapping.NONE, 4000, 4000)).contains("behind an easy NAT: 2 peers");
        assertThat(kind(PortMapping.NONE, 4000, 4001)).contains("behind a symmetric NAT", "4000, 4001");
    }

    @Test
    void portsAreComparedOnlyAtTheSameAddress() {
        Endpoint mobile = Endpoint.parse("192.0.2.9:4000");
        Endpoint home = Endpoint.parse("203.0.113.7:51820");

        assertThat(NatKind.of(List.of(mobile, home), 51820, PortMapping.NONE))
                .contains("more than one NAT", "192.0.2.9, 203.0.113.7")
                .doesNotContain("symmetric");
        assertThat(NatKind.of(List.of(mobile, Endpoint.parse("192.0.2.9:4001"), home), 51820, PortMapping.NONE))
                .contains("a symmetric NAT", "(4000, 4001)");
    }

    @Test
    void aMappedPortDoesNotMakeAnEasyNatSymmetric() {
        PortMapping mapping = ask();

        assertThat(kind(mapping, 51820)).contains("easy NAT", "by PCP, but no peer has come that way yet");
        assertThat(kind(mapping, 51820, mapping.wireguard().orElseThrow().port()))
                .contains("easy NAT", "a peer has got through");
    }

    @Test
    void aRouterWithAPrivateOuterAddressShowsADoubleNat() {
        router.outer = "100.64.0.2";

        assertThat(kind(ask(), 51820)).contains("double NAT", "100.64.0.2");
    }
}
