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
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A machine is started from a copy of a member's state, while that member runs. */
@WithLab(nodes = 3, start = TestLab.Start.HOSTS)
class CopiedDiskLabTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @FromLab
    private static Lab lab;

    @FromLab
    private static Mesh mesh;

    /** The copy fetches the original's entries before it writes, so no fork gives it away. */
    @Test
    void clonesAreReportedEverywhereAndOneCommandSeparatesThem() throws IOException {
        foundAndCopy(1, 2, 3);
        // A disk holds the name too, so the two differ only in their addresses.
        Path settings = lab.folder().node("node3").config().resolve("weft.toml");
        Files.writeString(settings, "name = \"node2\"\n");
        lab.start(List.of(2));
        assertThat(Deadline.of(LIMIT).eventually(() -> mesh.allAlive(List.of(1, 2)) && mesh.pings(1, 2)))
                .isTrue();

        lab.start(List.of(3));

        for (int node : List.of(2, 3)) {
            awaitWarning(node, "another machine runs with the keys of this one");
            assertThat(warnings(node)).contains("weft join --new-identity").doesNotContain("firewall");
            assertThat(status(node).findings()).noneMatch(finding -> finding.has(Code.BEHIND_NAT));
            assertThat(status(node).node().observedEndpoints()).isEmpty();
        }
        awaitWarning(1, "two machines run with the keys of node");
        Files.delete(settings);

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
