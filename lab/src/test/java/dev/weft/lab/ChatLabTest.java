package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.ProcessMark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Real chats over real tunnels: what is said of a message is true, also when a chat is killed while messages flow. */
@WithLab(nodes = 3, start = TestLab.Start.CHATS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ChatLabTest {
    private static final Duration SOON = Duration.ofSeconds(45);
    private static final int MESSAGES = 15;
    private static final ObjectMapper JSON = new ObjectMapper();

    @FromLab
    private static Lab lab;

    private static String chat(int node, String... arguments) {
        List<String> command = new ArrayList<>(List.of("weft-chat"));
        command.addAll(Arrays.asList(arguments));
        LabTool.Outcome outcome = lab.attempt(node, command);
        assertThat(outcome.exitCode())
                .as("%s in node%s: %s", command, node, outcome.errors())
                .isZero();
        return outcome.output().strip();
    }

    private static List<JsonNode> log(int node) {
        return chat(node, "log", "--json", "--limit", "500")
                .lines()
                .map(ChatLabTest::json)
                .toList();
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode item(int node, String id) {
        return log(node).stream()
                .filter(item -> item.path("id").asText().equals(id))
                .findFirst()
                .orElse(JSON.missingNode());
    }

    /** What {@link #item} returns, over HTTP: waits do not start a command for each poll. */
    private static JsonNode polled(int node, String id) {
        return new ChatPosts(lab)
                .get(node, "/v1/conversation?limit=200")
                .path("items")
                .valueStream()
                .filter(item -> item.path("id").asText().equals(id))
                .findFirst()
                .orElse(JSON.missingNode());
    }

    private static void await(int node, String id, Predicate<JsonNode> condition) {
        assertThat(Deadline.of(SOON).eventually(() -> condition.test(polled(node, id))))
                .as(() -> "%s of node%s: %s".formatted(id, node, item(node, id)))
                .isTrue();
    }

    private static void awaitItem(int node, String id) {
        await(node, id, item -> !item.isMissingNode());
    }

    private static void awaitState(int node, String id, String state) {
        await(node, id, item -> item.path("state").asText().equals(state));
    }

    private static void awaitStored(int node, String id, int others) {
        await(node, id, item -> item.path("marks").path("stored").asInt() == others);
    }

    @Test
    @Order(1)
    void chatRunsWithoutPrivileges() throws IOException {
        ProcessMark chat = Objects.requireNonNull(lab.node(1).chat());
        List<String> status = Files.readAllLines(Path.of("/proc/" + chat.pid() + "/status"));
        assertThat(status)
                .anyMatch(line -> line.startsWith("Uid:\t" + Chats.USER + "\t"))
                .anyMatch(line -> line.matches("CapEff:\\s+0+"));
    }

    @Test
    @Order(2)
    void aMessageToAllArrivesWithItsAuthorAndNumber() throws IOException {
        String id = chat(2, "send", "hello");
        for (int node : List.of(1, 3)) {
            awaitItem(node, id);
            JsonNode item = item(node, id);
            assertThat(item.path("text").asText()).isEqualTo("hello");
            assertThat(item.path("author").path("name").asText()).isEqualTo("node2");
            assertThat(item.path("sequence").asLong()).isEqualTo(1);
            assertThat(item.path("verified").asBoolean()).isTrue();
        }
        awaitStored(2, id, 2);
        // Both ends name their connection as their own logs do.
        for (int node : List.of(1, 2)) {
            String peer = node == 1 ? "node2" : "node1";
            Matcher logged = Pattern.compile((node == 1 ? "received " : "sent ") + peer + " over connection (\\d+)")
                    .matcher(chat(node, "explain", "--verbose", id));
            assertThat(logged.find()).isTrue();
            assertThat(Files.readString(lab.folder().node("node" + node).chatLog()))
                    .containsPattern("event=connected connection=" + logged.group(1) + " peer=\\S+ name=" + peer + " ");
        }
    }

    @Test
    @Order(3)
    void aDirectMessageIsDeliveredWithAReceiptAndNobodyElseSeesIt() {
        String id = chat(1, "dm", "node3", "for your eyes");
        awaitState(1, id, "delivered");
        assertThat(item(3, id).path("text").asText()).isEqualTo("for your eyes");
        assertThat(item(2, id).isMissingNode()).isTrue();
        JsonNode events = json(chat(1, "explain", "--json", id)).path("events");
        List<String> what = new ArrayList<>();
        events.forEach(event -> what.add(event.path("what").asText()));
        assertThat(what).containsSubsequence("written", "sent", "receipt");
    }

    @Test
    @Order(3)
    void roomMessagesReachOnlyItsMembers() {
        String room =
                json(chat(1, "room", "--json", "Küche 1", "node3")).path("id").asText();
        String first = chat(1, "send", "--room", "Küche 1", "before node2 came");
        awaitStored(1, first, 1);
        assertThat(item(3, first).path("text").asText()).isEqualTo("before node2 came");
        assertThat(chat(2, "room")).startsWith("no rooms yet");
        assertThat(chat(3, "room", "Küche 1", "node2")).isEqualTo("#Küche 1: node1, node2, node3");
        assertThat(Deadline.of(SOON).eventually(() -> chat(2, "room").equals("#Küche 1: node1, node2, node3")))
                .isTrue();
        String second = chat(3, "send", "--room", room, "welcome");
        awaitItem(2, second);
        assertThat(item(2, first).isMissingNode()).isTrue();
    }

    @Test
    @Order(4)
    void deliveredMessagesSurviveAKillOfTheReceiver() {
        List<String> ids = new ArrayList<>();
        CompletableFuture<Void> killed = new CompletableFuture<>();
        for (int i = 0; i < MESSAGES; i++) {
            ids.add(chat(1, "dm", "node3", "number " + i));
            if (i == MESSAGES / 3) {
                // At an arbitrary moment during the following messages.
                killed = CompletableFuture.runAsync(() -> lab.endChats(List.of(3), true));
            }
        }
        killed.join();
        String missed = chat(2, "send", "who was away reads this later");
        Set<String> delivered = new HashSet<>();
        for (JsonNode item : log(1)) {
            if (ids.contains(item.path("id").asText())) {
                String state = item.path("state").asText();
                assertThat(state).isIn("delivered", "queued", "unknown", "sent");
                if (state.equals("delivered")) {
                    delivered.add(item.path("id").asText());
                }
            }
        }
        assertThat(delivered).hasSizeLessThan(MESSAGES);

        lab.start(List.of(3));

        Set<String> stored = new HashSet<>();
        log(3).forEach(item -> stored.add(item.path("id").asText()));
        assertThat(stored).containsAll(delivered);
        ids.forEach(id -> awaitState(1, id, "delivered"));
        awaitItem(3, missed);
        List<String> order = log(3).stream()
                .map(item -> item.path("id").asText())
                .filter(ids::contains)
                .toList();
        assertThat(order).as("once each, in the order they were written").isEqualTo(ids);
    }

    @Test
    @Order(5)
    void killedSenderResumesWithTheSameMessages() {
        lab.endChats(List.of(2), true);
        String id = chat(1, "dm", "node2", "while you were out");
        assertThat(item(1, id).path("state").asText()).isIn("queued", "sent", "unknown");
        lab.endChats(List.of(1), true);
        lab.start(List.of(1));
        assertThat(item(1, id).path("state").asText()).isIn("queued", "unknown");
        lab.start(List.of(2));
        awaitState(1, id, "delivered");
        assertThat(log(2).stream().filter(item -> item.path("id").asText().equals(id)))
                .hasSize(1);
    }

    @Test
    @Order(6)
    void reinstalledChatIsANewIdentityAndOldMessagesShowIt() throws IOException {
        lab.endChats(List.of(3), true);
        String waiting = chat(1, "dm", "node3", "for the disk that is lost");
        assertThat(item(1, waiting).path("state").asText()).isIn("queued", "unknown");
        try (Stream<Path> files = Files.walk(lab.folder().node("node3").chatState())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.delete(file);
            }
        }
        lab.start(List.of(3));

        awaitState(1, waiting, "expired");
        assertThat(item(1, waiting).path("stateReason").asText()).contains("reinstalled and has another key");
        assertThat(chat(1, "explain", "--verbose", waiting))
                .contains("member-replaced: node3")
                .contains("expired: replaced");
        assertThat(Deadline.of(SOON)
                        .eventually(
                                () -> chat(1, "members").lines().anyMatch(line -> line.matches("node3 .* online .*"))))
                .as(() -> chat(1, "members"))
                .isTrue();
        String anew = chat(1, "dm", "node3", "for the new one");
        awaitState(1, anew, "delivered");
        assertThat(log(3).stream().map(item -> item.path("id").asText()))
                .contains(anew)
                .doesNotContain(waiting);
    }

    @Test
    @Order(7)
    void typedOrPipedTextArrivesUnchanged() {
        String typed = chat(1, "send", "hi", "@/etc/hostname", "- milk");
        awaitItem(2, typed);
        assertThat(item(2, typed).path("text").asText()).isEqualTo("hi @/etc/hostname - milk");
        String text = "a line of a log that somebody wants to show\n".repeat(200) + "its end";
        String ids = lab.attempt(1, List.of("sh", "-c", "printf %s \"$1\" | weft-chat send -", "sh", text))
                .output();
        assertThat(ids.lines().toList()).hasSizeGreaterThan(1);
        ids.lines().forEach(id -> awaitItem(2, id));
        StringBuilder whole = new StringBuilder();
        ids.lines().forEach(id -> whole.append(item(2, id).path("text").asText()));
        assertThat(whole).hasToString(text);
        // In the locale of a cron job; the bytes are those of an e with two dots.
        String inC = "LC_ALL=C weft-chat send \"$(printf 'Zo\\303\\253')\" >/dev/null"
                + " && weft-chat log --limit 1 | LC_ALL=C grep -c \"$(printf 'Zo\\303\\253')\"";
        assertThat(lab.attempt(1, List.of("sh", "-c", inC)).output().strip()).isEqualTo("1");
        // Longer than what is printed at once.
        assertThat(chat(1, "completion", "bash")).endsWith("weft-chat.bash");
    }

    @Test
    @Order(8)
    void undeliverableMessageIsRefusedAtOnce() {
        assertThat(lab.attempt(1, List.of("weft", "revoke", "node3")).exitCode())
                .isZero();
        assertThat(Deadline.of(SOON)
                        .eventually(() -> chat(3, "status").contains("This machine was removed from the network.")))
                .isTrue();
        for (List<String> command :
                List.of(List.of("weft-chat", "send", "in vain"), List.of("weft-chat", "dm", "node1", "in vain"))) {
            LabTool.Outcome outcome = lab.attempt(3, command);
            assertThat(outcome.exitCode()).isEqualTo(1);
            assertThat(outcome.errors()).contains("this machine was removed from the network");
        }
        LabTool.Outcome outcome = lab.attempt(1, List.of("weft-chat", "dm", "node3", "in vain"));
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.errors()).contains("nothing can be delivered to node3", "removed");
    }

    @Test
    @Order(9)
    void statusNamesAMemberThatTheRulesBlock() {
        String apply = "echo 'allow all to all port 22' | weft rules apply -";
        assertThat(lab.attempt(1, List.of("sh", "-c", apply)).exitCode()).isZero();

        assertThat(Deadline.of(SOON.multipliedBy(2))
                        .eventually(() -> chat(1, "status").contains("rules block the connection to node2")))
                .isTrue();
    }
}
