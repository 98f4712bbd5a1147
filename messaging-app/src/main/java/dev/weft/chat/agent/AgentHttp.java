package dev.weft.chat.agent;

import dev.weft.program.client.ReplyStream;
import dev.weft.program.client.SocketExchange;
import dev.weft.program.client.SocketFailure;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The chat's requests to the agent, with failures in the chat's words. */
final class AgentHttp {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_ANSWER_BYTES = 4 * 1024 * 1024;
    /** The agent sends a heartbeat every 10 s. */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private static final int MAX_PROBLEM_BYTES = 16 * 1024;

    private final Path socket;

    AgentHttp(Path socket) {
        this.socket = socket;
    }

    JsonNode get(String path) throws AgentException {
        return get(path, TIMEOUT);
    }

    JsonNode get(String path, Duration timeout) throws AgentException {
        return answer(SocketExchange.request("GET", path, new byte[0]), timeout);
    }

    JsonNode put(String path, Map<String, Object> body) throws AgentException {
        return answer(SocketExchange.request("PUT", path, Json.bytes(body)), TIMEOUT);
    }

    /** The stream of events, which must be closed. */
    InputStream events(String lastEventId) throws AgentException {
        String[] headers = lastEventId.isEmpty() ? new String[0] : new String[] {"Last-Event-ID: " + lastEventId};
        byte[] request = SocketExchange.request("GET", "/v1/events", new byte[0], headers);
        try {
            ReplyStream reply = SocketExchange.open(socket, request, TIMEOUT, SILENCE);
            if (reply.status() != 200) {
                try (reply) {
                    throw refused(reply.status(), reply.readNBytes(MAX_PROBLEM_BYTES));
                }
            }
            return reply;
        } catch (IOException e) {
            throw explain(e);
        }
    }

    private JsonNode answer(byte[] request, Duration timeout) throws AgentException {
        try (ReplyStream reply = SocketExchange.open(socket, request, timeout, null)) {
            byte[] body = reply.readNBytes(MAX_ANSWER_BYTES + 1);
            if (body.length > MAX_ANSWER_BYTES) {
                throw new AgentException("the agent's answer is longer than " + MAX_ANSWER_BYTES + " bytes");
            }
            if (reply.status() != 200) {
                throw refused(reply.status(), body);
            }
            return Json.tree(body);
        } catch (IOException e) {
            throw explain(e);
        }
    }

    private static AgentException refused(int status, byte[] body) {
        String detail;
        try {
            detail = Json.tree(body).path("detail").asString("");
        } catch (IOException e) {
            detail = "";
        }
        return new AgentException("the agent refuses (" + status + ")" + (detail.isEmpty() ? "" : ": " + detail));
    }

    /** Describes the failure and what the user can do about it. */
    private AgentException explain(IOException e) {
        if (Thread.currentThread().isInterrupted()) {
            return new AgentException("interrupted", e);
        }
        String message = switch (SocketFailure.of(socket, e)) {
            case NO_PERMISSION ->
                "no permission to use the agent's socket " + socket + ": only root and the group '"
                        + SocketFailure.group(socket)
                        + "' have it. 'sudo weft-chat setup' runs the daemon with the access that it needs";
            case NO_AGENT ->
                "no agent listens on " + socket + ": start it (weft up), or name its socket with --agent-socket";
            case OTHER -> SocketFailure.describe(socket, e);
        };
        return new AgentException(message, e);
    }
}
