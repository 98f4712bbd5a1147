package dev.weft.lab.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProcessTableTest {
    private static String stat(String state, int threads) {
        return "7 (a (b) c) %s 1 7 7 0 -1 4194304 2638 0 0 0 4 1 0 0 20 0 %d 0 1984469 0 0\n".formatted(state, threads);
    }

    @Test
    void processExistsUntilItsLastThreadHasEnded() {
        ProcessMark mark = new ProcessMark(7, 1_984_469);
        assertThat(ProcessTable.mark(7, stat("S", 1))).contains(mark);
        assertThat(ProcessTable.mark(7, stat("Z", 2))).contains(mark);
        assertThat(ProcessTable.mark(7, stat("Z", 1))).isEmpty();
        assertThat(ProcessTable.mark(7, stat("X", 0))).isEmpty();
    }
}
