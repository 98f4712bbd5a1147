package dev.weft.controlplane.nodeplane.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CloneEvidenceTest {
    @Test
    void entriesThatArriveOnlyAtTheStartAreFromABackup() {
        assertThat(verdicts(40, 55, 55, 55, 55, 55, 55, 55)).doesNotContain(true);
    }

    @Test
    void entriesThatKeepComingAreFromACopyUntilTheyStop() {
        assertThat(verdicts(1, 3, 3, 4, 4, 4, 4, 4, 4, 4))
                .containsExactly(false, false, false, true, true, true, true, true, true, false);
    }

    private static List<Boolean> verdicts(int... counts) {
        CloneEvidence evidence = new CloneEvidence();
        return IntStream.of(counts)
                .mapToObj(count -> evidence.check(Map.of(CloneWarning.NAME, (long) count)))
                .toList();
    }
}
