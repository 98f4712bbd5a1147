package dev.weft.chat;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weft.chat.cli.command.DaemonFile;
import dev.weft.chat.cli.text.ItemLine;
import dev.weft.chat.terminal.DaemonAddress;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.chat.terminal.FileSaver;
import dev.weft.chat.web.Await;
import dev.weft.chat.web.WebServer;
import dev.weft.controlplane.EarlierVersion;
import dev.weft.controlplane.LongForm;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real chat of version 0.2, alpha, shares a mesh with two of this version. Then it is upgraded. */
@Tag("slow")
@Timeout(240)
@LongForm
class MixedVersionsChatTest {
    private static final String LONG =
            "one of many lines that are too long for one message\n".repeat(150).strip();

    @TempDir
    Path folder;

    private final Deque<AutoCloseable> running = new ArrayDeque<>();
    private FakeMesh mesh;
    private FakeMesh.Machine machine;
    private Process process;
    private TestDaemon betaDaemon;
    private TestDaemon gammaDaemon;
    private Client alpha;
    private Client beta;
    private Client gamma;

    /** What a page does with a daemon. */
    private record Client(DaemonClient daemon) {
        JsonNode post(String path, String... fields) throws DaemonException {
            ObjectNode body = DaemonClient.object();
            for (int place = 0; place < fields.length; place += 2) {
                body.put(fields[place], fields[place + 1]);
            }
            return daemon.post(path, body);
        }

        /** @param to empty for everyone */
        String say(String to, String text, String replyTo) throws DaemonException {
            return post(to.isEmpty() ? "/v1/messages" : "/v1/direct", "to", to, "text", text, "replyTo", replyTo)
                    .path("id")
                    .asText();
        }

        void operate(String id, String operation, String... fields) throws DaemonException {
            post("/v1/messages/" + DaemonClient.encoded(id) + "/" + operation, fields);
        }

        JsonNode get(String path, Map<String, String> query) {
            try {
                return daemon.get(path, query);
            } catch (DaemonException e) {
                throw new AssertionError(path, e);
            }
        }

        /** All messages by id, including operations. */
        Map<String, JsonNode> messages() {
            Map<String, JsonNode> messages = new LinkedHashMap<>();
            get("/v1/conversation", Map.of("limit", "500")).path("items").forEach(item -> {
                if (Set.of("message", "direct", "room")
                        .contains(item.path("kind").asText())) {
                    messages.put(item.path("id").asText(), item);
                }
            });
            return messages;
        }

        List<String> shown() {
            return messages().values().stream()
                    .filter(ItemLine::isShown)
                    .map(ItemLine::words)
                    .toList();
        }

        void awaitOnline(int others) {
            Await.until(
                    "all are online",
                    () -> get("/v1/status", Map.of()).at("/members/reachable").asInt() == others);
        }
    }

