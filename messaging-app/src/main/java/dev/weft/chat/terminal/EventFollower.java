package dev.weft.chat.terminal;

import dev.weft.controlplane.time.Backoff;
import dev.weft.program.client.EventReader;
import dev.weft.program.client.EventReader.Event;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.io.InputStream;
import tools.jackson.databind.JsonNode;

/** Follows the daemon's events, and reconnects when the stream ends. */
final class EventFollower implements Runnable {
    private static final long FIRST_PAUSE_MILLIS = 500;
    private static final long LONGEST_PAUSE_MILLIS = 3_000;

    /** Receives the events. Called on the follower's thread. */
    interface Listener {
        /** The stream is open. If it was resumed, nothing was missed; otherwise all state must be reloaded. */
        void opened(boolean resumed) throws InterruptedException;

        void onEvent(String name, JsonNode data) throws InterruptedException;

        /** The stream ended, or could not be opened. */
        void lost(String why) throws InterruptedException;
    }

    /** Sleeps; replaceable so that tests need not wait. */
    interface Pause {
        void sleep(long millis) throws InterruptedException;
    }

    private final DaemonClient client;
    private final Listener listener;
    private final Pause pause;
    private String lastEventId = "";
    private final Backoff backoff = new Backoff(FIRST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS);

    EventFollower(DaemonClient client, Listener listener, Pause pause) {
        this.client = client;
        this.listener = listener;
        this.pause = pause;
    }

    /** Runs until the thread is interrupted. */
    @Override
    public void run() {
        try {
            while (true) {
                listener.lost(follow());
                pause.sleep(backoff.next());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reads one stream to its end; returns why it ended. */
    private String follow() throws InterruptedException {
        try (InputStream stream = client.events(lastEventId)) {
            backoff.reset();
            listener.opened(!lastEventId.isEmpty());
            EventReader events = new EventReader(stream, "the daemon");
            for (Event event = events.next(); event != null; event = events.next()) {
                if (!event.isHeartbeat()) {
                    listener.onEvent(event.name(), Json.tree(event.data()));
                    lastEventId = event.id().isEmpty() ? lastEventId : event.id();
                }
            }
            return "it ended the connection";
        } catch (DaemonException e) {
            return String.valueOf(e.getMessage());
        } catch (IOException e) {
            return "the connection broke";
        }
    }
}
