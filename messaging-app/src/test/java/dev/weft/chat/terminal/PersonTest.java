package dev.weft.chat.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.text.Content;
import dev.weft.chat.web.Scene;
import dev.weft.program.json.Json;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Persons at several machines, in the terminal. */
class PersonTest implements Requests {
    private final TestTalk test = new TestTalk().apart(true);
    private final Session session = new Session(test.screenState, this);
    private String posted = "";

    @Override
    public void get(String path, Map<String, String> query, Consumer<JsonNode> then, Consumer<String> otherwise) {}

    @Override
    public void post(String path, ObjectNode body, Consumer<JsonNode> then, Consumer<String> otherwise) {
        posted = "POST " + path + " " + body;
    }

    @Override
    public void upload(String name, Content content, Consumer<String> then, Consumer<String> otherwise) {}

    @Override
    public void save(String message, Consumer<String> then, Consumer<String> otherwise) {}

    private void enter(String line) {
        session.pressed(Key.PASTE, line);
        session.pressed(Key.ENTER, "\r");
    }

    @Test
    void messageToAPersonAddressesAllTheirMachines() {
        ObjectNode members = Scene.members(false);
        ((ObjectNode) members.at("/members/1")).put("person", "ann");
        ((ObjectNode) members.at("/members/2")).put("person", "ann");
        session.onEvent("members", members);
        enter("/to ann");
        assertThat(test.screen(100, 24)).contains("to ann only (at beta, gamma)");
        enter("lunch?");
        assertThat(posted).isEqualTo("POST /v1/direct {\"text\":\"lunch?\",\"to\":\"@ann\"}");
        ObjectNode rooms = Json.object();
        ObjectNode talk = Scene.room("@alpha @ann", "beta", "gamma").put("with", "ann");
        rooms.putArray("rooms").add(talk);
        session.onEvent("rooms", rooms);
        ObjectNode answer = TestTalk.message(1, "beta", "gladly").put("kind", "room");
        ((ObjectNode) answer.path("author")).put("person", "ann");
        answer.set("room", talk);
        session.onEvent("item", answer);
        assertThat(test.screen(100, 24)).contains("ann→you gladly");
        enter("/dm ann where?");
        assertThat(posted).contains("\"to\":\"room-@alpha @ann\"");
        enter("/dm beta only there");
        assertThat(posted).contains("\"to\":\"id-beta\"");
    }
}
