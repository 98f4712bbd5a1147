package dev.weft.agent.portmap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.reconcile.Worlds;
import dev.weft.controlplane.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortMapperTest {
    private static final String OWN = "192.168.1.20";
    private static final long MINUTE = 60_000;

    private static PortMapper mapper(FakeRouter router) {
        return new PortMapper(router, Worlds.node(1), 51820, 51821);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PCP", "NAT-PMP", "UPnP"})
    void mapsBothPortsAndARestartedAgentFindsAndReleasesThem(String protocol) {
        FakeRouter router = new FakeRouter(OWN, protocol);

        PortMapping mapping = mapper(router).step(false, 0);

        Endpoint outer = mapping.wireguard().orElseThrow();
        assertThat(mapping.text())
                .isEqualTo("the router 192.168.1.1 has mapped 203.0.113.7:" + outer.port() + " by " + protocol);
        assertThat(outer.port()).isNotEqualTo(51820);
        assertThat(router.mappings)
                .isEqualTo(Map.of(
                        outer.port(), 51820, mapping.control().orElseThrow().port(), 51821));

        PortMapper restarted = mapper(router);
        assertThat(restarted.step(false, 0)).isEqualTo(mapping);
        restarted.release();
        assertThat(router.mappings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PCP", "NAT-PMP", "UPnP"})
    void anotherMachinesMappingIsLeftAlone(String protocol) {
        FakeRouter router = new FakeRouter(OWN, protocol);
        int usual = mapper(new FakeRouter(OWN, protocol))
                .step(false, 0)
                .wireguard()
                .orElseThrow()
                .port();
        router.mappings.put(usual, 22);
        PortMapper mapper = mapper(router);

        int granted = mapper.step(false, 0).wireguard().orElseThrow().port();

        assertThat(router.mappings).containsEntry(granted, 51820);
        mapper.release();
        assertThat(router.mappings).isEqualTo(Map.of(usual, 22));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PCP", "NAT-PMP", "UPnP"})
    void aRefusalIsNamedAndLeavesNoHalfOfAMapping(String protocol) {
        FakeRouter router = new FakeRouter(OWN, protocol);
        router.forbidden = 51821;

        PortMapping mapping = mapper(router).step(false, 0);

        assertThat(mapping.wireguard()).isEmpty();
        assertThat(mapping.text()).endsWith("refuses to forward ports by " + protocol + " (its settings forbid it)");
        assertThat(router.mappings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.168.178.20", "100.64.3.4", "10.0.0.2"})
    void aPrivateOuterAddressIsADoubleNatAndNothingIsKept(String outer) {
        FakeRouter router = new FakeRouter(OWN, "NAT-PMP");
        router.outer = outer;

        PortMapping mapping = mapper(router).step(false, 0);

        assertThat(mapping.isDoubleNat()).isTrue();
        assertThat(mapping.wireguard()).isEmpty();
        assertThat(router.mappings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "127.0.0.1", "224.0.0.1", "255.255.255.255"})
    void anImpossibleOuterAddressIsNotAnnounced(String outer) {
        FakeRouter router = new FakeRouter(OWN, "PCP", "NAT-PMP", "UPnP");
        router.outer = outer;

        PortMapping mapping = mapper(router).step(false, 0);

        assertThat(mapping.wireguard()).isEmpty();
        assertThat(mapping.text()).contains("no outer address");
    }

    @Test
    void aRouterThatTakesOnlyPermanentLeasesGetsThem() {
        FakeRouter router = new FakeRouter(OWN, "UPnP");
        router.onlyPermanent = true;

        assertThat(mapper(router).step(false, 0).wireguard()).isPresent();
    }

    @Test
    void renewsAtHalfTheLeaseAndFollowsTheRoutersAddress() {
        FakeRouter router = new FakeRouter(OWN, "PCP", "UPnP");
        router.leaseSeconds = 120;
        PortMapper mapper = mapper(router);
        PortMapping first = mapper.step(false, 0);
        router.mappings.clear();
        router.outer = "203.0.113.8";

        assertThat(mapper.step(false, MINUTE - 1)).isEqualTo(first);
        assertThat(mapper.step(false, MINUTE).text()).contains("203.0.113.8", "PCP");
        assertThat(router.mappings).hasSize(2);
    }

    @Test
    void aMappingOutlastsALostRenewalButNotItsLease() {
        FakeRouter router = new FakeRouter(OWN, "PCP");
        router.leaseSeconds = 120;
        PortMapper mapper = mapper(router);
        PortMapping first = mapper.step(false, 0);
        router.protocols = java.util.Set.of();

        assertThat(mapper.step(false, MINUTE)).isEqualTo(first);
        assertThat(mapper.step(false, 2 * MINUTE).text()).endsWith("answers none of PCP, NAT-PMP and UPnP");
    }

    @Test
    void aRouterThatRefusesIsAskedLessAndLessOften() {
        FakeRouter router = new FakeRouter(OWN, "PCP");
        router.forbidden = 51821;
        PortMapper mapper = mapper(router);

        for (long now = 0; now < 24 * 60 * MINUTE; now += 5_000) {
            mapper.step(true, now);
        }

        assertThat(router.requests).filteredOn("add PCP"::equals).hasSizeBetween(24, 30);
    }

    @Test
    void aMappingThatLetsNobodyInIsMadeAnewWithGrowingPauses() {
        FakeRouter router = new FakeRouter(OWN, "PCP");
        PortMapper mapper = mapper(router);

        for (long now = 0; now < 9 * MINUTE; now += 5_000) {
            assertThat(mapper.step(true, now).wireguard()).isPresent();
        }

        assertThat(router.requests)
                .as("both ports after one, two and four minutes")
                .filteredOn("delete PCP"::equals)
                .hasSize(6);
    }

    @Test
    void aMappingComesFirstOnlyOnceAPeerHasSeenIt() {
        PortMapping mapping = mapper(new FakeRouter(OWN, "PCP")).step(false, 0);
        Endpoint mapped = mapping.wireguard().orElseThrow();
        Endpoint observed = Endpoint.parse("203.0.113.7:51820");

        assertThat(mapping.isConfirmedBy(List.of(observed))).isFalse();
        assertThat(mapping.isConfirmedBy(List.of(observed, mapped))).isTrue();
        assertThat(PortMapping.beside(List.of(observed), mapping.wireguard(), false))
                .containsExactly(observed, mapped);
        assertThat(PortMapping.beside(List.of(observed), mapping.wireguard(), true))
                .containsExactly(mapped, observed);
    }

    @Test
    void onlyAPrivateDefaultGatewayOfAPrivateMachineIsAsked() {
        String head = """
                Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
                eth0\t0001A8C0\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0
                """;
        // These addresses read the same in either byte order.
        String wireless = "wlan0\t00000000\t0A02020A\t0003\t0\t0\t600\t00000000\t0\t0\t0\n";
        String cable = "eth0\t00000000\t0A01010A\t0003\t0\t0\t100\t00000000\t0\t0\t0\n";

        assertThat(gateway(head + wireless + cable, "10.1.1.20")).contains("10.1.1.10");
        assertThat(gateway(head + cable, "203.0.113.7")).isEmpty();
        assertThat(gateway(head + cable.replace("0A01010A", "C61212C6"), "10.1.1.20"))
                .isEmpty();
        assertThat(gateway(head + wireless + cable.replace("0A01010A", "00000000"), "10.1.1.20"))
                .as("a tunnel carries the default route")
                .isEmpty();
        assertThat(gateway(head, "10.1.1.20")).isEmpty();
    }

    private static Optional<String> gateway(String routes, String own) {
        return Gateway.in(routes, to -> Optional.of(Endpoint.parseAddress(own)))
                .map(gateway -> gateway.address().getHostAddress());
    }
}
