package dev.weft.chat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.web.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Text from other members reaches the user's program only as data. */
class NotifyProgramTest {
    private static final String EVIL = "{\"text\":\"$(touch taken) `touch taken`; touch taken\"}";

    @TempDir
    Path folder;

    private Path program(String script) throws IOException {
        Path program = folder.resolve("notify");
        Files.writeString(program, "#!/bin/sh\ncd \"$(dirname \"$0\")\"\n" + script);
        return Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    private static String read(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException e) {
            return "";
        }
    }

    @Test
    void theTextIsReadAndNeverRun() throws Exception {
        NotifyProgram notify = new NotifyProgram(
                program("echo \"$# arguments\" >> told; cat >> told\n"), NotifyProgram.TIME_LIMIT_MILLIS);
        notify.enqueue(EVIL);
        notify.enqueue("{}");
        Await.until("both were told", () -> read(folder.resolve("told")).contains("{}"));
        assertThat(folder.resolve("told")).hasContent("0 arguments\n" + EVIL + "\n0 arguments\n{}\n");
        assertThat(folder.resolve("taken")).doesNotExist();
    }

    @Test
    void hangingProgramIsKilledAndTheNextOneRuns() throws Exception {
        NotifyProgram notify = new NotifyProgram(program("read line; echo \"$line\" >> told; sleep 600\n"), 500);
        notify.enqueue("first");
        notify.enqueue("second");
        Await.until(
                "the second one was told", () -> read(folder.resolve("told")).equals("first\nsecond\n"));
    }
}
