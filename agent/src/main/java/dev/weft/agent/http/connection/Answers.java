package dev.weft.agent.http.connection;

import dev.weft.program.http.Problem;
import dev.weft.program.json.Json;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import jakarta.servlet.ServletOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Writes responses without blocking a thread on a slow client. */
public final class Answers {
    /** A body up to this size fits the underlying buffers and is written directly. */
    private static final int AT_ONCE_BYTES = 16 * 1024;

    public static final String JSON = "application/json";
    public static final String TEXT = "text/plain; charset=utf-8";

    private Answers() {}

    /** Registers a handler for GET and for HEAD, which omits the body. */
    public static void read(RoutesConfig routes, String path, Handler handler) {
        routes.get(path, handler);
        routes.head(path, handler);
    }

    /** Like {@link #read}, for a route that answers with what its source returns, as JSON. */
    public static void readJson(RoutesConfig routes, String path, Function<Context, Object> source) {
        read(routes, path, context -> json(context, source.apply(context)));
    }

    /** Refuses a query that has other parameters than these. */
    public static void requireKnown(Context context, Set<String> parameters) {
        Set<String> unknown = new TreeSet<>(context.queryParamMap().keySet());
        unknown.removeAll(parameters);
        if (!unknown.isEmpty()) {
            throw Problem.ofField(unknown.iterator().next(), "unknown parameters: " + String.join(", ", unknown));
        }
    }

    public static void text(Context context, String text) throws IOException {
        write(context, 200, TEXT, text.getBytes(StandardCharsets.UTF_8));
    }

    public static void json(Context context, Object value) throws IOException {
        write(context, 200, JSON, Json.bytes(value));
    }

    public static void write(Context context, int status, String type, byte[] body) throws IOException {
        context.status(status).contentType(type);
        if (body.length <= AT_ONCE_BYTES) {
            context.result(body);
            return;
        }
        context.res().setContentLength(body.length);
        if (context.method().equals(HandlerType.HEAD)) {
            return;
        }
        ServletOutputStream out = context.res().getOutputStream();
        context.future(() -> {
            context.req().getAsyncContext().setTimeout(0);
            AsyncResponse asyncResponse = new AsyncResponse(out, 1);
            asyncResponse.offer(body);
            asyncResponse.end();
            out.setWriteListener(asyncResponse);
            return asyncResponse.done();
        });
    }
}
