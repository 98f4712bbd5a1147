package dev.weft.agent.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import java.util.Set;
import org.junit.jupiter.api.Test;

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
