package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.lab.command.NodeNames;
import dev.weft.lab.network.Faults;
import dev.weft.lab.process.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Ten real agents, parted five and five, several times. How long, and how often: {@code -Dlab.partitionSeconds=60
 * -Dlab.partitionRounds=5}.
 */
@WithLab(nodes = 10)
@LongForm
@Tag("timing")
@Timeout(480)
class PartitionLabTest {
    private static final List<Integer> ALL =
            IntStream.rangeClosed(1, 10).boxed().toList();
    private static final String SIDES = "1,2,3,4,5/6,7,8,9,10";
    private static final Duration PARTITION = Duration.ofSeconds(Integer.getInteger("lab.partitionSeconds", 12));
    private static final int ROUNDS = Integer.getInteger("lab.partitionRounds", 5);
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final long MAX_MEDIAN_MILLIS = 3_000;

    private static final List<List<Integer>> GROUPS = new NodeNames(ALL.size()).groups(SIDES);

    @FromLab
    private static Lab lab;

    @FromLab
    private static Mesh mesh;

    @Test
    void partitionHealsAndNoSideShowsItsOwnMembersAsDead() {
        List<Long> healed = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            awaitTrue("one view of ten alive", PartitionLabTest::isOneView);
            AgentLogs logs = AgentLogs.from(lab.folder(), ALL);

            Deadline partition = Deadline.of(PARTITION);
            lab.changeFaults(faults -> faults.withGroups(GROUPS));
            awaitTrue("each side shows the other as dead", PartitionLabTest::sidesAreApart);
            long apart = partition.elapsedMillis();
            partition.until(partition::isOver);
            lab.changeFaults(faults -> Faults.NONE);
            // From here on packets get through: counting begins before the first of them.
            Instant linked = Deadline.now();
            awaitTrue("one view again", PartitionLabTest::isOneView);
            // Asking ten busy agents notices it late, by up to a pause and a round of questions.
            healed.add(Duration.between(linked, logs.lastChange()).toMillis());
            Figures.report("5/5 partition of " + PARTITION.toSeconds() + " s: each side dead to the other after "
                    + apart + " ms; one view " + healed.get(round) + " ms after the heal");

            for (List<Integer> side : GROUPS) {
                for (int node : side) {
                    assertThat(logs.shown(node, "dead"))
                            .as("whom node%d showed as dead", node)
                            .containsExactlyInAnyOrderElementsOf(otherSide(side));
                }
            }
        }
        assertThat(healed.stream().sorted().toList().get(healed.size() / 2)).isLessThanOrEqualTo(MAX_MEDIAN_MILLIS);
        assertThat(mesh.pingPairsOf(1, ALL, LIMIT)).allMatch(Mesh.Ping::answered);
    }

    private static List<Integer> otherSide(List<Integer> side) {
        return ALL.stream().filter(node -> !side.contains(node)).toList();
    }

    private static boolean isOneView() {
        Set<List<String>> views = ALL.stream().map(mesh::view).collect(Collectors.toSet());
        List<String> view = views.iterator().next();
        return views.size() == 1
                && view.size() == ALL.size()
                && view.stream().allMatch(member -> member.contains(" alive "));
    }

    private static boolean sidesAreApart() {
        return GROUPS.stream()
                .allMatch(side -> side.stream()
                        .map(mesh::view)
                        .allMatch(view -> view.stream()
                                        .filter(member -> member.contains(" dead "))
                                        .count()
                                == otherSide(side).size()));
    }

    private static void awaitTrue(String what, BooleanSupplier condition) {
        assertThat(Deadline.of(LIMIT).until(condition))
                .as(() -> what + " within " + LIMIT.toSeconds() + " s; views: "
                        + ALL.stream().map(mesh::view).toList())
                .isTrue();
    }
}
