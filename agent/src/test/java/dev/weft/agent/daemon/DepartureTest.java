package dev.weft.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.weft.controlplane.identity.SecretFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DepartureTest {
    private final Path state;

    DepartureTest(@TempDir Path folder) {
        state = folder.resolve("state");
        SecretFiles.makeFolder(state);
    }

    @Test
    void theNoteIsReadAsItWasWritten() {
        assertThat(Departure.read(state)).isEmpty();
        Departure note = new Departure("office", "a".repeat(26), "2026-01-02T03:04:05Z");
        note.write(state);
        assertThat(Departure.read(state)).contains(note);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"networkName\":\"off", "\0\0\0", "{}", "null"})
    void damagedNoteIsRefusedWithItsFileName(String text) {
        Path file = state.resolve("left.json");
        SecretFiles.write(file, text.getBytes(StandardCharsets.UTF_8));
        assertThatExceptionOfType(AgentException.class)
                .isThrownBy(() -> Departure.read(state))
                .withMessageContainingAll(file + " is damaged", "Delete it");
    }

    @Test
    void aJoinThatWasGivenUpHasNoDate() {
        assertThat(new Departure("", "a".repeat(26), "1970-01-01T00:00:00Z").text())
                .contains("gave up joining network " + "a".repeat(26))
                .doesNotContain("1970");
    }
}
