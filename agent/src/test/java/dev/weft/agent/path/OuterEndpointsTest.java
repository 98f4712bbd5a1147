package dev.weft.agent.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OuterEndpointsTest {

    @Test
    void liarsInTheMinorityChangeNothing() {
        assertThat(judge("1:7", "1:8", "1:7", "2:7", "1:7").wireguard()).contains(Endpoint.parse("192.0.2.1:7"));
    }

    @Test
    void oneNodeOrATieDecidesNothing() {
        assertThat(List.of(judge(), judge("1:7"), judge("1:7", "1:8"), judge("1:7", "1:7", "2:7", "2:7")))
                .noneMatch(OuterEndpoints::isConclusive);
    }

    @Test
    void differentPortsAtOneAddressShowASymmetricNat() {
        OuterEndpoints outer = judge("1:7", "1:8", "1:9", "2:7", "2:7");

        assertThat(outer.isSymmetric()).isTrue();
        assertThat(outer.wireguard()).isEmpty();
    }

    private static OuterEndpoints judge(String... hostsAndPorts) {
        List<Endpoint> reports = Stream.of(hostsAndPorts)
                .map(end -> Endpoint.parse("192.0.2." + end))
                .toList();
        return OuterEndpoints.of(reports, reports);
    }
}
