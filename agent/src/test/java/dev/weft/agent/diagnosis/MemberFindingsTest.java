package dev.weft.agent.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Health;
import dev.weft.agent.testing.FakeControlPlane;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleFacts;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemberFindingsTest {
    @Test
    void healthyMeshHasNoFindings() {
        assertThat(MemberFindings.of(Samples.snapshot(), List.of(), List.of())).isEmpty();
    }

    @Test
    void memberWithAGivenNameIsReported() {
        Snapshot snapshot = SampleFacts.withName(Samples.snapshot(), "node2", "192.168.1.20");

        assertThat(MemberFindings.of(snapshot, List.of(), List.of()))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.code()).isEqualTo(Code.NAME_RESERVED);
                    assertThat(finding.evidence())
                            .contains(
                                    "an owner has given to a host",
                                    "node2-" + Samples.node(2).shortText() + ".weft");
                });
    }

    @Test
    void sharedNameIsReportedWithEachMembersFallbackName() {
        Snapshot snapshot = Samples.snapshot(
                Samples.member(1, "node1", MemberStatus.ALIVE),
                Samples.member(2, "web", MemberStatus.ALIVE),
                Samples.member(3, "web", MemberStatus.DEAD));
        assertThat(MemberFindings.of(snapshot, List.of(), List.of()))
                .singleElement()
                .extracting(Finding::evidence)
                .asString()
                .startsWith("2 members are called 'web'")
                .contains("web-" + Samples.node(2).shortText() + ".weft")
                .contains("web-" + Samples.node(3).shortText() + ".weft")
                .as("its commands say what to do")
                .doesNotContain("rename");
    }

    @Test
    void skippedMemberAndUnwritableHostsFileAreReported() {
        List<Finding> found = new ArrayList<>(MemberFindings.of(
                Samples.snapshot(),
                List.of("node2 (aaaabbbb): it claims the WireGuard key of another member"),
                List.of()));
        found.add(MemberFindings.ofHostsFile("/etc/hosts: this user may not write it; weft hosts --apply"));
        found.add(MemberFindings.ofHostsFile(""));
        found.add(Code.DISK_FULL.found("5 KiB are left on the disk: make room"));
        List<Finding> warnings = report(found);
        assertThat(warnings)
                .extracting(Finding::evidence)
                .containsExactly(
                        "no tunnel to node2 (aaaabbbb): it claims the WireGuard key of another member; everybody else"
                                + " is served",
                        "the members' names are not in the hosts file: /etc/hosts: this user may not write it;"
                                + " weft hosts --apply",
                        "5 KiB are left on the disk: make room");
    }

    @Test
    void agentsBeforeVersion08AreNamedInOneFinding() {
        MadeUpMesh mesh = new MadeUpMesh("office", "node1", Instant.EPOCH);
        Map.of(
                        "current", Map.of("level", "10", "version", "0.8.0"),
                        "laptop", Map.of("level", "9", "version", "0.7.0"),
                        "liar", Map.of("level", "3", "version", "see example.org"),
                        "pi", Map.<String, String>of())
                .forEach((name, said) ->
                        mesh.announce(mesh.join(name), name, List.of(new Service(Service.MESH, 51_820, said))));

        assertThat(MemberFindings.of(SampleLedger.snapshot(mesh.copy()), List.of(), List.of()))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.code()).isEqualTo(Code.MEMBERS_TOO_OLD);
                    assertThat(finding.evidence())
                            .contains(
                                    "upgrade Weft on laptop (version 0.7.0), liar (no version announced), pi (no version announced):",
                                    "more open than the rules");
                });
    }

    @Test
    void blockedIpv6IsReportedInOneFinding() {
        Snapshot all = Samples.snapshot();
        Reach reach = new Reach(
                List.of(),
                List.of(),
                new TreeMap<>(),
                new TreeSet<>(),
                new TreeSet<>(List.of(Samples.node(2), Samples.node(3))),
                new TreeMap<>(),
                List.of(),
                Map.of());
        assertThat(MemberFindings.of(
                        new Snapshot(all.version(), all.self(), all.standing(), all.view(), reach, Map.of()),
                        List.of(),
                        List.of()))
                .singleElement()
                .satisfies(warning -> assertThat(warning.evidence()).contains("node2, node3", "IPv4 does", "firewall"));
    }

    @Test
    void findingsBeyondTheLimitAreOnlyCounted() {
        List<String> skipped = IntStream.range(0, Health.MAX_PER_CODE + 5)
                .mapToObj(number -> "node" + number)
                .toList();
        List<Finding> warnings = report(MemberFindings.of(Samples.snapshot(), skipped, List.of()));
        assertThat(warnings).hasSize(Health.MAX_PER_CODE + 1);
        assertThat(warnings.get(Health.MAX_PER_CODE).evidence()).startsWith("5 more");
    }

    private static List<Finding> report(List<Finding> found) {
        Health health = new Health();
        health.register((snapshot, status) -> found);
        return health.report(Samples.snapshot(), new FakeControlPlane().status());
    }
}
