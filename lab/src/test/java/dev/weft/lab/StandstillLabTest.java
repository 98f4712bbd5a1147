package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.ProcessMark;
import dev.weft.lab.process.ProcessTable;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A member that is starved of CPU time is at most suspected. */
@WithLab(nodes = 5)
@Tag("timing")
@Timeout(120)
class StandstillLabTest {
    private static final List<Integer> ALL = IntStream.rangeClosed(1, 5).boxed().toList();
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static final int BUSY_PROCESSES = 2 * Runtime.getRuntime().availableProcessors();
    private static final Duration BUSY = Duration.ofSeconds(12);

    @FromLab
    private static Lab lab;

    @FromLab
    private static Mesh mesh;

    @Test
    void noMemberIsShownDeadUnderCpuLoad() {
        awaitTrue("all alive", () -> allAlive());
        AgentLogs logs = AgentLogs.from(lab.folder(), ALL);
        List<ProcessMark> busy = IntStream.range(0, BUSY_PROCESSES)
                .mapToObj(number -> LabTool.background(
                        List.of("timeout", Long.toString(BUSY.toSeconds()), "sha256sum", "/dev/zero"),
                        lab.environment(),
                        lab.folder().path().resolve("busy" + number + ".log")))
                .toList();
        Deadline load = Deadline.of(LIMIT);
        assertThat(load.until(() -> busy.stream().noneMatch(ProcessTable::runs)))
                .isTrue();
        Deadline clock = Deadline.unlimited();
        awaitTrue("all alive", () -> allAlive());
        Figures.report("%d busy processes for %d s: %d of 5 agents suspected somebody, all alive %d ms after the end"
                .formatted(BUSY_PROCESSES, BUSY.toSeconds(), count(logs, "suspected"), clock.elapsedMillis()));
        assertThat(agentsThatShowed(logs, "dead")).isEmpty();
    }

    private static boolean allAlive() {
        return ALL.stream()
                .map(mesh::view)
                .allMatch(view ->
                        view.size() == ALL.size() && view.stream().allMatch(member -> member.contains(" alive ")));
    }

    private static int count(AgentLogs logs, String status) {
        return agentsThatShowed(logs, status).size();
    }

    /** The agents that showed any member with this status. */
    private static Set<Integer> agentsThatShowed(AgentLogs logs, String status) {
        Set<Integer> who = new TreeSet<>();
        for (int node : ALL) {
            if (!logs.shown(node, status).isEmpty()) {
                who.add(node);
            }
        }
        return who;
    }

    private static void awaitTrue(String what, BooleanSupplier condition) {
        assertThat(Deadline.of(LIMIT).until(condition))
                .as(() -> what + " within " + LIMIT.toSeconds() + " s; views: "
                        + ALL.stream().map(mesh::view).toList())
                .isTrue();
    }
}
