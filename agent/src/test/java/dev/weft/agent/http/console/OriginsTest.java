package dev.weft.agent.http.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.testing.StoredStates;
import dev.weft.controlplane.identity.SecretFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OriginsTest {
    private long last = 5;
    private Origins origins = new Origins(() -> last, null);

    private void sign(String device) {
        Runnable end = origins.begin(device);
        last++;
        end.run();
    }

    @Test
    void aChangeThatVersion06NotedKeepsItsDevice(@TempDir Path state) throws IOException {
        StoredStates.copy("0.6", "weft", state);
        assertThat(new Origins(() -> 0, state.resolve(Origins.FILE)).deviceOf(68))
                .contains("node2");
    }

    @Test
    void entriesOfOverlappingRequestsBelongToNobody() {
        Runnable phone = origins.begin("phone");
        Runnable command = origins.begin(null);
        last++;
        command.run();
        sign("tablet");
        phone.run();
        sign("phone");

        assertThat(origins.deviceOf(6)).isEmpty();
        assertThat(origins.deviceOf(7)).isEmpty();
        assertThat(origins.deviceOf(8)).contains("phone");
    }

    @Test
    void oneChangeTooManyForgetsTheOldest() {
        for (int change = 0; change <= Origins.MAX_CHANGES; change++) {
            sign("phone");
        }

        assertThat(origins.deviceOf(6)).isEmpty();
        assertThat(origins.deviceOf(7)).contains("phone");
    }

    @Test
    void fileOfFormat1IsReadAndContinued(@TempDir Path folder) {
        Path file = folder.resolve(Origins.FILE);
        SecretFiles.write(file, "weft console changes 1\n3 4 tablet\nend\n".getBytes(StandardCharsets.UTF_8));
        origins = new Origins(() -> last, file);

        sign("phone");

        assertThat(origins.deviceOf(4)).contains("tablet");
        assertThat(file).hasContent("weft console changes 1\n3 4 tablet\n6 6 phone\nend\n");
    }
}
