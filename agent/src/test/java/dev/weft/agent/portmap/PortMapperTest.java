package dev.weft.agent.portmap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.portmap.MappingProtocol.Lease;
import dev.weft.agent.portmap.PortMapping.Guests;
import dev.weft.agent.portmap.PortMapping.State;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.controlplane.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PortMapperTest {
    private static final String OWN = "192.168.1.20";
    private static final int GUESTS = 51826;
    private static final long MINUTE = 60_000;

    private static PortMapper mapper(FakeRouter router) {
        return new PortMapper(router, Worlds.node(1), 51820, 51821);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PCP", "NAT-PMP", "UPnP"})
    void bothPortsAreMappedAndARestartedAgentFindsAndReleasesThem(String protocol) {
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
    void refusalIsReportedAndLeavesNoPartialMapping(String protocol) {
        FakeRouter router = new FakeRouter(OWN, protocol);
        router.forbidden = 51821;

        PortMapping mapping = mapper(router).step(false, 0);

        assertThat(mapping.wireguard()).isEmpty();
        assertThat(mapping.text())
                .endsWith("refuses to forward ports by " + protocol
                        + " (its settings forbid it): allow port mapping for this machine there");
        assertThat(router.mappings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.168.178.20", "100.64.3.4", "10.0.0.2"})
    void aPrivateOuterAddressIsADoubleNatAndNothingIsKept(String outer) {
        FakeRouter router = new FakeRouter(OWN, "NAT-PMP");
        router.outer = outer;

        PortMapping mapping = mapper(router).step(false, 0);

        assertThat(mapping.state()).isEqualTo(State.DOUBLE_NAT);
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
        assertThat(mapping.text()).contains("no public address");
    }

    @ParameterizedTest
    @ValueSource(ints = {725, 402, 501})
    void aRouterThatTakesOnlyPermanentLeasesGetsThem(int error) {
        FakeRouter router = new FakeRouter(OWN, "UPnP");
        router.leaseError = error;

        assertThat(mapper(router).step(false, 0).wireguard()).isPresent();
    }

    @Test
    void mappingIsRenewedAtHalfTheLeaseAndFollowsTheRoutersAddress() {
        FakeRouter router = new FakeRouter(OWN, "PCP", "UPnP");
        router.leaseSeconds = 120;
        PortMapper mapper = mapper(router);
        PortMapping first = mapper.step(false, 0);
        router.mappings.clear();
        router.outer = "203.0.113.8";
        router.epochSeconds = 60;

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
        router.protocols = Set.of();

        assertThat(mapper.step(false, MINUTE).wireguard()).isEqualTo(first.wireguard());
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
    void mappingWithoutInboundTrafficIsRecreatedWithBackOff() {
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

    @ParameterizedTest
    @ValueSource(strings = {"PCP", "NAT-PMP", "UPnP"})
    void theGuestsPortIsMappedWhileTheMachineIsAGateway(String protocol) {
        FakeRouter router = new FakeRouter(OWN, protocol);
        PortMapper mapper = mapper(router);
        mapper.step(false, 0);

        mapper.receiveGuestsAt(GUESTS);
        assertThat(mapper.step(false, 1).guests().outer()).contains(Endpoint.parse("203.0.113.7:51826"));
        assertThat(router.mappings).hasSize(3).containsEntry(GUESTS, GUESTS);

        mapper.receiveGuestsAt(0);
        assertThat(mapper.step(false, 2).guests()).isEqualTo(Guests.NOT_ASKED);
        assertThat(router.mappings.values()).containsExactly(51820, 51821);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PCP", "NAT-PMP", "UPnP"})
    void guestsGetTheirOwnOuterPortOrNone(String protocol) {
        FakeRouter router = new FakeRouter(OWN, protocol);
        router.mappings.put(GUESTS, 22);
        PortMapper mapper = mapper(router);
        mapper.receiveGuestsAt(GUESTS);

        PortMapping mapping = mapper.step(false, 0);

        assertThat(mapping.guests().outer()).isEmpty();
        assertThat(NatKind.of(List.of(), 51820, mapping))
                .contains("has not mapped UDP port 51826", "taken", "'guestPort'");
        assertThat(router.mappings.values()).containsExactly(51820, 51821, 22);
        router.mappings.remove(GUESTS);
        assertThat(mapper.step(false, PortMapper.MAX_RENEW_MILLIS).guests().outer())
                .isPresent();
        mapper.release();
        assertThat(router.mappings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PCP", "NAT-PMP", "UPnP"})
    void aSilentRestartIsNoticedWithinHalfAMinuteAndAHealthyRouterIsLeftAlone(String protocol) {
        FakeRouter router = new FakeRouter(OWN, protocol);
        PortMapper mapper = mapper(router);
        mapper.receiveGuestsAt(GUESTS);
        for (long now = 0; now <= 5 * MINUTE; now += 5_000) {
            router.epochSeconds = 1_000 + now / 1_000;
            mapper.step(false, now);
        }
        assertThat(router.requests).hasSize(3);

        router.restart();
        mapper.step(false, 5 * MINUTE + 30_000);

        assertThat(router.mappings.values()).containsExactly(51820, 51821, GUESTS);
    }

    @ParameterizedTest
    @CsvSource({"1320, true", "1298, true", "1297, false", "1343, true", "1344, false", "0, false"})
    void anEpochMayDriftByASixteenthAndTwoSeconds(long epochSeconds, boolean isSame) {
        Lease lease = new Lease(Endpoint.parse("203.0.113.7:1"), 7_200, 1_000);

        assertThat(lease.isOfEpoch(epochSeconds, 320_000)).isEqualTo(isSame);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PCP", "NAT-PMP"})
    void anAnnouncementRenewsTheMappingsButCannotFloodTheRouter(String protocol) {
        FakeRouter router = new FakeRouter(OWN, protocol);
        PortMapper mapper = mapper(router);
        mapper.step(false, 0);
        router.restart();

        for (long now = 100; now < 2 * PortMapper.MIN_ASK_MILLIS; now += 100) {
            router.announce();
            mapper.step(false, now);
        }

        assertThat(router.mappings).hasSize(2);
        assertThat(router.requests).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PCP", "NAT-PMP", "UPnP"})
    void aMappingIsClaimedOnlyWhileTheRouterConfirmsIt(String protocol) {
        FakeRouter router = new FakeRouter(OWN, protocol);
        PortMapper mapper = mapper(router);
        mapper.receiveGuestsAt(GUESTS);
        PortMapping first = mapper.step(false, 0);
        router.protocols = Set.of();

        PortMapping silent = mapper.step(false, 30_000);

        assertThat(NatKind.of(first.wireguard().stream().toList(), 51820, silent))
                .contains("has stopped answering by " + protocol)
                .doesNotContain("has mapped", "got through");
        assertThat(silent.guests().outer()).isEmpty();
        router.protocols = Set.of(protocol);
        assertThat(mapper.step(false, MINUTE)).isEqualTo(first);
    }

    @Test
    void miniupnpdErrorsBehindASecondNatAreReportedAsDoubleNat() {
        FakeRouter router = new FakeRouter(OWN, "PCP", "NAT-PMP");
        router.errors.putAll(Map.of("PCP", 8, "NAT-PMP", 3));

        assertThat(NatKind.of(List.of(), 51820, mapper(router).step(false, 0)))
                .contains("double NAT", "bridge mode")
                .doesNotContain("error");
    }

    @ParameterizedTest
    @CsvSource({
        "PCP, 8, no room, delete unused",
        "PCP, 12, another NAT, directly",
        "NAT-PMP, 4, no room, delete unused",
        "NAT-PMP, 5, does not understand, by hand",
        "UPnP, 718, is taken, delete the other",
        "UPnP, 728, no room, delete unused",
        "UPnP, 501, error 501, restart it"
    })
    void aRefusalHasACauseAndARemedy(String protocol, int code, String cause, String remedy) {
        FakeRouter router = new FakeRouter(OWN, protocol);
        router.errors.put(protocol, code);

        assertThat(NatKind.of(List.of(), 51820, mapper(router).step(false, 0))).contains(cause, remedy);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PCP UPnP", "UPnP"})
    void aNewAddressTakesOverTheMappingsOfTheFormerOne(String protocols) {
        FakeRouter router = new FakeRouter(OWN, protocols.split(" ", -1));
        PortMapping first = mapAsGateway(router);

        for (int host = 21; host < 30; host++) {
            router.client = "192.168.1." + host;
            assertThat(mapAsGateway(router)).isEqualTo(first);
            assertThat(router.mappings).hasSize(3);
        }
    }

    @Test
    void mappingsThatARouterWillNotDeleteDoNotUseUpThePorts() {
        FakeRouter router = new FakeRouter(OWN, "UPnP");
        router.isStrict = true;

        for (int host = 20; host < 40; host++) {
            router.client = "192.168.1." + host;
            assertThat(mapAsGateway(router).state()).isEqualTo(State.MAPPED);
        }
    }

    private static PortMapping mapAsGateway(FakeRouter router) {
        PortMapper mapper = mapper(router);
        mapper.receiveGuestsAt(GUESTS);
        return mapper.step(false, 0);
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
