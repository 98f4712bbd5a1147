package dev.weft.chat.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.chat.cli.command.DaemonFile;
import dev.weft.chat.cli.text.PositionArgument;
import dev.weft.chat.web.FakeDaemon;
import dev.weft.chat.web.Scene;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Typed arguments, and the suggestions for near misses. */
class TypedTest {
    @TempDir
    Path folder;

    private String run(String... arguments) {
        StringWriter all = new StringWriter();
        CommandLine command = WeftChat.commandLine(
                        new ByteArrayInputStream(new byte[0]), Map.of("WEFT_CHAT_STATE", folder.toString()))
                .setOut(new PrintWriter(all, true))
                .setErr(new PrintWriter(all, true));
        command.execute(arguments);
        return all.toString();
    }

    @Test
    void eachNetworkOfTheMachineHasItsChat() throws IOException {
        Path chats = folder.resolve(".local/state/weft-chat");
        WeftChat plain = new WeftChat(InputStream.nullInputStream(), Map.of("HOME", folder.toString()));
        assertThat(plain.stateFolder(null, null)).isEqualTo(chats);
        assertThat(plain.stateFolder(null, "weft")).isEqualTo(chats);
        assertThat(plain.stateFolder(null, "office")).isEqualTo(chats.resolve("office"));
        assertThatThrownBy(() -> plain.stateFolder(null, "../office"))
                .hasMessageContaining("not a valid instance name");
        // As the unit weft-chat@weft makes it.
        Files.createDirectories(chats.resolve("weft"));
        Files.createFile(chats.resolve("weft/identity.key"));
        assertThat(plain.stateFolder(null, null)).isEqualTo(chats.resolve("weft"));
    }

    @Test
    void anArgumentThatWasNotUtf8IsRefused() {
        String asJavaReadsIt = new String("Zoë".getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        assertThat(run("send", asJavaReadsIt)).contains("an argument is not text in UTF-8: set the terminal to UTF-8");
        assertThat(run("send", "Zoë 漢")).contains("no weft-chat daemon runs");
    }

    @Test
    void onlyCloseMatchesAreSuggested() {
        assertThat(run("serach", "x")).contains("did you mean 'search'?");
        assertThat(run("frobnicate")).contains("unknown command 'frobnicate'").doesNotContain("did you mean");
        assertThat(run("log", "--jsn")).contains("did you mean '--json'?");
        assertThat(run("log", "--colour")).doesNotContain("did you mean");
        assertThat(run("send", "--bogus", "x")).contains("Put text after --");
        assertThat(run("help", "send")).contains("Usage: weft-chat send");
        assertThat(run("help")).contains("Usage: weft-chat", "  page ");
    }

    @Test
    void timesAreReadAsPeopleWriteThem() {
        LocalDateTime now = LocalDateTime.parse("2026-12-18T12:00");
        for (String typed : List.of("10:30", "2026-12-18 10:30", "2026-12-18T10:30:00")) {
            assertThat(PositionArgument.time(typed, now))
                    .contains(LocalDateTime.parse("2026-12-18T10:30")
                            .atZone(ZoneId.systemDefault())
                            .toInstant());
        }
        assertThat(PositionArgument.time("2026-12-18T10:30:00Z", now)).isPresent();
        assertThat(PositionArgument.time("soon", now)).isEmpty();
    }

    @Test
    void logPagesBackFromAMessageAndFoldsEvents() {
        try (FakeDaemon daemon = new FakeDaemon(0)) {
            new DaemonFile(folder).write(daemon.uri(), FakeDaemon.TOKEN);
            for (int number = 1; number <= 9; number++) {
                daemon.put(Scene.item("message", "000" + number, "m" + number, "beta")
                        .put("text", "number " + number));
            }
            daemon.put(Scene.note("00041", "n1", "joined", "gamma", "invited by beta"));
            daemon.put(Scene.note("00042", "n2", "joined", "delta", "invited by beta"));
            daemon.put(Scene.note("00043", "n3", "failed", "gamma", "no answer"));
            assertThat(run("log", "--before", "m4").lines().toList())
                    .hasSize(3)
                    .last()
                    .asString()
                    .endsWith("beta: number 3");
            assertThat(run("log"))
                    .contains("* delta joined; gamma went offline")
                    .doesNotContain("invited by");
            assertThat(run("log", "--events")).contains("invited by beta");
            assertThat(run("log", "--before", "nonsense")).contains("neither a message's id nor a time");
            assertThat(run("page")).isEqualTo(daemon.pageAddress() + "\n");
        }
    }
}
