package dev.weft.agent.http.event;

import dev.weft.agent.http.connection.AsyncResponse;
import dev.weft.agent.http.connection.SlowClients;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;

/**
 * One listener, as the hub sees it.
 *
 * @param isWithoutRight whether it may learn only who is up
 */
record EventStream(AsyncResponse response, HttpServletRequest request, boolean isWithoutRight) {
    /** Queues bytes to send; returns false if the listener has fallen behind. */
    boolean offer(byte[] bytes) {
        return response.offer(bytes);
    }

    void end() {
        response.end();
    }

    /** Closes the connection of a listener that stopped reading. */
    void drop() {
        SlowClients.close(request);
        response.onError(new IOException("the listener does not read"));
    }
}
