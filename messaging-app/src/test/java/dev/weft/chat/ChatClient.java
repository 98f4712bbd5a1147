package dev.weft.chat;

import dev.weft.chat.cli.command.DaemonFile;
import dev.weft.chat.cli.text.ItemLine;
import dev.weft.chat.terminal.DaemonAddress;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.chat.terminal.model.Item;
import dev.weft.chat.web.Await;
import dev.weft.chat.web.WebServer;
import dev.weft.controlplane.EarlierVersion;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What a page does with a daemon. */
record ChatClient(DaemonClient daemon) {
    JsonNode post(String path, String... fields) throws DaemonException {
        ObjectNode body = Json.object();
        for (int place = 0; place < fields.length; place += 2) {
            body.put(fields[place], fields[place + 1]);
        }
        return daemon.post(path, body);
    }

    /** @param to empty for everyone */
    String say(String to, String text, String replyTo) throws DaemonException {
        return post(to.isEmpty() ? "/v1/messages" : "/v1/direct", "to", to, "text", text, "replyTo", replyTo)
                .path("id")
                .asString();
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
            if (Set.of("message", "direct", "room").contains(item.path("kind").asString())) {
                messages.put(item.path("id").asString(), item);
            }
        });
        return messages;
    }

    List<String> shown() {
        return messages().values().stream()
                .filter(item -> !Item.isAddition(item))
                .map(ItemLine::words)
                .toList();
    }

    void awaitOnline(int others) {
        Await.until(
                "all are online",
                () -> get("/v1/status", Map.of()).at("/members/reachable").asInt() == others);
    }

    /** Starts a daemon's web server; both are added to what the test has to close. */
    static ChatClient serve(TestDaemon daemon, Deque<AutoCloseable> running) {
        String token = "0123456789abcdef0123456789abcdef";
        running.push(daemon);
        WebServer web = WebServer.start(daemon.daemon(), token, "run", "test", 0);
        running.push(web);
        return new ChatClient(new DaemonClient(new DaemonAddress(web.url(), token)));
    }

    /** Starts the real daemon of the previous version, with the state folder that {@link TestDaemon} would use. */
    static Process launch(FakeMesh.Machine machine, Path folder) throws IOException {
        return new ProcessBuilder(
                        EarlierVersion.previous().resolveSibling("weft-chat").toString(),
                        "run",
                        "--state",
                        folder.resolve("state-" + machine.number).toString(),
                        "--agent-socket",
                        machine.socket().toString(),
                        "--port",
                        Integer.toString(machine.port()),
                        "--http-port",
                        "0")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(machine.name + ".log").toFile())
                .start();
    }

    static ChatClient ofLaunched(FakeMesh.Machine machine, Path folder) {
        Path state = folder.resolve("state-" + machine.number);
        Await.until("the previous version runs", () -> Files.exists(state.resolve("daemon.json")));
        return new ChatClient(new DaemonClient(new DaemonFile(state).read()));
    }
}
