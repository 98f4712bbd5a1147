package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.finding.Code;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.http.json.StatusJson.WarningJson;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A machine is started from a copy of a member's state, while that member runs. */
@WithLab(nodes = 6, start = TestLab.Start.HOSTS)
class CopiedDiskLabTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Duration REPORT_LIMIT = Duration.ofSeconds(50);

    @FromLab
    private static Lab lab;

    @FromLab
    private static Mesh mesh;

    @Test
    void clonesAreReportedEverywhereAndOneCommandSeparatesThem() {
        foundAndCopy(1, 2, 3);
        lab.start(List.of(2, 3));

        for (int node : List.of(2, 3)) {
            awaitWarning(node, "another machine runs with the keys of this one");
            assertThat(warnings(node)).contains("weft join --new-identity").doesNotContain("firewall");
        }
        awaitWarning(1, "two machines run with the keys of node");

        LabTool.Outcome joined = lab.attempt(
                3, List.of("weft", "join", "--new-identity", lab.agents().invite(lab.node(1), 1)));
        assertThat(joined.output()).as(joined.errors()).contains("Ready to join", "put aside");
        assertThat(Deadline.of(LIMIT).eventually(() -> !lab.agents().runs(lab.node(3))))
                .isTrue();
        lab.start(List.of(3));

        assertThat(Deadline.of(LIMIT)
                        .eventually(() -> mesh.allAlive(List.of(1, 2, 3)) && mesh.pings(3, 2) && mesh.pings(1, 2)))
                .as(() -> warnings(1) + warnings(2) + warnings(3))
                .isTrue();
    }

    /** The copy fetches the original's entries before it writes, so no fork results. */
    @Test
    void copyThatStartsLaterIsReportedAndNoNatIsBlamed() throws IOException {
        foundAndCopy(4, 5, 6);
        for (int node : List.of(5, 6)) {
            // A disk holds the name too, so the two differ only in their addresses.
            Files.writeString(lab.folder().node("node" + node).config().resolve("weft.toml"), "name = \"node5\"\n");
        }
        lab.start(List.of(5));
        assertThat(Deadline.of(LIMIT).eventually(() -> mesh.allAlive(List.of(4, 5)) && mesh.pings(4, 5)))
                .isTrue();
        lab.start(List.of(6));

        BooleanSupplier isReported = () -> has(4, Code.MEMBER_CLONED) && has(5, Code.CLONED) && has(6, Code.CLONED);
        assertThat(Deadline.of(REPORT_LIMIT).eventually(isReported))
                .as(() -> "not reported: "
                        + List.of(
                                status(4).findings(),
                                status(5).findings(),
                                status(6).findings()))
                .isTrue();
        for (int node : List.of(5, 6)) {
            assertThat(has(node, Code.BEHIND_NAT)).isFalse();
            assertThat(status(node).node().observedEndpoints()).isEmpty();
        }
    }

    /** Starts a network of two, stops the original, and copies its state. */
    private void foundAndCopy(int founder, int original, int copy) {
        Enrolment.found(state(founder), "lab", Ipv4Range.DEFAULT);
        lab.start(List.of(founder));
        Enrolment.join(state(original), lab.agents().invite(lab.node(founder), 1));
        lab.start(List.of(original));
        assertThat(Deadline.of(LIMIT).eventually(() -> mesh.allAlive(List.of(founder, original))))
                .isTrue();
        lab.end(List.of(original), false);
        LabTool.run(List.of("cp", "-aT", state(original).toString(), state(copy).toString()), "");
    }

    private StatusJson status(int node) {
        return lab.agents().status(lab.node(node)).orElseThrow();
    }

    private boolean has(int node, Code code) {
        return lab.agents().status(lab.node(node)).stream()
                .flatMap(status -> status.findings().stream())
                .anyMatch(finding -> finding.has(code));
    }

    private Path state(int node) {
        return lab.folder().node("node" + node).state();
    }

    private void awaitWarning(int node, String text) {
        assertThat(Deadline.of(LIMIT).eventually(() -> warnings(node).contains(text)))
                .as(() -> warnings(node))
                .isTrue();
    }

    private String warnings(int node) {
        return lab.agents().status(lab.node(node)).stream()
                .flatMap(status -> status.warnings().stream())
                .map(WarningJson::text)
                .collect(Collectors.joining("\n"));
    }
}
