package dev.weft.agent.http.connection;

import dev.weft.program.json.Json;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import jakarta.servlet.ServletOutputStream;
import java.io.IOException;

/** Writes responses without blocking a thread on a slow client. */
public final class Answers {
    /** A body up to this size fits the underlying buffers and is written directly. */
    private static final int AT_ONCE_BYTES = 16 * 1024;

    public static final String JSON = "application/json";

    private Answers() {}

    /** Registers a handler for GET and for HEAD, which omits the body. */
    public static void read(RoutesConfig routes, String path, Handler handler) {
        routes.get(path, handler);
        routes.head(path, handler);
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
