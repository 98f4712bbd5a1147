package dev.weft.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.ChatView;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.chat.terminal.FileSaver;
import dev.weft.chat.web.Await;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.json.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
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
import tools.jackson.databind.node.ObjectNode;

/** A real chat of the previous version, alpha, shares a mesh with two of this version. Then it is upgraded. */
@Tag("slow")
@Timeout(240)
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
    private ChatClient alpha;
    private ChatClient beta;
    private ChatClient gamma;

    @BeforeEach
    void start() throws IOException {
        mesh = new FakeMesh(folder);
        running.push(mesh);
        machine = mesh.join("alpha");
        process = ChatClient.launch(machine, folder);
        running.push(() -> process.destroyForcibly().waitFor());
        betaDaemon = TestDaemon.on(mesh.join("beta"), folder);
        gammaDaemon = TestDaemon.on(mesh.join("gamma"), folder);
        beta = serve(betaDaemon);
        gamma = serve(gammaDaemon);
        alpha = ChatClient.ofLaunched(machine, folder);
        beta.awaitOnline(2);
        gamma.awaitOnline(2);
        alpha.awaitOnline(2);
    }

    private ChatClient serve(TestDaemon daemon) {
        return ChatClient.serve(daemon, running);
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

    private static void addToRoom(ChatClient by, String path, String member) throws DaemonException {
        ObjectNode body = Json.object().put("name", "vault");
        body.putArray("members").add(member);
        by.daemon().post(path, body);
    }

    private static String roomPath(ChatClient at) {
        return "/v1/rooms/" + at.get("/v1/rooms", Map.of()).at("/rooms/0/id").asString() + "/members";
    }

    @Test
    void previousVersionAppliesTheOperationsOfThisVersionAndLosesNoMessage() throws Exception {
        addToRoom(beta, "/v1/rooms", "alpha");
        for (String to : List.of("", "alpha", "#vault")) {
            String typo = beta.say(to, "luch?", "");
            beta.operate(typo, "edit", "text", "lunch?");
            beta.operate(typo, "react", "emoji", "🎉");
            beta.say(to, "✎ is only a character", typo);
            String regretted = beta.say(to, LONG, "");
            beta.operate(regretted, "edit", "text", "in short");
            awaitSameMessages();
            beta.operate(regretted, "delete");
        }
        awaitSameMessages();
        List<String> eachTime =
                List.of("lunch?  [edited]  [🎉 beta]", "✎ is only a character  [reply to beta: lunch?]", "(deleted)");
        assertThat(alpha.shown())
                .isEqualTo(Stream.of(eachTime, eachTime, eachTime)
                        .flatMap(List::stream)
                        .toList());
    }

    @Test
    void previousVersionIsKnownNotToEraseAndGetsAllButWhatWasDeletedBeforeItCame() throws Exception {
        NodeId old = betaDaemon.ask(chat -> chat.view().members().stream()
                .filter(member -> member.name().equals("alpha"))
                .map(ChatView.MemberView::chatId)
                .findFirst()
                .orElseThrow());
        assertThat(betaDaemon.<Boolean>ask(chat -> chat.core().erases(old))).isFalse();
        assertThat(betaDaemon.<Boolean>ask(chat -> chat.core().erases(gammaDaemon.chatId())))
                .isTrue();
        addToRoom(beta, "/v1/rooms", "alpha");
        process.destroy();
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        // More than the false claims after which it stops believing a peer.
        for (String to : List.of("", "", "", "", "", "alpha", "#vault")) {
            beta.operate(beta.say(to, "swordfish", ""), "delete");
            beta.say(to, "sorry", "");
        }
        Files.deleteIfExists(folder.resolve("state-" + machine.number).resolve("daemon.json"));
        process = ChatClient.launch(machine, folder);
        alpha = ChatClient.ofLaunched(machine, folder);
        Await.until("alpha has caught up", () -> alpha.shown().size() == 7);

        assertThat(alpha.shown()).containsOnly("sorry");
        assertThat(ErasureTest.filesWith("swordfish", folder)).isEmpty();
        assertThat(alpha.get("/v1/status", Map.of()).toString()).doesNotContain("bad-signature", "entries.fork");
        alpha.say("", "never mind", "");
        Await.until("beta hears alpha", () -> beta.shown().contains("never mind"));
    }

    @Test
    void previousVersionDoesNotPassAnEditOnToALaterMember() throws Exception {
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
    void messagesOfThePreviousVersionShowCorrectlyOnPeersAndAfterAnUpgrade() throws Exception {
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
        String link = alpha.daemon().upload("notes.txt", new ByteArrayInputStream(new byte[] {1, 2, 3}));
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

        // Enough texts that alpha writes its search index to the disk.
        for (int number = 0; number < 260; number++) {
            alpha.say("", "filler", "");
        }
        Set<String> ids = alpha.messages().keySet();
        process.destroy();
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        ChatClient upgraded = serve(TestDaemon.on(machine, folder));
        assertThat(upgraded.messages().keySet()).containsExactlyElementsOf(ids);
        assertThat(upgraded.shown()).startsWith(shown.toArray(String[]::new)).hasSize(shown.size() + 260);
        assertThat(upgraded.messages().toString()).doesNotContain("swordfish", "one of many");
        for (String deleted : List.of("swordfish", "one of many")) {
            assertThat(ErasureTest.filesWith(deleted, folder)).isEmpty();
        }
        assertThat(upgraded.get("/v1/search", Map.of("q", "swordfish")).path("items"))
                .isEmpty();
        assertThat(upgraded.get("/v1/search", Map.of("q", "lunch"))
                        .at("/items/0/id")
                        .asString())
                .isEqualTo(typo);
        Path saved = new FileSaver(upgraded.daemon(), words -> {})
                .save(withFile, folder)
                .get(0);
        assertThat(saved).hasBinaryContent(new byte[] {1, 2, 3});
    }
}
