package dev.weft.agent.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.routing.Inbound;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The findings for control planes that get no response. */
class PortFindingsTest {
    private static final NodeId TWO = Samples.node(2);
    private static final NodeId THREE = Samples.node(3);

    private final Snapshot alive = Samples.snapshot(
            Samples.member(1, "node1", MemberStatus.ALIVE),
            Samples.member(2, "node2", MemberStatus.ALIVE),
            Samples.member(3, "node3", MemberStatus.ALIVE));

    @Test
    void firewalledMemberIsReportedWithAddressAndPort() {
        assertThat(PortFindings.of(alive, Set.of(TWO))).singleElement().satisfies(warning -> {
            assertThat(warning.member()).isEqualTo(TWO);
            assertThat(warning.evidence()).contains("node2", "UDP 198.18.0.2:51821", "firewall");
        });
        assertThat(PortFindings.of(alive, Set.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"198.18.0.1:51820, 1", "198.18.0.2:51820, 0"})
    void twoMembersBehindNatsSuspectAFirewallOnlyIfTheyShareARouter(String outer, int warnings) {
        Service closed = new Service(Service.MESH, 51820, Map.of(Inbound.ATTRIBUTE, Inbound.CLOSED.word()));
        Snapshot hidden = Samples.snapshot(
                Samples.with(Samples.member(1, "node1", MemberStatus.ALIVE), closed),
                Samples.with(Samples.member(2, "node2", MemberStatus.ALIVE), closed)
                        .withEndpoints(List.of(Endpoint.parse(outer))),
                Samples.member(3, "node3", MemberStatus.ALIVE));

        assertThat(PortFindings.of(hidden, Set.of(TWO))).hasSize(warnings);
    }

    @Test
    void ownPortIsSuspectedWhenNoMemberAnswers() {
        assertThat(PortFindings.of(alive, Set.of(TWO, THREE))).singleElement().satisfies(warning -> {
            assertThat(warning.member()).isNull();
            assertThat(warning.evidence()).contains("this machine", "UDP port 51821", "198.18.0.3:51821");
        });
    }

    @Test
    void isolatedMachineReportsTheEndpointsItTried() {
        Snapshot cutOff = Samples.snapshot(
                Samples.member(1, "node1", MemberStatus.ALIVE),
                Samples.member(2, "node2", MemberStatus.DEAD),
                Samples.member(3, "node3", MemberStatus.DEAD));
        assertThat(PortFindings.of(cutOff, Set.of()))
                .singleElement()
                .satisfies(warning -> assertThat(warning.evidence())
                        .contains("none of 2 members", "198.18.0.2:51821", "UDP port 51821"));
    }
}
