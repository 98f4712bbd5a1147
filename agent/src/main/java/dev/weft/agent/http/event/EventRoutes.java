package dev.weft.agent.http.event;

import dev.weft.agent.http.connection.AccessCheck;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.connection.AsyncResponse;
import dev.weft.agent.http.connection.SlowClients;
import dev.weft.program.http.Problem;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;

/** The stream of events. */
public record EventRoutes(EventHub hub, SlowClients slowClients) {
    /** The maximum number of events queued for a slow listener. */
    static final int MAX_QUEUED = 256;

    public void register(RoutesConfig routes) {
        Answers.read(routes, AccessCheck.EVENTS, this::events);
    }

    private void events(Context context) throws IOException {
        if (context.method().equals(HandlerType.HEAD)) {
            begin(context);
            return;
        }
        if (!hub.reserve()) {
            // If kept open, the connection would use up another client's slot.
            context.header("Connection", "close").header("Retry-After", "10");
            throw new Problem(
                    503,
                    EventHub.MAX_LISTENERS
                            + " programs are listening to events already, which is the maximum; try again later");
        }
        begin(context);
        String lastEventId = context.header("Last-Event-ID");
        HttpServletRequest request = context.req();
        ServletOutputStream out = context.res().getOutputStream();
        slowClients.suspendLimit(request);
        context.future(() -> {
            request.getAsyncContext().setTimeout(0);
            AsyncResponse asyncResponse = new AsyncResponse(out, MAX_QUEUED);
            EventStream stream = new EventStream(asyncResponse, request, AccessCheck.isWithoutRight(context));
            asyncResponse.done().whenComplete((nothing, failure) -> hub.leave(stream));
            hub.join(stream, lastEventId);
            out.setWriteListener(asyncResponse);
            return asyncResponse.done();
        });
    }

    private static void begin(Context context) {
        context.status(200).contentType("text/event-stream; charset=utf-8").header("Cache-Control", "no-cache");
    }
}
