package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.Prerequisite;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real pings, a TCP transfer and two chats outlast each exchange of the control plane. */
@WithLab(nodes = 3, start = TestLab.Start.COORDINATOR)
@LongForm
class PlaneSwapLabTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final List<Integer> CHATTING = List.of(1, 2);
    private static final Duration LIMIT = Duration.ofSeconds(40);

    @TempDir
    private static Path scratch;

    @FromLab
    private static Lab lab;

    @FromLab
    private static Mesh mesh;

    private static LabCoordinator coordinator;
    private static ChatPosts posts;
    private static ChatJudge judge;

    @BeforeAll
    static void up() {
        Prerequisite.require(Requirements.isInstalled("iperf3"), "iperf3");
        lab.startChats(CHATTING);
        coordinator = new LabCoordinator(lab);
        posts = new ChatPosts(lab);
        assertThat(Deadline.of(LIMIT)
                        .eventually(() -> CHATTING.stream()
                                .allMatch(
                                        node -> posts.status(node).path("ready").asBoolean())))
                .isTrue();
        judge = new ChatJudge(CHATTING, posts, scratch);
        judge.awaitSettled();
    }

    private static RunningTraffic startTraffic() {
        assertThat(Deadline.of(LIMIT).eventually(() -> mesh.allAlive(ALL))).isTrue();
        assertThat(mesh.pingAllPairs(ALL, LIMIT)).allMatch(Mesh.Ping::answered);
        return RunningTraffic.start(lab, ALL, CHATTING, posts, judge);
    }

    private static void stopTraffic(RunningTraffic traffic, String meanwhile) {
        assertThat(Deadline.of(LIMIT).eventually(() -> mesh.allAlive(ALL))).isTrue();
        RunningTraffic.Outcome outcome = traffic.stop();
        Figures.report(meanwhile + ": " + outcome);
        assertThat(outcome.pingsAnswered()).isPositive();
        assertThat(outcome.messages()).isPositive();
        assertThat(outcome.pingsLost()).isZero();
        assertThat(outcome.sessionsBroken()).isZero();
        assertThat(outcome.peersChanged()).isZero();
    }

    @Test
    void controlPlaneSwitchLosesNoTraffic() throws IOException {
        LabTool.Outcome members = lab.attempt(1, List.of("weft", "export"));
        assertThat(members.exitCode()).as(members.errors()).isZero();
        for (int node : ALL) {
            Files.writeString(lab.folder().node("node" + node).config().resolve("members"), members.output());
        }
        RunningTraffic traffic = startTraffic();

        coordinator.use("gossip");
        traffic.checkCounters();
        coordinator.useAgain();
        traffic.checkCounters();
        coordinator.use("static");
        traffic.checkCounters();
        coordinator.use("gossip");

        stopTraffic(traffic, "coordinator → gossip → coordinator → static → gossip");
    }
}
