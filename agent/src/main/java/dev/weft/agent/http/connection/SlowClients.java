package dev.weft.agent.http.connection;

import dev.weft.controlplane.time.Clock;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Closes connections whose request does not arrive, or whose response is not read, in time. Otherwise a client that
 * sends an occasional byte would keep its connection forever, and a few such clients would lock everyone out.
 */
public final class SlowClients extends Handler.Wrapper {
    public static final long REQUEST_WITHIN_MILLIS = 10_000;
    static final long ANSWER_WITHIN_MILLIS = 60_000;

    private static final String ATTRIBUTE = SlowClients.class.getName();

    private enum Phase {
        /** Waiting for the first or next request. */
        ASKING,
        ANSWERING,
        /** Waiting for a decision, or streaming events, whose queue detects a client that stops reading. */
        UNTIMED
    }

    private record State(Phase phase, long sinceMillis) {}

    private final Clock clock;
    private final long requestWithinMillis;
    private final Map<EndPoint, State> connections = new ConcurrentHashMap<>();
    private volatile Runnable openedListener = () -> {};

    public SlowClients(Clock clock, long requestWithinMillis) {
        this.clock = clock;
        this.requestWithinMillis = requestWithinMillis;
    }

    /** A listener that tracks every connection of a connector. */
    public Connection.Listener connections() {
        return new Connection.Listener() {
            @Override
            public void onOpened(Connection connection) {
                connections.put(connection.getEndPoint(), new State(Phase.ASKING, clock.monotonicMillis()));
                openedListener.run();
            }

            @Override
            public void onClosed(Connection connection) {
                connections.remove(connection.getEndPoint());
            }
        };
    }

    /** Sets the listener for new connections; it must not block. */
    public void onOpened(Runnable listener) {
        openedListener = listener;
    }

    /** Called once the whole request has arrived. */
    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        EndPoint connection = request.getConnectionMetaData().getConnection().getEndPoint();
        enter(connection, Phase.ANSWERING);
        request.setAttribute(ATTRIBUTE, connection);
        Request.addCompletionListener(request, failure -> enter(connection, Phase.ASKING));
        return super.handle(request, response, callback);
    }

    private void enter(EndPoint connection, Phase phase) {
        connections.computeIfPresent(connection, (same, before) -> new State(phase, clock.monotonicMillis()));
    }

    /** Exempts this request's response from the time limit. */
    public void suspendLimit(HttpServletRequest request) {
        if (request.getAttribute(ATTRIBUTE) instanceof EndPoint connection) {
            enter(connection, Phase.UNTIMED);
        }
    }

    /** Gives the client its whole time to read the response, from now. */
    public void resumeLimit(HttpServletRequest request) {
        if (request.getAttribute(ATTRIBUTE) instanceof EndPoint connection) {
            enter(connection, Phase.ANSWERING);
        }
    }

    /** Closes this request's connection. */
    public static void close(HttpServletRequest request) {
        if (request.getAttribute(ATTRIBUTE) instanceof EndPoint connection) {
            connection.close();
        }
    }

    /**
     * Closes connections that have timed out. Call about once a second while there are connections.
     *
     * @param lacksThreads whether a whole request may be waiting for a thread to read it, which is not its client's
     *     fault
     */
    public void closeSlow(boolean lacksThreads) {
        long now = clock.monotonicMillis();
        connections.forEach((connection, state) -> {
            if (lacksThreads && state.phase() == Phase.ASKING) {
                connections.replace(connection, state, new State(Phase.ASKING, now));
            } else if (isOver(state, now)) {
                connection.close();
            }
        });
    }

    private boolean isOver(State state, long now) {
        return switch (state.phase()) {
            case ASKING -> now - state.sinceMillis() > requestWithinMillis;
            case ANSWERING -> now - state.sinceMillis() > ANSWER_WITHIN_MILLIS;
            case UNTIMED -> false;
        };
    }

    public int count() {
        return connections.size();
    }
}
