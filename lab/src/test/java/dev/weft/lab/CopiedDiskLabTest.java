package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.json.StatusJson.WarningJson;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Node3 is started from a copy of node2's state, while node2 runs. */
@WithLab(nodes = 3, start = TestLab.Start.HOSTS)
class CopiedDiskLabTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @FromLab
    private static Lab lab;

    @FromLab
    private static Mesh mesh;

    @Test
    void clonesAreReportedEverywhereAndOneCommandSeparatesThem() {
        Enrolment.found(state(1), "lab", Ipv4Range.DEFAULT);
        lab.start(List.of(1));
        Enrolment.join(state(2), lab.agents().invite(lab.node(1), 1));
        lab.start(List.of(2));
        assertThat(Deadline.of(LIMIT).eventually(() -> mesh.allAlive(List.of(1, 2))))
                .isTrue();
        lab.end(List.of(2), false);
        LabTool.run(List.of("cp", "-aT", state(2).toString(), state(3).toString()), "");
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
