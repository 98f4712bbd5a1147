package dev.weft.chat.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.chat.TwoDaemons;
import dev.weft.chat.terminal.DaemonAddress;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.program.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Several front ends of one daemon: each is notified of the others' actions. */
@Timeout(120)
@Tag("slow")
class FacesTest extends TwoDaemons {
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";

    private final List<String> heard = new CopyOnWriteArrayList<>();

    private WebServer web;
    private DaemonClient frontEnd;

    @BeforeEach
    void start() throws Exception {

        web = WebServer.start(alpha.daemon(), TOKEN, "run", "test", 0);
        frontEnd = new DaemonClient(new DaemonAddress(web.url(), TOKEN));
        listen();
    }

    /** A second front end, which records each event as one line with its name and data. */
    private void listen() throws Exception {
        BufferedReader events = new BufferedReader(new InputStreamReader(frontEnd.events(""), StandardCharsets.UTF_8));
        Thread thread = new Thread(
                () -> {
                    try (events) {
                        String name = "";
                        for (String line = events.readLine(); line != null; line = events.readLine()) {
                            if (line.startsWith("event: ")) {
                                name = line.substring(7);
                            } else if (line.startsWith("data: ")) {
                                heard.add(name + " " + line.substring(6));
                            }
                        }
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                "second-face");
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((dead, e) -> heard.add("the stream broke: " + e));
        thread.start();
    }

    @AfterEach
    void stop() {
        web.close();
    }

    private void awaitHeard(String name, String part) {
        Await.until(
                () -> name + " with " + part + " in " + heard,
                () -> heard.stream().anyMatch(line -> line.startsWith(name + " ") && line.contains(part)));
    }

    @Test
    void readMarkFromOneClientReachesTheOther() throws Exception {
        beta.send("to all");
        beta.sendTo(alpha.chatId(), "to you");
        alpha.awaitTexts("to all", "to you");
        awaitHeard("status", "\"unread\":2");
        String order = frontEnd.get("/v1/conversation", Map.of("limit", "1"))
                .at("/items/0/order")
                .asString();
        read(Json.object().put("upTo", order).put("with", "group"));
        awaitHeard("read", "{\"upTo\":\"" + order + "\",\"with\":\"group\"}");
        awaitHeard("status", "\"unreadGroup\":0");
        read(Json.object().put("upTo", order).put("with", beta.chatId().toString()));
        awaitHeard("read", "\"with\":\"" + beta.chatId() + "\"");
        awaitHeard("status", "\"unread\":0");
        read(Json.object().put("upTo", order));
        awaitHeard("read", "{\"upTo\":\"" + order + "\"}");
    }

    @Test
    void shownMessageAloneIsReadAndTheOtherClientIsTold() throws Exception {
        beta.send("@alpha above");
        String id = beta.send("in view").toString();
        awaitHeard("status", "\"unread\":2");
        ObjectNode body = Json.object();
        ArrayNode ids = body.putArray("ids").add(id);
        read(body);
        awaitHeard("shown", id);
        awaitHeard("status", "\"unread\":1,\"mentions\":1,\"firstUnread\"");
        IntStream.range(0, Routes.MAX_LIMIT).forEach(number -> ids.add(id));
        assertThatThrownBy(() -> read(body)).hasMessageContaining("at most 500");
    }

    @Test
    void batchOfTextsIsSentInOrderOrNotAtAll() throws Exception {
        ObjectNode three = Json.object();
        three.putArray("texts").add("one").add("two").add("three");
        JsonNode answer = frontEnd.post("/v1/messages", three);
        assertThat(answer.path("text").asString()).isEqualTo("one");
        assertThat(answer.path("parts")).hasSize(3);
        beta.awaitTexts("one", "two", "three");
        ObjectNode withEmpty = Json.object();
        withEmpty.putArray("texts").add("four").add(" ");
        ObjectNode tooMany = Json.object();
        ArrayNode texts = tooMany.putArray("texts");
        IntStream.rangeClosed(0, WritingRoutes.MAX_TEXTS).forEach(number -> texts.add("text " + number));
        ObjectNode both = three.deepCopy().put("text", "four");
        assertThatThrownBy(() -> frontEnd.post("/v1/messages", withEmpty)).hasMessageContaining("empty message");
        for (ObjectNode refused : List.of(tooMany, both)) {
            assertThatThrownBy(() -> frontEnd.post("/v1/messages", refused)).hasMessageContaining("text");
        }
        assertThat(alpha.texts()).containsExactly("one", "two", "three");
    }

    @Test
    void unreadMessageNotifiesListeningClients() {
        beta.send("@alpha lunch?");
        awaitHeard("notification", "\"title\":\"beta mentions you\",\"text\":\"@alpha lunch?\"");
        awaitHeard("status", "\"mentions\":1");
    }

    private void read(ObjectNode body) throws Exception {
        assertThat(frontEnd.post("/v1/read", body).isEmpty()).isTrue();
    }

    @Test
    void messageFromOneClientReachesTheOtherWithItsMarks() throws Exception {
        String id = frontEnd.post("/v1/messages", Json.object().put("text", "hello"))
                .path("id")
                .asString();
        awaitHeard("item", "\"id\":\"" + id + "\"");
        awaitHeard("item", "\"marks\":{\"stored\":1,\"of\":1");
        String direct = frontEnd.post(
                        "/v1/direct", Json.object().put("to", "beta").put("text", "psst"))
                .path("id")
                .asString();
        awaitHeard("item", "\"id\":\"" + direct + "\"");
        awaitHeard("item", "\"state\":\"delivered\"");
    }
}
