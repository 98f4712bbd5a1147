package dev.weft.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.web.Await;
import dev.weft.program.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A program makes the same requests to the previous version's real daemon and to today's, and misses no field. */
@Timeout(120)
@Tag("slow")
class ChatInterfaceOfPreviousVersionTest {
    /** Which other counters there are depends on how the connections came about. */
    private static final List<String> COUNTERS = List.of("entries.live", "store.failed");

    private final Deque<AutoCloseable> running = new ArrayDeque<>();

    @AfterEach
    void stop() throws Exception {
        while (!running.isEmpty()) {
            running.pop().close();
        }
    }

    @Test
    void everyFieldIsThere(@TempDir Path folder) throws Exception {
        Set<String> before = fieldsOf(true, Files.createDirectory(folder.resolve("before")));
        stop();

        assertThat(before).hasSizeGreaterThan(200);
        assertThat(fieldsOf(false, folder)).containsAll(before);
    }

    private Set<String> fieldsOf(boolean isPrevious, Path folder) throws Exception {
        FakeMesh mesh = new FakeMesh(folder);
        running.push(mesh);
        FakeMesh.Machine machine = mesh.join("alpha");
        if (isPrevious) {
            Process process = ChatClient.launch(machine, folder);
            running.push(() -> process.destroyForcibly().waitFor());
        }
        ChatClient alpha = isPrevious
                ? ChatClient.ofLaunched(machine, folder)
                : ChatClient.serve(TestDaemon.on(machine, folder), running);
        ChatClient beta = ChatClient.serve(TestDaemon.on(mesh.join("beta"), folder), running);
        TestDaemon gamma = TestDaemon.on(mesh.join("gamma"), folder);
        running.push(gamma);
        alpha.awaitOnline(2);
        beta.awaitOnline(2);
        String first = beta.say("", "to all", "");
        Await.until("it arrives", () -> alpha.messages().containsKey(first));
        gamma.stop();
        alpha.awaitOnline(1);

        Set<String> fields = new TreeSet<>();
        ObjectNode room = Json.object().put("name", "vault");
        room.putArray("members").add("beta").add("gamma");
        note("POST /v1/rooms", alpha.daemon().post("/v1/rooms", room), fields);
        note("POST /v1/messages", alpha.post("/v1/messages", "text", "to all, too", "replyTo", first), fields);
        note("POST /v1/direct", alpha.post("/v1/direct", "to", "gamma", "text", "later"), fields);
        for (String to : List.of("", "beta", "#vault")) {
            String id = alpha.say(to, "luch?", "");
            alpha.operate(id, "edit", "text", "lunch?");
            alpha.operate(id, "react", "emoji", "🎉");
            String explain = "/v1/messages/" + DaemonClient.encoded(id) + "/explain";
            Await.until(
                    "beta has it",
                    () -> alpha.get(explain, Map.of()).toString().matches(".*\"(receipt|stored-by)\".*"));
            note("explain to " + to, alpha.get(explain, Map.of()), fields);
        }
        for (String path : List.of("status", "members", "people", "rooms", "conversation", "arrivals")) {
            JsonNode answer = alpha.get("/v1/" + path, Map.of());
            if (answer.path("counters") instanceof ObjectNode counters) {
                counters.retain(COUNTERS);
            }
            note(path, answer, fields);
        }
        note("search", alpha.get("/v1/search", Map.of("q", "all")), fields);
        String order =
                alpha.get("/v1/conversation", Map.of()).at("/items/0/order").asString();
        note("before", alpha.get("/v1/conversation", Map.of("before", order)), fields);
        note("after", alpha.get("/v1/conversation", Map.of("after", order, "with", "group")), fields);
        note("POST /v1/read", alpha.post("/v1/read", "upTo", order, "with", "group"), fields);
        return fields;
    }

    /** Notes each field and its type; items of a conversation have those of their kind. */
    private static void note(String path, JsonNode value, Set<String> fields) {
        fields.add(path + ": " + value.getNodeType());
        if (value.isArray()) {
            value.forEach(each -> note(path + "[" + each.path("kind").asString() + "]", each, fields));
        } else {
            value.properties().forEach(field -> note(path + " " + field.getKey(), field.getValue(), fields));
        }
    }
}
