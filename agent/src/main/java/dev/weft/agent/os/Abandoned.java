package dev.weft.agent.os;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Closes the connections to the kernel and to wireguard-go of an agent that starts again. They are opened on demand by
 * many parts, which keep them for as long as they exist. The collector would not do: a thread that is still waiting for
 * a silent router keeps the whole former agent reachable.
 */
public final class Abandoned {
    /** One for each open descriptor, so the process's limit on files bounds them. */
    private static final Set<Connection> OPEN = ConcurrentHashMap.newKeySet();

    private Abandoned() {}

    /** Any thread may close it, also twice, and while it is in use. */
    public interface Connection extends AutoCloseable {
        @Override
        void close();
    }

    public static void opened(Connection connection) {
        OPEN.add(connection);
    }

    public static void closed(Connection connection) {
        OPEN.remove(connection);
    }

    static void closeNow() {
        OPEN.forEach(Connection::close);
    }
}
