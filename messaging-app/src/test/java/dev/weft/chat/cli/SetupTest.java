package dev.weft.chat.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.chat.cli.command.ChatFolders;
import dev.weft.program.command.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the set-up decides by itself; the checks of the packages try it under systemd. */
class SetupTest {
    @TempDir
    private Path states;

    private Path chat(String folder, long usedMillis) throws IOException {
        Path made = Files.createDirectories(states.resolve(folder));
        Files.createFile(made.resolve("identity.key"));
        Files.setLastModifiedTime(Files.createFile(made.resolve("chat.db")), FileTime.fromMillis(usedMillis));
        return made;
    }

    @Test
    void ofTwoChatsTheOneInUseIsFoundAndTheOtherIsNotForgotten() throws IOException {
        Path ofRun = chat("weft-chat", 1_000);
        assertThat(ChatFolders.find(states, "weft")).isEqualTo(ofRun);
        assertThat(ChatFolders.other(ofRun)).isEmpty();

        Path ofUnit = chat("weft-chat/weft", 2_000);
        assertThat(ChatFolders.find(states, "weft")).isEqualTo(ofUnit);
        assertThat(ChatFolders.other(ofUnit)).contains(ofRun);

        Files.createFile(ofRun.resolve("daemon.json"));
        assertThat(ChatFolders.find(states, "weft")).isEqualTo(ofRun);
        assertThat(ChatFolders.other(ofRun)).contains(ofUnit);
    }

    @Test
    void aUsersTextStaysTextInTheUnit() {
        assertThat(ChatService.text("weft", "ann", Path.of("/home/a \"b\" 5%/$x"), List.of("--keep-days=365")))
                .contains("\"--state\" \"/home/a \\\"b\\\" 5%%/$$x\" \"--keep-days=365\"\n");
        assertThatThrownBy(
                        () -> ChatService.text("weft", "ann", Path.of("/home/ann"), List.of("--notify=a\nUser=root")))
                .isInstanceOf(CliException.class);
    }
}
