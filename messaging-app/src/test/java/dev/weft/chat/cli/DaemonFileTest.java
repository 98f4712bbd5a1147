package dev.weft.chat.cli;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.chat.cli.command.DaemonFile;
import dev.weft.controlplane.identity.SecretFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DaemonFileTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "3fa", "{}"})
    void damagedFilesAreRefusedByName(String content, @TempDir Path folder) {
        SecretFiles.write(folder.resolve("token"), content.getBytes(StandardCharsets.UTF_8));
        SecretFiles.write(folder.resolve("daemon.json"), content.getBytes(StandardCharsets.UTF_8));

        assertThatThrownBy(new DaemonFile(folder)::token).hasMessageContaining(folder.resolve("token") + " is damaged");
        assertThatThrownBy(new DaemonFile(folder)::read)
                .hasMessageContaining(folder.resolve("daemon.json") + " is damaged");
    }
}
