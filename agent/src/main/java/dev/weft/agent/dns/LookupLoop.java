package dev.weft.agent.dns;

import dev.weft.agent.os.ClientSocket;
import dev.weft.agent.os.Host;
import dev.weft.agent.os.SocketWatch;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Loops;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out any number of {@link Lookup}s on one thread. A query that waits costs a socket or two. */
final class LookupLoop implements AutoCloseable {
    /** Each may hold a response of 64 KiB. Further attempts wait for their connection. */
    static final int MAX_STREAMS = 256;

    static final int MAX_TASKS = 2_048;

    /** So that a flood of queries does not keep the responses waiting. */
    private static final int MAX_TASKS_IN_A_ROW = 64;

    private static final int MAX_UDP_BYTES = 4_096;
    private static final Logger LOG = LoggerFactory.getLogger(LookupLoop.class);

    private final Clock clock;
    private final SocketWatch watch = Host.current().newWatch();
    private final Queue<Runnable> tasks = new ArrayBlockingQueue<>(MAX_TASKS);
    private final Set<Running> running = new LinkedHashSet<>();
    private int streams;
    private volatile boolean closed;

    /** Only the loop with a thread of its own counts for the agent's health. */
    private Loops.Loop answers = new Loops().open("dns-answers");

    private LookupLoop(Clock clock) throws IOException {
        this.clock = clock;
    }

    /** A loop with a thread of its own. */
    static LookupLoop inBackground(Clock clock) throws IOException {
        LookupLoop loop = new LookupLoop(clock);

        loop.answers = Loops.ofProcess().open("dns-answers");
        loop.answers.start("dns-lookups", () -> loop.run(false));
        return loop;
    }

    /** Carries these out side by side on the caller's thread. */
    static void complete(List<Lookup> lookups, Clock clock) {
        try {
            LookupLoop loop = new LookupLoop(clock);
            lookups.forEach(lookup -> loop.start(lookup, () -> {}));
            loop.run(true);
        } catch (IOException e) {
            LOG.debug("cannot wait for DNS servers", e);
        }
    }

    /** Runs the task on the loop's thread; false if too many are waiting for that. */
    boolean submit(Runnable task) {
        boolean isTaken = tasks.offer(task);
        watch.wake();
        return isTaken;
    }

    /** For the loop's thread, which also runs {@code whenOver}. */
    void start(Lookup lookup, Runnable whenOver) {
        Running started = new Running(lookup, whenOver);
        running.add(started);
        started.guarded(started::proceed);
    }

    private void run(boolean untilIdle) {
        try (watch) {
            while (!closed && !(untilIdle && running.isEmpty())) {
                receive();
                for (Running each : List.copyOf(running)) {
                    each.guarded(each::advance);
                }
                for (int i = 0; i < MAX_TASKS_IN_A_ROW && !tasks.isEmpty(); i++) {
                    runTask(tasks.remove());
                }
            }
        } finally {
            running.forEach(Running::hangUp);
        }
    }

    private void runTask(Runnable task) {
        try {
            task.run();
            answers.worked();
        } catch (RuntimeException e) {
            LOG.debug("cannot answer a DNS question", e);
            answers.failed(e);
        }
    }

    private void receive() {
        List<ClientSocket> sockets = new ArrayList<>();
        List<Running> owners = new ArrayList<>();
        long now = clock.monotonicMillis();
        long due = tasks.isEmpty() ? Long.MAX_VALUE : now;
        for (Running each : running) {
            for (ClientSocket socket : new @Nullable ClientSocket[] {each.udp, each.tcp}) {
                if (socket != null) {
                    sockets.add(socket);
                    owners.add(each);
                }
            }
            due = Math.min(due, each.attempt == null ? now : each.attempt.dueMillis(streams < MAX_STREAMS));
        }
        try {
            BitSet ready =
                    watch.await(sockets, due == Long.MAX_VALUE ? SocketWatch.FOREVER : (int) Math.max(0, due - now));
            ready.stream()
                    .forEach(i -> owners.get(i).guarded(() -> owners.get(i).take(sockets.get(i))));
        } catch (IOException e) {
            LOG.debug("cannot wait for DNS servers", e);
            List.copyOf(running).forEach(Running::end);
        }
    }

    @Override
    public void close() {
        closed = true;
        watch.wake();
    }

    /** A look-up with the sockets of its current attempt. */
    private final class Running {
        private final Lookup lookup;
        private final Runnable whenOver;
        private @Nullable Attempt attempt;
        private @Nullable ClientSocket udp;
        private @Nullable ClientSocket tcp;
        private TcpMessage incoming = new TcpMessage(TcpMessage.MAX_BYTES);

        Running(Lookup lookup, Runnable whenOver) {
            this.lookup = lookup;
            this.whenOver = whenOver;
        }

        /** A fault in one look-up must not end the machine's DNS. */
        void guarded(Runnable action) {
            try {
                action.run();
            } catch (RuntimeException e) {
                LOG.debug("cannot pass a DNS question on", e);
                end();
            }
        }

        void proceed() {
            hangUp();
            attempt = lookup.proceed(clock.monotonicMillis());
            if (attempt == null) {
                end();
            }
            advance();
        }

        void advance() {
            while (attempt != null) {
                Attempt current = attempt;
                Attempt.Step step = current.next(clock.monotonicMillis(), streams < MAX_STREAMS);
                if (step == Attempt.Step.WAIT) {
                    return;
                } else if (step == Attempt.Step.GIVE_UP) {
                    lookup.gaveUp(current);
                    proceed();
                } else {
                    send(current, step == Attempt.Step.OPEN_STREAM);
                }
            }
        }

        private void send(Attempt current, boolean byTcp) {
            try {
                if (byTcp) {
                    tcp = current.turn.open(true);
                    streams++;
                    incoming = new TcpMessage(TcpMessage.MAX_BYTES);
                } else {
                    udp = udp == null ? current.turn.open(false) : udp;
                    udp.send(lookup.query);
                }
            } catch (IOException e) {
                fail(current, byTcp, e);
            }
        }

        void take(ClientSocket socket) {
            Attempt current = attempt;
            boolean byTcp = socket.equals(tcp);
            if (current == null || !(byTcp || socket.equals(udp))) {
                return;
            }
            try {
                Optional<byte[]> message = byTcp ? converse(socket) : Optional.of(socket.receive(MAX_UDP_BYTES));
                if (message.isPresent() && lookup.received(current, message.get(), byTcp)) {
                    proceed();
                } else if (message.isPresent() && byTcp) {
                    throw new IOException("the response does not match the query");
                }
            } catch (IOException e) {
                fail(current, byTcp, e);
            }
        }

        private Optional<byte[]> converse(ClientSocket socket) throws IOException {
            if (socket.awaitsFirstMessage()) {
                socket.send(TcpMessage.framed(lookup.query));
                return Optional.empty();
            }
            return incoming.read(space -> space.put(socket.receive(space.remaining())));
        }

        private void fail(Attempt current, boolean byTcp, IOException cause) {
            hangUp(byTcp);
            current.failed(byTcp, String.valueOf(cause.getMessage()));
        }

        void end() {
            hangUp();
            attempt = null;
            if (running.remove(this)) {
                runTask(whenOver);
            }
        }

        void hangUp() {
            hangUp(false);
            hangUp(true);
        }

        private void hangUp(boolean byTcp) {
            if (byTcp && tcp != null) {
                tcp.close();
                tcp = null;
                streams--;
            } else if (!byTcp && udp != null) {
                udp.close();
                udp = null;
            }
        }
    }
}
