package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.coordinator.CoordinatorClient.Listener;
import dev.weft.controlplane.coordinator.Outgoing.Answer;
import dev.weft.controlplane.coordinator.Outgoing.Ask;
import dev.weft.controlplane.coordinator.Outgoing.Failure;
import dev.weft.controlplane.coordinator.protocol.Datagram;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Loops;
import dev.weft.controlplane.time.Moment;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives a client's core: one thread for datagrams and the listener, a second one for the rare requests over HTTPS. */
final class ClientLoop {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorClient.class);
    private static final int MAX_COMMANDS = 100;
    private static final int SOCKET_BUFFER_BYTES = 256 << 10;
    private static final long LONGEST_WAIT_MILLIS = 1_000;
    private static final long STOP_MILLIS = 5_000;

    private final HttpsLink https;
    private final Underlay underlay;
    private final ClientCore core;
    private final Listener listener;
    private final Selector selector;
    private final BlockingQueue<Consumer<Moment>> commands = new ArrayBlockingQueue<>(MAX_COMMANDS);

    private final ByteBuffer buffer = ByteBuffer.allocate(Datagram.MAX_BYTES + 1);
    private final CompletableFuture<Void> goodbye = new CompletableFuture<>();
    private final Loops.Loop turns = Loops.ofProcess().open("coordinator");
    private final Loops.Loop requests = Loops.ofProcess().open("coordinator-requests");
    private final ExecutorService asking = Surroundings.current().pool("weft-coordinator-https", 1);
    private volatile CompletableFuture<Void> ended = CompletableFuture.completedFuture(null);
    private volatile @Nullable Thread thread;
    private @Nullable DatagramChannel channel;
    private @Nullable InetSocketAddress connectedTo;
    private volatile boolean stopping;
    private volatile CoordinatorStateTracker.Expiring published;

    private ClientLoop(HttpsLink https, Underlay underlay, ClientCore core, Listener listener, Selector selector) {
        this.https = https;
        this.underlay = underlay;
        this.core = core;
        this.listener = listener;
        this.selector = selector;
        this.published = core.expiringState();
    }

    static ClientLoop start(HttpsLink https, Underlay underlay, ClientCore core, Listener listener) {
        try {
            ClientLoop loop = new ClientLoop(
                    https,
                    underlay,
                    core,
                    listener,
                    Surroundings.current().sockets().openSelector());
            loop.ended = loop.turns.start("weft-coordinator-client", loop::run);
            return loop;
        } catch (IOException e) {
            throw new IllegalStateException("cannot watch sockets: " + e.getMessage(), e);
        }
    }

    CoordinatorState state() {
        return published.at(Clock.system().now());
    }

    /** Runs a command on the core's thread. Drops the command if the queue is full. */
    void submit(Consumer<Moment> command) {
        commands.offer(command);
        selector.wakeup();
    }

    ClientCore core() {
        return core;
    }

    /** Notifies the coordinator that this machine is leaving it, and waits for confirmation. */
    void leave(long atMostMillis) {
        submit(core::leave);
        Surroundings.current().awaitUnlessInterrupted(goodbye, atMostMillis);
    }

    void stop() {
        stopping = true;
        turns.close();
        requests.close();
        selector.wakeup();
        if (!Thread.currentThread().equals(thread)) {
            Surroundings.current().awaitUnlessInterrupted(ended, STOP_MILLIS);
        }
    }

    private void request(Ask ask) {
        Answer answer = answer(ask);
        try {
            commands.put(now -> {
                if (ask.path().equals(RegistrationClient.PATH)) {
                    // Responses may have stopped because this machine's address no longer matches the socket's.
                    connectedTo = null;
                }
                core.answered(answer, now);
            });
            selector.wakeup();
        } catch (InterruptedException e) {
            // The loop has ended.
            Thread.currentThread().interrupt();
        }
    }

    private Answer answer(Ask ask) {
        try {
            Answer answer = https.ask(ask);
            requests.worked();
            return answer;
        } catch (RuntimeException e) {
            LOG.error("coordinator.request-failed", e);
            requests.failed(e);
            return Answer.none(Failure.UNREACHABLE, String.valueOf(e.getMessage()));
        }
    }

    private void run() {
        thread = Thread.currentThread();
        listener.state(published.state());
        while (!stopping) {
            if (!turns.run(this::turn) && !stopping) {
                // Waiting on the selector would return at once while a datagram is unread.
                Surroundings.current().pause(LONGEST_WAIT_MILLIS);
            }
        }
        asking.shutdownNow();
        IOUtils.closeQuietly(channel, selector);
    }

    private void turn() {
        long wait = core.nextWakeMillis() - Clock.system().monotonicMillis();
        try {
            if (wait > 0 && commands.isEmpty()) {
                selector.select(Math.min(wait, LONGEST_WAIT_MILLIS));
            } else {
                selector.selectNow();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        selector.selectedKeys().clear();
        receive();
        Consumer<Moment> command;
        while ((command = commands.poll()) != null) {
            command.accept(Clock.system().now());
        }
        core.wake(Clock.system().now());
        carryOut();
    }

    private void receive() {
        DatagramChannel open = channel;
        while (open != null) {
            buffer.clear();
            try {
                if (open.read(buffer) <= 0) {
                    return;
                }
            } catch (IOException e) {
                // The host reports that the port is closed. The coordinator is down, which its silence also shows.
                return;
            }
            byte[] datagram = new byte[buffer.flip().remaining()];
            buffer.get(datagram);
            core.receive(datagram, Clock.system().now());
        }
    }

    private void carryOut() {
        if (core.isGone()) {
            goodbye.complete(null);
        }
        Outgoing.Step step = core.takeStep();
        for (byte[] datagram : step.datagrams()) {
            send(datagram);
        }
        Ask ask = step.ask();
        if (ask != null) {
            // At most one request is ever pending.
            asking.execute(() -> request(ask));
        }
        if (!step.entries().isEmpty()) {
            listener.entries(step.entries());
        }
        CoordinatorState now = core.state();
        Map<NodeId, MemberStatus> statuses = step.statuses();
        if (statuses != null) {
            listener.statuses(Map.copyOf(statuses), Clock.system().instant());
        }
        CoordinatorState before = published.state();
        boolean isOther = now.phase() != before.phase() || !now.text().equals(before.text());
        published = core.expiringState();
        if (isOther) {
            LOG.atInfo()
                    .setMessage("coordinator."
                            + now.phase()
                                    .name()
                                    .toLowerCase(java.util.Locale.ROOT)
                                    .replace('_', '-'))
                    .addKeyValue("note", now.text())
                    .log();
            listener.state(now);
        }
    }

    /** A datagram that cannot be sent is a lost one, and the rest of its step still has to be carried out. */
    private void send(byte[] datagram) {
        InetSocketAddress address = https.reached();
        if (address == null) {
            return;
        }
        try {
            DatagramChannel open = channel;
            if (open == null || !address.equals(connectedTo)) {
                open = connect(address);
            }
            open.write(ByteBuffer.wrap(datagram));
        } catch (IOException e) {
            // No route, or this machine has lost the address: send the next report from a new socket.
            connectedTo = null;
        }
    }

    private DatagramChannel connect(InetSocketAddress address) throws IOException {
        DatagramChannel former = channel;
        channel = null;
        if (former != null) {
            former.close();
        }
        DatagramChannel open = underlay.udpChannel();
        try {
            open.configureBlocking(false);
            open.setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BUFFER_BYTES);
            open.connect(address);
            open.register(selector, SelectionKey.OP_READ);
        } catch (IOException | RuntimeException e) {
            open.close();
            throw e;
        }
        channel = open;
        connectedTo = address;
        return open;
    }
}
