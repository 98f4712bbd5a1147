package dev.weft.agent.http.connection;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

/**
 * Sends data to one client as fast as it reads, without blocking a thread. Any thread may offer data; the server's
 * threads signal when the client can take more.
 */
public final class AsyncResponse implements WriteListener {
    private final ServletOutputStream out;
    private final int maxQueued;
    private final Deque<byte[]> queue = new ArrayDeque<>();
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private boolean open;
    private boolean flushDue;
    private boolean ended;
    private boolean failed;

    public AsyncResponse(ServletOutputStream out, int maxQueued) {
        this.out = out;
        this.maxQueued = maxQueued;
    }

    /** Completes when everything was written after {@link #end}, or when the client is gone. Never fails. */
    public CompletableFuture<Void> done() {
        return done;
    }

    /** Queues a piece; returns false if the queue is full because the client reads too slowly. */
    public boolean offer(byte[] piece) {
        synchronized (this) {
            if (queue.size() >= maxQueued) {
                return false;
            }
            if (!failed && !ended) {
                queue.add(piece);
            }
        }
        pump();
        return true;
    }

    /** Marks the end of the response. */
    public void end() {
        synchronized (this) {
            ended = true;
        }
        pump();
    }

    @Override
    public void onWritePossible() {
        synchronized (this) {
            open = true;
        }
        pump();
    }

    @Override
    public void onError(Throwable cause) {
        synchronized (this) {
            fail();
        }
        done.complete(null);
    }

    private void pump() {
        boolean finished;
        synchronized (this) {
            try {
                finished = failed || (open && writeWhatFits());
            } catch (IOException | IllegalStateException e) {
                // The client is gone, so there is nobody to report the error to.
                fail();
                finished = true;
            }
        }
        if (finished) {
            done.complete(null);
        }
    }

    /** Returns true when the response has ended and is fully written. */
    private boolean writeWhatFits() throws IOException {
        while (out.isReady()) {
            byte[] piece = queue.poll();
            if (piece != null) {
                flushDue = true;
                out.write(piece);
            } else if (flushDue) {
                flushDue = false;
                out.flush();
            } else {
                return ended;
            }
        }
        return false;
    }

    private void fail() {
        failed = true;
        queue.clear();
    }
}
