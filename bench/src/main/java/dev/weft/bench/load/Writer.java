package dev.weft.bench.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Writes group messages. */
final class Writer {
    private final Daemon daemon;
    private final String node;
    private final int bytes;

    Writer(Daemon daemon, String node, int bytes) {
        this.daemon = daemon;
        this.node = node;
        this.bytes = bytes;
    }

    /**
     * Keeps {@code outstanding} requests in flight, sending the next as soon as one is stored.
     *
     * @param together messages per request
     */
    void write(String tag, int count, int outstanding, int together) throws IOException, InterruptedException {
        AtomicInteger next = new AtomicInteger();
        ExecutorService threads = Executors.newFixedThreadPool(outstanding);
        try {
            List<Future<?>> writing = new ArrayList<>();
            for (int i = 0; i < outstanding; i++) {
                writing.add(threads.submit(() -> {
                    try (Poster poster = daemon.poster()) {
                        for (int id = next.getAndAdd(together); id < count; id = next.getAndAdd(together)) {
                            send(poster, tag, id, Math.min(together, count - id));
                        }
                    }
                    return null;
                }));
            }
            for (Future<?> one : writing) {
                one.get();
            }
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        } finally {
            threads.shutdownNow();
        }
    }

    /** Sends messages one at a time at a steady pace; returns how long each took to be stored. */
    List<Long> pace(String tag, int count, long periodMicros) throws IOException {
        List<Long> micros = new ArrayList<>();
        long start = System.nanoTime();
        try (Poster poster = daemon.poster()) {
            for (int id = 0; id < count; id++) {
                Pace.until(start + id * periodMicros * 1_000);
                long before = System.nanoTime();
                send(poster, tag, id, 1);
                micros.add((System.nanoTime() - before) / 1_000);
            }
        }
        return micros;
    }

    private void send(Poster poster, String tag, int first, int count) throws IOException {
        List<String> texts = new ArrayList<>();
        for (int id = first; id < first + count; id++) {
            texts.add(Texts.of(tag, node + "-" + id, System.nanoTime(), bytes));
        }
        poster.send(texts);
    }

    /** Sleeps until a given time. */
    static final class Pace {
        private Pace() {}

        static void until(long nanos) {
            for (long left = nanos - System.nanoTime(); left > 0; left = nanos - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
        }
    }
}
