package dev.weft.lab.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrowingLogTest {
    @TempDir
    Path folder;

    @Test
    void onlyCompleteLinesAreReturnedAndEachOnce() throws IOException {
        Path file = folder.resolve("agent.log");
        GrowingLog log = new GrowingLog(file);
        assertThat(log.newLines()).isEmpty();
        Files.writeString(file, "one\ntwö\nthr");
        assertThat(log.newLines()).containsExactly("one", "twö");
        Files.writeString(file, "ee\n", StandardOpenOption.APPEND);
        assertThat(log.newLines()).containsExactly("three");
        assertThat(log.newLines()).isEmpty();
    }
}
