package dev.weft.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.Scope;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.chat.web.Await;
import dev.weft.controlplane.feed.StoreFile;
import dev.weft.program.json.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.node.ObjectNode;

/** What daemons leave of a deleted message in their state folders. */
@Timeout(120)
class ErasureTest extends TwoDaemons {
    private static final String SECRET = "swordfish";

    private final Deque<AutoCloseable> running = new ArrayDeque<>();

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : running) {
            each.close();
        }
    }

    /** Another process reads them, since closing a file here would release the locks that SQLite has on it. */
    static List<String> filesWith(String words, Path folder) {
        try {
            Process grep = new ProcessBuilder("grep", "-rlF", words, folder.toString()).start();
            return new String(grep.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void assertGone() {
        for (TestDaemon daemon : List.of(alpha, beta)) {
            Await.until(
                    () -> "no file has it, but " + filesWith(SECRET, daemon.state),
                    () -> filesWith(SECRET, daemon.state).isEmpty());
            Path backup = folder.resolve(daemon.machine.name + ".backup");
            StoreFile.copy(daemon.state.resolve("chat.db"), backup, "");
            assertThat(filesWith(SECRET, backup)).isEmpty();
        }
    }

    @Test
    void aTextThatIsDeletedWhileItsReceiverIsOffIsNotDelivered() throws DaemonException {
        ChatClient sender = ChatClient.serve(alpha, running);
        beta.stop();
        Await.until("beta is off", () -> !alpha.reaches(beta.chatId()));
        for (String to : List.of("", "beta")) {
            sender.operate(sender.say(to, "the password is " + SECRET, ""), "delete");
        }
        sender.say("", "sorry", "");
        beta.start();
        Await.until(
                "beta has caught up",
                () -> beta.isReady() && beta.texts().size() >= 4 && beta.texts().contains("sorry"));

        assertThat(beta.texts()).noneMatch(text -> text.contains(SECRET));
        assertThat(ChatClient.serve(beta, running).shown()).containsExactly("(deleted)", "sorry");
        assertGone();
    }

    @Test
    void textsEditsPartsAndFilesAreGoneFromEveryFile() throws DaemonException {
        ChatClient sender = ChatClient.serve(alpha, running);
        ObjectNode room = Json.object().put("name", "vault");
        room.putArray("members").add("beta");
        sender.daemon().post("/v1/rooms", room);
        List<String> ids = new ArrayList<>();
        for (String to : List.of("", "beta", "#vault")) {
            byte[] content = (SECRET + to).getBytes(StandardCharsets.UTF_8);
            String link = sender.daemon().upload(SECRET + ".txt", new ByteArrayInputStream(content));
            ids.add(sender.say(to, SECRET + "\n" + link, ""));
            sender.operate(ids.get(ids.size() - 1), "edit", "text", SECRET + " again");
            ids.add(sender.say(to, (SECRET + " in a long text\n").repeat(300), ""));
        }
        // Enough texts that the search index is written to the disk.
        alpha.ask(chat -> chat.core().composer(chat.now()).say(Scope.GROUP, Collections.nCopies(260, "filler")));
        Await.until(
                "beta has all",
                () -> beta.texts().size() == alpha.texts().size()
                        && filesWith(SECRET, beta.state).stream()
                                        .filter(file -> file.matches(".*/[0-9a-f]{64}"))
                                        .count()
                                == 3);

        for (String id : ids) {
            sender.operate(id, "delete");
        }

        assertGone();
        assertThat(sender.get("/v1/search", Map.of("q", "filler")).path("items"))
                .isNotEmpty();
    }
}
