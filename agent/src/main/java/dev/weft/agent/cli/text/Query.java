package dev.weft.agent.cli.text;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Builds the path and query parameters of a request to the agent. */
public final class Query {
    private final StringBuilder path;
    private char separator = '?';

    public Query(String path) {
        this.path = new StringBuilder(path);
    }

    /** Adds a parameter, when it has a value. */
    public Query with(String name, @Nullable Object value) {
        if (value != null) {
            path.append(separator).append(name).append('=').append(escape(value.toString()));
            separator = '&';
        }
        return this;
    }

    /** Escapes user input so that it stays a single path segment or parameter value. */
    public static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
