package dev.weft.agent.http.client;

import dev.weft.agent.decision.json.PreviewJson;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A request to the agent, and the type of its answer. {@link Api} makes them. */
public final class Call<T> {
    final String method;
    final @Nullable Object body;
    final Class<T> answer;
    private final String path;

    /** @param path below {@code /v1} */
    Call(String method, String path, @Nullable Object body, Class<T> answer) {
        this.method = method;
        this.path = path;
        this.body = body;
        this.answer = answer;
    }

    String target() {
        return "/v1" + path;
    }

    /** Whether an agent of the previous release lacks the route, and would only say that it has found nothing. */
    public boolean isNew() {
        return path.matches("/(previews/)?(devices|shares|alerts)\\b.*");
    }

    /** Adds a parameter, when it has a value. */
    public Call<T> with(String name, @Nullable Object value) {
        return value == null
                ? this
                : new Call<>(
                        method,
                        path + (path.contains("?") ? "&" : "?") + name + "=" + escape(value.toString()),
                        body,
                        answer);
    }

    /** Asks what this decision would change. */
    public Call<PreviewJson> preview() {
        return new Call<>(method, "/previews" + path, body, PreviewJson.class);
    }

    /** Keeps a user's text one segment of a path, or one value. */
    static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
