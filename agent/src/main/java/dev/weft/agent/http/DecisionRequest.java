package dev.weft.agent.http;

import dev.weft.program.http.RequestBody;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * A request for a decision, or for its preview.
 *
 * @param second from which times such as "in 30 days" count
 */
record DecisionRequest(Context context, long second) {
    <T> T body(Class<T> type) {
        try {
            return RequestBody.read(context, type, AgentServer.MAX_BODY_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The one parameter of its path. */
    String name() {
        return context.pathParamMap().values().iterator().next();
    }
}
