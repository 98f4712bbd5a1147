package dev.weft.controlplane.detector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ShuffleTest {
    private final Random random = new Random(3);

    @Test
    void samplesAreDrawnUniformly() {
        List<Integer> list = List.of(0, 1, 2, 3, 4);
        int[] drawn = new int[5];
        for (int i = 0; i < 5_000; i++) {
            List<Integer> some = Shuffle.some(list, 2, random);
            assertThat(some).hasSize(2).doesNotHaveDuplicates();
            some.forEach(number -> drawn[number]++);
        }
        assertThat(Arrays.stream(drawn)).allMatch(count -> count > 1_850 && count < 2_150);
        assertThat(Shuffle.some(list, 9, random)).containsExactlyInAnyOrderElementsOf(list);
        assertThat(Shuffle.some(List.of(), 3, random)).isEmpty();
    }
}
