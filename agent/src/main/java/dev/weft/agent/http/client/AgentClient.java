package dev.weft.agent.http.client;

import dev.weft.agent.http.connection.SocketException;
import dev.weft.program.client.HttpReply;
import dev.weft.program.client.SocketExchange;
import dev.weft.program.client.SocketFailure;
import dev.weft.program.http.ProblemJson;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/** The commands' requests to the agent on this machine, with JSON as records and failures as exceptions. */
public final class AgentClient {
    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Path socket;
    private final Duration timeout;

    public AgentClient(Path socket) {
        this(socket, TIMEOUT);
    }

    public AgentClient(Path socket, Duration timeout) {
        this.socket = socket;
        this.timeout = timeout;
    }

    /** Commands use only this. The methods that take a path are for the lab, which also drives other versions. */
    public <T> T ask(Call<T> call) {
        return call.answer == String.class
                ? call.answer.cast(text(call.target()))
                : call(call.method, call.target(), call.body, call.answer);
    }

    public <T> T get(String path, Class<T> type) {
        return call("GET", path, null, type);
    }

    /** Fetches a plain-text response. */
    public String text(String path) {
        return new String(call("GET", path, null).body(), StandardCharsets.UTF_8);
    }

    public <T> T post(String path, Object body, Class<T> type) {
        return call("POST", path, body, type);
    }

    public <T> T put(String path, Object body, Class<T> type) {
        return call("PUT", path, body, type);
    }

    public <T> T delete(String path, Class<T> type) {
        return call("DELETE", path, null, type);
    }

    private <T> T call(String method, String path, @org.jspecify.annotations.Nullable Object body, Class<T> type) {
        HttpReply reply = call(method, path, body);
        try {
            return Json.read(reply.body(), type);
        } catch (IOException e) {
            throw unexpected(reply, e);
        }
    }

    private HttpReply call(String method, String path, @org.jspecify.annotations.Nullable Object body) {
        byte[] content = body == null ? new byte[0] : Json.bytes(body);
        HttpReply reply = exchange(SocketExchange.request(method, path, content, "Connection: close"));
        if (reply.status() == 200) {
            return reply;
        }
        try {
            throw new RefusedException(Json.read(reply.body(), ProblemJson.class));
        } catch (IOException e) {
            throw unexpected(reply, e);
        }
    }

    private SocketException unexpected(HttpReply reply, IOException cause) {
        return new SocketException(
                "the agent on " + socket + " answered with status " + reply.status()
                        + " and unexpected content: do the agent and this command have the same version?",
                cause);
    }

    private HttpReply exchange(byte[] request) {
        try {
            return SocketExchange.run(socket, request, timeout);
        } catch (IOException e) {
            throw switch (SocketFailure.of(socket, e)) {
                case NO_PERMISSION -> new NoPermissionException(socket, e);
                case NO_AGENT -> new AgentNotRunningException(socket, e);
                case OTHER -> new SocketException(SocketFailure.describe(socket, e), e);
            };
        }
    }
}
