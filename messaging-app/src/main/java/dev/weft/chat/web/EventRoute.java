package dev.weft.chat.web;

import dev.weft.chat.ChatDaemon;
import dev.weft.program.http.Problem;
import io.javalin.http.Context;
import jakarta.servlet.ServletOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Serves the event stream. Each listener occupies a server thread while connected, so only a few are allowed. */
final class EventRoute {
    static final int MAX_LISTENERS = 16;
    static final String TYPE = "text/event-stream; charset=utf-8";

    private static final long HEARTBEAT_MILLIS = 10_000;
    /** How often to check for a cut-off listener or a daemon shutdown. */
    private static final long POLL_MILLIS = 500;

    private static final byte[] HEARTBEAT = ": still here\n\n".getBytes(StandardCharsets.UTF_8);

    private final ChatDaemon daemon;
    private final EventHub hub;
    private final AtomicInteger listeners = new AtomicInteger();
    private final Set<EventQueue> queues = ConcurrentHashMap.newKeySet();

    EventRoute(ChatDaemon daemon, EventHub hub) {
        this.daemon = daemon;
        this.hub = hub;
    }

    void listen(Context context) throws IOException {
        if (listeners.incrementAndGet() > MAX_LISTENERS) {
            listeners.decrementAndGet();
            throw new Problem(
                    503, MAX_LISTENERS + " pages and terminals are connected already, which is the maximum; close one");
        }
        EventQueue queue = new EventQueue();
        queues.add(queue);
        try {
            String lastEventId = context.header("Last-Event-ID");
            // Subscribe before sending the headers, so that no event is missed in between.
            Answers.await(daemon.ask(chat -> {
                hub.join(queue, lastEventId, chat);
                return true;
            }));
            context.status(200).contentType(TYPE).header("Cache-Control", "no-store");
            streamEvents(queue, context.res().getOutputStream());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            queue.end();
            queues.remove(queue);
            listeners.decrementAndGet();
            daemon.ask(chat -> {
                hub.leave(queue);
                return true;
            });
        }
    }

    private void streamEvents(EventQueue queue, ServletOutputStream out) throws IOException, InterruptedException {
        out.write(HEARTBEAT);
        out.flush();
        long silentMillis = 0;
        while (true) {
            byte[] event = queue.take(POLL_MILLIS);
            if (event == null) {
                if (queue.isCutOff()) {
                    return;
                }
                silentMillis += POLL_MILLIS;
                if (silentMillis < HEARTBEAT_MILLIS) {
                    continue;
                }
                if (!isChatAnswering()) {
                    return;
                }
                event = HEARTBEAT;
            }
            silentMillis = 0;
            out.write(event);
            out.flush();
        }
    }

    /** A heartbeat vouches for the owner thread too. Asking it also brings the warnings up to date. */
    private boolean isChatAnswering() {
        try {
            return Answers.await(daemon.ask(chat -> {
                hub.settle(chat);
                return true;
            }));
        } catch (Problem e) {
            return false;
        }
    }

    void end() {
        queues.forEach(EventQueue::end);
    }
}
