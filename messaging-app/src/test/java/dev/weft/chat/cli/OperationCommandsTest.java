package dev.weft.chat.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.chat.TestDaemon;
import dev.weft.chat.cli.command.DaemonFile;
import dev.weft.chat.conversation.FileId;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.web.Await;
import dev.weft.program.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Replies, reactions, edits and deletions as commands and HTTP clients see them. */
class OperationCommandsTest extends CommandRunning {
    private static final String LONG = IntStream.rangeClosed(1, 150)
            .mapToObj(number -> "line " + number + " of a text that is too long for one message")
            .collect(Collectors.joining("\n"));

    private String send(String... arguments) {
        return done(Stream.concat(Stream.of("send"), Stream.of(arguments)).toArray(String[]::new))
                .output()
                .lines()
                .findFirst()
                .orElseThrow();
    }

    private JsonNode item(String id) throws Exception {
        return done("explain", id, "--json").json().path("item");
    }

    private List<String> log() {
        return done("log")
                .output()
                .lines()
                .filter(line -> !line.contains("  * "))
                .toList();
    }

    private String everything() {
        return done("log").output()
                + done("log", "--json").output()
                + done("export").output()
                + done("export", "--html").output();
    }

    @Test
    void aNewMemberOfARoomLearnsNothingOfItsPast() throws Exception {
        try (TestDaemon gamma = join("gamma")) {
            done("room", "vault", "beta");
            String id = send("--room", "vault", "vault password is swordfish");
            done("room", "vault", "gamma");
            send("--react", id, "👍");
            send("--room", "vault", "--reply-to", id, "is it still right?");
            send("--edit", id, "vault password is swordfish2");
            send("--delete", id);
            send("--room", "vault", "done");
            Await.until(
                    "all have it",
                    () -> gamma.texts().contains("done") && beta.texts().contains("done"));
            assertThat(gamma.texts()).hasSize(3).noneMatch(text -> text.contains("swordfish"));
            assertThat(beta.texts()).hasSize(7);
        }
    }

    @Test
    void deletingSaysWhoCannotErase() throws Exception {
        String id = send("the root password is hunter2");
        TestDaemon gamma = join("gamma");
        gamma.close();
        Map<String, String> asOfOlderChat = Stream.of("key", "proof", "protocol", "rooms", "seal")
                .collect(Collectors.toMap(name -> name, gamma.machine::announced));
        gamma.machine.announces(JSON.writeValueAsString(Map.of("port", gamma.port(), "attributes", asOfOlderChat)));
        Await.until(
                "alpha has heard it",
                () -> run("explain", id, "--json").output().contains("cannotErase"));
        assertThat(run("send", "--delete", id).errors()).isEqualTo("gamma cannot erase it: older chats only hide it\n");
        assertThat(log())
                .singleElement()
                .asString()
                .endsWith(" of 2; gamma cannot erase it: older chats only hide it]");
    }

    @Test
    void aDeletedTextIsShownNowhere() throws Exception {
        String id = send("the root password is hunter2");
        send("--edit", id, "the root password is hunter3");
        send("--reply-to", id, "oops");
        // As version 0.2 replies and reacts.
        String quote = "> alpha (" + MessageId.parse(id).shortText() + "): the root password is hunter2\n";
        beta.send(quote + "really?");
        beta.send(quote + "👀");
        Await.until("they came", () -> hasReactions(id));
        send("--take-back", id);
        assertThat(everything() + item(id))
                .contains("(deleted)", "really?", "oops")
                .doesNotContain("hunter");
        assertThat(done("search", "password").output()).isEmpty();
        assertThat(done("search", "really").output()).contains("beta: really?  [reply to alpha: (deleted)]");
        assertThat(log()).hasSize(3);
    }

    private boolean hasReactions(String id) {
        return done("explain", id, "--json").output().contains("reactions");
    }

