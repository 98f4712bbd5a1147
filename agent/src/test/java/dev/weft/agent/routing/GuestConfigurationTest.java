package dev.weft.agent.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.testing.SampleFacts;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GuestConfigurationTest {
    private Snapshot snapshot = Samples.snapshot();

    private void route(String range) {
        NodeId self = snapshot.self();
        Offer offer = new Offer(Ranges.parse(range), Ranges.parse(range), true);
        snapshot = SampleFacts.withValue(snapshot, Offer.OFFERED, self, offer.key(), offer);
        snapshot = SampleFacts.withValue(snapshot, Offer.APPROVED, self, offer.approvalKey(self), offer);
    }

    private GuestConfiguration configuration(String host, boolean withDns, boolean exit) {
        Guest guest = new Guest("phone", Samples.key(9), 7, snapshot.self(), null, List.of(), exit);
        return new GuestConfiguration(
                guest, snapshot.view().member(snapshot.self()).orElseThrow(), host, withDns, snapshot.view());
    }

    private static String text(GuestConfiguration configuration) {
        return configuration.text(new Gateway(Samples.key(7), 51826, null), "gate.example:51826");
    }

    private List<IpPrefix> allowed(String host, boolean exit) {
        String line = text(configuration(host, true, exit)).replaceAll("(?s).*AllowedIPs = ([^\n]*).*", "$1");
        return Stream.of(line.split(", ", -1)).map(IpPrefix::parse).toList();
    }

    private boolean isTunnelled(String host, String address) {
        return allowed(host, false).stream().anyMatch(range -> range.contains(Endpoint.parseAddress(address)));
    }

    @Test
    void theGatewaysDnsIsExplainedAndCanBeLeftOut() {
        GuestConfiguration with = configuration("gate.example", true, false);
        GuestConfiguration without = configuration("gate.example", false, false);

        assertThat(with.notes()).singleElement().asString().contains("while that agent is stopped", "--no-dns");
        assertThat(text(with)).contains("DNS = 10.86.0.17, weft\n");
        assertThat(text(without)).isEqualTo(text(with).replace("DNS = 10.86.0.17, weft\n", ""));
        assertThat(without.notes()).singleElement().asString().contains("by address");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gate.example", "203.0.113.7", "[2001:db8::7]"})
    void onlyTheRangesInUseAreTunnelled(String host) {
        List.of("192.168.7.0/24", "192.168.7.128/25", "fd00:9::/64").forEach(this::route);

        assertThat(allowed(host, false))
                .hasSize(6)
                .contains(IpPrefix.parse("192.168.7.0/24"), IpPrefix.parse("fd00:9::/64"))
                .containsAll(Ranges.mesh(snapshot.view()))
                .containsAll(Ranges.guests(snapshot.view()));
    }

    @ParameterizedTest
    @CsvSource({
        "192.168.1.2, 192.168.1.2, 192.168.0.1",
        "10.0.0.2, 10.0.0.2, 10.0.1.1",
        "100.64.3.4, 100.64.3.4, 100.64.3.5",
        "[fd00:7::2], fd00:7::2, fd00:7:0:1::1"
    })
    void aPrivateEndpointAndItsNeighboursStayOutsideTheTunnel(String host, String endpoint, String neighbour) {
        route("192.168.7.0/24");

        assertThat(List.of(endpoint, neighbour)).noneMatch(address -> isTunnelled(host, address));
        assertThat(Stream.concat(Ranges.mesh(snapshot.view()).stream(), Ranges.guests(snapshot.view()).stream()))
                .allMatch(used -> allowed(host, false).stream().anyMatch(range -> range.contains(used)));
        assertThat(isTunnelled(host, "192.168.7.20")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "192.168.1.0/24, 192.168.1.2, 192.168.1.2, 192.168.1.3",
        "203.0.113.0/24, 203.0.113.7, 203.0.113.7, 203.0.113.6",
        "fd00:7::/48, [fd00:7::2], fd00:7::2, fd00:7:0:1::1"
    })
    void aRouteAroundTheEndpointKeepsItsOtherHosts(String range, String host, String endpoint, String other) {
        route(range);

        assertThat(isTunnelled(host, endpoint)).isFalse();
        assertThat(isTunnelled(host, other)).isTrue();
        assertThat(allowed(host, false)).hasSizeLessThan(25);
        assertThat(configuration(host, true, false).notes()).anyMatch(note -> note.contains("outside the tunnel"));
    }

    @Test
    void anExitKeepsItsDefaultRoutes() {
        assertThat(allowed("192.168.1.2", true)).isEqualTo(Ranges.EVERYTHING);
    }
}
