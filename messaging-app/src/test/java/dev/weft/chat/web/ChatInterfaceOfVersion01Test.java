package dev.weft.chat.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weft.chat.FakeMesh;
import dev.weft.chat.TestDaemon;
import dev.weft.chat.terminal.DaemonAddress;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.DaemonException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs that were made for the chat of version 0.1 find every route, field and counter. The list is what this test
 * saw there; nobody changes it.
 */
@Timeout(120)
@Tag("slow")
class ChatInterfaceOfVersion01Test {
    private static final Path LIST = Path.of("src/test/resources/dev/weft/chat/offer-0.1/fields.txt");
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";

    @TempDir
    Path folder;

    private final SortedSet<String> lines = new TreeSet<>();
    private FakeMesh mesh;
    private TestDaemon alpha;
    private TestDaemon beta;
    private TestDaemon gamma;
    private WebServer web;
    private DaemonClient client;

    @BeforeEach
    void start() throws Exception {
        mesh = new FakeMesh(folder);
        alpha = TestDaemon.on(mesh.join("alpha"), folder);
        beta = TestDaemon.on(mesh.join("beta"), folder);
        gamma = TestDaemon.on(mesh.join("gamma"), folder);
        alpha.awaitConnection(beta);
        alpha.awaitConnection(gamma);
        web = WebServer.start(alpha.daemon(), TOKEN, "run", "test", 0);
        client = new DaemonClient(new DaemonAddress(web.url(), TOKEN));
    }

    @AfterEach
    void stop() {
        web.close();
        alpha.close();
        beta.close();
        gamma.close();
        mesh.close();
    }

    @Test
    void everyFieldIsThere() throws Exception {
        beta.send("to all");
        alpha.awaitTexts("to all");
        gamma.close();
        Await.until(
                "gamma is gone",
                () -> get("/v1/status", Map.of()).at("/members/reachable").asInt() == 1);
        String to = beta.chatId().toString();
        JsonNode group = post("/v1/messages", DaemonClient.object().put("text", "to all, too"));
        JsonNode direct = post("/v1/direct", DaemonClient.object().put("to", to).put("text", "to you"));
        Await.until("it is delivered", () -> explain(direct).toString().contains("\"receipt\""));
        Await.until("it is marked", () -> explain(group).toString().contains("\"stored-by\""));
        post("/v1/direct", DaemonClient.object().put("to", "gamma").put("text", "later"));
        JsonNode conversation = get("/v1/conversation", Map.of("limit", "50", "with", ""));
        String order = conversation.at("/items/0/order").asText();
        assertThat(get("/v1/search", Map.of("q", "all")).path("items")).hasSize(2);
        assertThat(get("/v1/conversation", Map.of("before", order)).path("items"))
                .isEmpty();
        assertThat(get("/v1/conversation", Map.of("after", order, "with", to)).path("items"))
                .hasSize(1);
        assertThat(client.post(
                                "/v1/read",
                                DaemonClient.object().put("upTo", order).put("with", "group"))
                        .isEmpty())
                .isTrue();
        lines.add("POST /v1/read");
        assertThat(get("/v1/members", Map.of()).path("members")).hasSize(3);

        SortedSet<String> gone = new TreeSet<>(Files.readAllLines(LIST, StandardCharsets.UTF_8));
        assertThat(gone).hasSizeGreaterThan(100);
        gone.removeAll(lines);

        assertThat(gone).as("offered by version 0.1, and not now").isEmpty();
    }

    private JsonNode explain(JsonNode item) {
        String path = "/v1/messages/" + DaemonClient.encoded(item.path("id").asText()) + "/explain";
        return seen("GET /v1/messages/{id}/explain", ask(path, Map.of()));
    }

    private JsonNode get(String path, Map<String, String> parameters) {
        return seen("GET " + path, ask(path, parameters));
    }

    private JsonNode ask(String path, Map<String, String> parameters) {
        try {
            return client.get(path, parameters);
        } catch (DaemonException e) {
            throw new AssertionError(path, e);
        }
    }

    private JsonNode post(String path, ObjectNode body) throws DaemonException {
        return seen("POST " + path, client.post(path, body));
    }

    /** Takes note of each field and its type; items of a conversation have those of their kind. */
    private JsonNode seen(String path, JsonNode value) {
        if (value.isArray()) {
            value.forEach(each -> seen(path + "[" + each.path("kind").asText() + "]", each));
        } else if (value.isObject()) {
            for (Map.Entry<String, JsonNode> field : value.properties()) {
                seen(path + " " + field.getKey(), field.getValue());
            }
        } else {
            lines.add(path + ": " + value.getNodeType());
        }
        return value;
    }
}