    @Test
    void editChangesItsMessageWithoutAddingALine() throws Exception {
        String id = send("luch?");
        send("--edit", id, "dinner?");
        send("--edit", id, "lunch?");
        send("--react", id, "🎉");
        assertThat(log()).singleElement().asString().contains("alpha: lunch?  [edited]  [🎉 alpha]");
        assertThat(done("log", "--limit", "1").output()).contains("alpha: lunch?");
        assertThat(done("search", "lunch", "--json").json().path("id").asString())
                .isEqualTo(id);
        assertThat(done("search", "luch").output() + done("search", "dinner").output())
                .isEmpty();
        assertThat(item(id).path("before"))
                .extracting(earlier -> earlier.path("text").asString())
                .containsExactly("luch?", "dinner?");
        assertThat(run("send", "--react", id, "🍲").errors()).contains("a reaction is one of 👍");
    }

    @Test
    void typedTextIsNeverTakenForAnOperation() throws Exception {
        String id = send("lunch?");
        for (String typed : List.of("👍", "✎ dinner?", "✕ taken back")) {
            assertThat(item(send("--reply-to", id, typed)).at("/replyTo/answer").asString())
                    .isEqualTo(typed);
        }
        String pasted = "> alpha (" + MessageId.parse(id).shortText() + "): lunch?\n✕ taken back";
        assertThat(item(send(pasted)).path("text").asString()).isEqualTo(pasted);
        assertThat(item(id).propertyNames()).doesNotContain("edited", "takenBack", "reactions");
        assertThat(log()).hasSize(5);
    }

    @Test
    void aProgramReactsByReplyingWithAnEmoji() throws Exception {
        String id = send("lunch?");
        JsonNode written = new DaemonClient(new DaemonFile(state()).read())
                .post("/v1/messages", Json.object().put("text", "👍").put("replyTo", id));
        assertThat(written.path("addition").asBoolean()).isTrue();
        assertThat(item(id).at("/reactions/0/emoji").asString()).isEqualTo("👍");
    }

    @Test
    void aFieldOfTheWrongTypeIsRefused() throws Exception {
        DaemonClient daemon = new DaemonClient(new DaemonFile(state()).read());
        var reply = Json.object().put("text", "yes");
        reply.putArray("replyTo");
        var room = Json.object().put("name", "vault");
        room.putArray("members").addObject();

        assertThatThrownBy(() -> daemon.post("/v1/messages", reply)).hasMessageContaining("wrong type");
        assertThatThrownBy(() -> daemon.post("/v1/rooms", room)).hasMessageContaining("wrong type");
    }

    @Test
    void anEditKeepsTheFilesAndADeletionRemovesThemAll() throws Exception {
        Path file = Files.writeString(folder.resolve("notes.txt"), "notes");
        for (String text : List.of("see this", LONG)) {
            String id = send("--file", file.toString(), text);
            assertThat(item(id).path("words").asString()).isEqualTo(text);
            send("--edit", id, "see that");
            JsonNode edited = item(id);
            assertThat(edited.path("words").asString()).isEqualTo("see that");
            assertThat(edited.at("/files/0/state").asString()).isEqualTo("here");
            send("--delete", id);
            Path stored = alpha.daemon()
                    .files()
                    .path(new FileId(edited.at("/files/0/hash").asString()));
            Await.until("the file is gone", () -> Files.notExists(stored));
        }
        assertThat(everything()).doesNotContain("see th", "line 1");
    }

    @Test
    void aLongTextIsDeletedWhole() throws Exception {
        List<String> parts = done("send", LONG).output().lines().toList();
        assertThat(item(parts.get(1)).path("continues").asString()).isEqualTo(parts.get(0));
        send("--delete", parts.get(1));
        assertThat(everything()).doesNotContain("of a text");
        assertThat(log()).singleElement().asString().contains("alpha: (deleted)");
        assertThat(done("search", "line").output()).isEmpty();
    }
}
