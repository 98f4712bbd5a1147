package dev.weft.program.http;

import dev.weft.program.json.Json;
import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/** Reports errors that occur before routing, such as malformed HTTP, in the same format as all other errors. */
public final class ProblemErrorHandler extends ErrorHandler {
    @Override
    protected void generateResponse(
            Request request,
            Response response,
            int code,
            @Nullable String message,
            @Nullable Throwable cause,
            Callback callback) {
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, ProblemJson.MEDIA_TYPE);
        String detail = message == null ? "the request was not understood" : message;
        response.write(true, ByteBuffer.wrap(Json.bytes(ProblemJson.of(code, detail))), callback);
    }
}