    @BeforeEach
    void start() throws IOException {
        mesh = new FakeMesh(folder);
        running.push(mesh);
        machine = mesh.join("alpha");
        Path state = folder.resolve("state-" + machine.number);
        process = new ProcessBuilder(
                        EarlierVersion.chat("0.2").toString(),
                        "run",
                        "--state",
                        state.toString(),
                        "--agent-socket",
                        machine.socket().toString(),
                        "--port",
                        Integer.toString(machine.port()),
                        "--http-port",
                        "0")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("alpha.log").toFile())
                .start();
        running.push(() -> process.destroyForcibly().waitFor());
        betaDaemon = TestDaemon.on(mesh.join("beta"), folder);
        gammaDaemon = TestDaemon.on(mesh.join("gamma"), folder);
        beta = serve(betaDaemon);
        gamma = serve(gammaDaemon);
        Await.until("version 0.2 runs", () -> Files.exists(state.resolve("daemon.json")));
        alpha = new Client(new DaemonClient(new DaemonFile(state).read()));
        beta.awaitOnline(2);
        gamma.awaitOnline(2);
        alpha.awaitOnline(2);
    }

    private Client serve(TestDaemon daemon) {
        String token = "0123456789abcdef0123456789abcdef";
        running.push(daemon);
        WebServer web = WebServer.start(daemon.daemon(), token, "run", "test", 0);
        running.push(web);
        return new Client(new DaemonClient(new DaemonAddress(web.url(), token)));
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : running) {
            each.close();
        }
    }

    private void awaitSameMessages() {
        Await.until(
                "alpha and beta have the same messages",
                () -> alpha.messages().keySet().equals(beta.messages().keySet()));
    }

    private static void addToRoom(Client by, String path, String member) throws DaemonException {
        ObjectNode body = DaemonClient.object().put("name", "vault");
        body.putArray("members").add(member);
        by.daemon.post(path, body);
    }

    private static String roomPath(Client at) {
        return "/v1/rooms/" + at.get("/v1/rooms", Map.of()).at("/rooms/0/id").asText() + "/members";
    }

    @Test
    void version02AppliesTheOperationsOfThisVersionAndLosesNoMessage() throws Exception {
        addToRoom(beta, "/v1/rooms", "alpha");
        for (String to : List.of("", "alpha", "#vault")) {
            String typo = beta.say(to, "luch?", "");
            beta.operate(typo, "edit", "text", "lunch?");
            beta.operate(typo, "react", "emoji", "🎉");
            beta.say(to, "✎ is only a character", typo);
            beta.operate(beta.say(to, LONG, ""), "delete");
        }
        awaitSameMessages();
        List<String> eachTime = List.of(
                "lunch?  [edited]  [🎉 beta]",
                "\u2063✎ is only a character  [reply to beta: luch?]",
                "(taken back)",
                "(taken back)");
        assertThat(alpha.shown())
                .isEqualTo(Stream.of(eachTime, eachTime, eachTime)
                        .flatMap(List::stream)
                        .toList());
    }

    @Test
    void version02DoesNotPassAnEditOnToALaterMember() throws Exception {
        addToRoom(beta, "/v1/rooms", "alpha");
        String id = beta.say("#vault", "the password is swordfish", "");
        awaitSameMessages();
        addToRoom(alpha, roomPath(alpha), "gamma");
        beta.operate(id, "edit", "text", "the password is swordfish2");
        Await.until(
                "beta knows of gamma",
                () -> beta.get("/v1/rooms", Map.of()).at("/rooms/0/members").size() == 3);
        beta.operate(id, "edit", "text", "the password is swordfish3");
        awaitSameMessages();
        assertThat(alpha.shown()).containsExactly("the password is swordfish3  [edited]");
        // On reconnecting, gamma compares the room with alpha and gets all that alpha thinks it lacks.
        betaDaemon.stop();
        gammaDaemon.stop();
        alpha.say("#vault", "welcome", "");
        gammaDaemon.start();
        Await.until("gamma is back", gammaDaemon::isReady);
        gammaDaemon.awaitTexts("welcome");
    }

    @Test
    void version02MessagesShowCorrectlyOnPeersAndAfterAnUpgrade() throws Exception {
        addToRoom(alpha, "/v1/rooms", "beta");
        String secret = alpha.say("#vault", "the password is swordfish", "");
        addToRoom(alpha, roomPath(alpha), "gamma");
        alpha.say("#vault", "👍", secret);
        alpha.say("#vault", "is it still right?", secret);
        alpha.operate(secret, "delete");
        String typo = alpha.say("", "luch?", "");
        alpha.operate(typo, "edit", "text", "lunch?");
        alpha.say("", "🎉", typo);
        alpha.operate(alpha.say("", LONG, ""), "delete");
        String link = alpha.daemon.upload("notes.txt", new ByteArrayInputStream(new byte[] {1, 2, 3}));
        String withFile = alpha.say("beta", "see\n" + link, "");
        alpha.operate(withFile, "edit", "text", "see this\n" + link);
        awaitSameMessages();
        List<String> shown = List.of(
                "(deleted)  [👍 alpha]",
                "is it still right?  [reply to alpha: (deleted)]",
                "lunch?  [edited]  [🎉 alpha]",
                "(deleted)",
                "see this\n[notes.txt, 3 bytes]  [edited]");
        assertThat(beta.shown()).isEqualTo(shown);
        Await.until(
                "gamma has all that is for it",
                () -> gamma.messages().size() == alpha.messages().size() - 3);
        assertThat(gamma.shown())
                .containsExactly("is it still right?  [reply to alpha: (not available)]", shown.get(2), shown.get(3));
        assertThat(gamma.messages().toString()).doesNotContain("swordfish");

        // Enough texts that version 0.2 writes its search index to the disk.
        for (int number = 0; number < 260; number++) {
            alpha.say("", "filler", "");
        }
        Set<String> ids = alpha.messages().keySet();
        process.destroy();
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        Client upgraded = serve(TestDaemon.on(machine, folder));
        assertThat(upgraded.messages().keySet()).containsExactlyElementsOf(ids);
        assertThat(upgraded.shown()).startsWith(shown.toArray(String[]::new)).hasSize(shown.size() + 260);
        assertThat(upgraded.messages().toString()).doesNotContain("swordfish", "one of many");
        assertThat(upgraded.get("/v1/search", Map.of("q", "swordfish")).path("items"))
                .isEmpty();
        assertThat(upgraded.get("/v1/search", Map.of("q", "lunch"))
                        .at("/items/0/id")
                        .asText())
                .isEqualTo(typo);
        Path saved = new FileSaver(upgraded.daemon, words -> {})
                .save(withFile, folder)
                .get(0);
        assertThat(saved).hasBinaryContent(new byte[] {1, 2, 3});
    }
}
