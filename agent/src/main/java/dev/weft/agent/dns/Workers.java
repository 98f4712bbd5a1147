package dev.weft.agent.dns;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/** Runs each blocking task, a connection or a forwarded query, on its own thread. No client can take them all. */
final class Workers {
    static final int MAX_THREADS = 128;
    static final int MAX_THREADS_PER_CLIENT = 32;

    private final Map<InetAddress, Integer> byClient = new HashMap<>();
    private int running;

    /** Returns false, without running the task, if there is no room for it. */
    synchronized boolean start(InetAddress client, Runnable task) {
        if (running >= MAX_THREADS || byClient.getOrDefault(client, 0) >= MAX_THREADS_PER_CLIENT) {
            return false;
        }
        Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } finally {
                        ended(client);
                    }
                },
                "dns-worker");
        thread.setDaemon(true);
        thread.start();
        running++;
        byClient.merge(client, 1, Integer::sum);
        return true;
    }

    private synchronized void ended(InetAddress client) {
        running--;
        byClient.computeIfPresent(client, (same, count) -> count == 1 ? null : count - 1);
    }
}
