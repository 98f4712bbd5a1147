package dev.weft.chat.web;

import dev.weft.program.http.EventHistory;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The events queued for one listener. */
final class EventQueue {
    /** Room for a full replay of missed events, plus as many new ones. */
    static final int MAX_WAITING = 2 * EventHistory.CAPACITY;

    private final BlockingQueue<byte[]> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
    private volatile boolean cutOff;

    /** Returns false if the listener is not reading; it is then cut off, and may reconnect to resume. */
    boolean offer(byte[] event) {
        boolean accepted = !cutOff && waiting.offer(event);
        if (!accepted) {
            cutOff = true;
        }
        return accepted;
    }

    boolean isCutOff() {
        return cutOff;
    }

    /** Ends the stream once the queued events are sent. */
    void end() {
        cutOff = true;
    }

    /** The next event; null on timeout. */
    byte @Nullable [] take(long millis) throws InterruptedException {
        return waiting.poll(millis, TimeUnit.MILLISECONDS);
    }
}
