package dev.weft.controlplane.coordinator.service;

import dev.weft.controlplane.coordinator.protocol.Datagram;
import dev.weft.controlplane.coordinator.service.core.CoordinatorCore;
import dev.weft.controlplane.coordinator.service.core.Effects;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Loops;
import dev.weft.controlplane.time.Moment;
import dev.weft.controlplane.udp.AddressSockets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * The single thread that drives the core. It passes in datagrams, requests and the time, then stores and sends the
 * core's output.
 */
final class ServiceLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorService.class);
    private static final int MAX_REQUESTS = 1_000;

    /** The per-turn limits keep requests from delaying reports, and a flood of datagrams from delaying requests. */
    private static final int MAX_DATAGRAMS_PER_TURN = 2_000;

    private static final int MAX_REQUESTS_PER_TURN = 4;
    private static final int SOCKET_BUFFER_BYTES = 4 << 20;
    private static final long STOP_MILLIS = 5_000;

    private final DatagramChannel channel;
    private final Selector selector;
    private final AddressSockets addresses;
    private final CoordinatorCore core;
    private final Stores stores;
    private final BlockingQueue<Runnable> requests = new ArrayBlockingQueue<>(MAX_REQUESTS);
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(Datagram.MAX_BYTES + 1);
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private final Loops loops = new Loops();
    private final Loops.Loop reports = loops.open("reports");
    private final Loops.Loop answers = loops.open("answers");
    private final Thread thread;
    private volatile boolean stopping;

    private ServiceLoop(DatagramChannel channel, Selector selector, CoordinatorCore core, Stores stores)
            throws IOException {
        this.channel = channel;
        this.addresses =
                new AddressSockets(selector, (InetSocketAddress) channel.getLocalAddress(), SOCKET_BUFFER_BYTES);
        this.selector = selector;
        this.core = core;
        this.stores = stores;
        this.thread = new Thread(this::run, "weft-coordinator");
    }

    static ServiceLoop start(InetSocketAddress listen, CoordinatorCore core, Stores stores) {
        try {
            DatagramChannel channel = DatagramChannel.open();
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BUFFER_BYTES);
            channel.setOption(StandardSocketOptions.SO_SNDBUF, SOCKET_BUFFER_BYTES);
            channel.bind(listen);
            // Only after binding, so that a port in use is still refused.
            channel.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            Selector selector = Selector.open();
            channel.register(selector, SelectionKey.OP_READ);
            ServiceLoop loop = new ServiceLoop(channel, selector, core, stores);
            loop.thread.start();
            return loop;
        } catch (IOException e) {
            throw CoordinatorService.cannotListen("UDP", listen, e);
        }
    }

    /** The parts that go on after a failure. Any other failure ends the coordinator. */
    Loops loops() {
        return loops;
    }

    /** The address that the loop listens on. */
    InetSocketAddress address() {
        try {
            return (InetSocketAddress) channel.getLocalAddress();
        } catch (IOException e) {
            throw new StoreException("the coordinator's port is closed: " + e.getMessage(), e);
        }
    }

    /** Completes with the reason when the loop ends; empty when it was stopped. */
    CompletableFuture<String> ended() {
        return ended;
    }

    /** Runs the function on the core's thread, and completes once all its effects are stored. */
    <T> CompletableFuture<T> ask(Function<Moment, T> question) {
        CompletableFuture<T> result = new CompletableFuture<>();
        boolean accepted = !stopping
                && requests.offer(() -> {
                    try {
                        T value = question.apply(Clock.system().now());
                        carryOut();
                        result.complete(value);
                    } catch (RuntimeException e) {
                        LOG.error("request.failed", e);
                        result.completeExceptionally(e);
                    }
                });
        if (!accepted) {
            result.completeExceptionally(new RejectedExecutionException("the coordinator is stopping or overloaded"));
        }
        selector.wakeup();
        return result;
    }

    private void run() {
        String reason = "";
        try {
            while (!stopping) {
                turn();
            }
        } catch (IOException | RuntimeException | Error e) {
            // Catch Errors too, so that no machine relies on a coordinator whose loop has died.
            LOG.error("coordinator.failed", e);
            reason = "the coordinator failed: " + e;
        } finally {
            stopping = true;
            closeQuietly();
            ended.complete(reason);
        }
    }

    private void turn() throws IOException {
        if (requests.isEmpty()) {
            selector.select(CoordinatorCore.WAKE_MILLIS);
        } else {
            selector.selectNow();
        }
        core.checkForStall(Clock.system().now());
        receive(null);
        for (SelectionKey key : selector.selectedKeys()) {
            if (key.attachment() instanceof AddressSockets.Bound bound) {
                receive(bound);
            }
        }
        selector.selectedKeys().clear();
        addresses.maintain(Clock.system().monotonicMillis());
        Runnable request;
        for (int done = 0; done < MAX_REQUESTS_PER_TURN && (request = requests.poll()) != null; done++) {
            request.run();
        }
        core.wake(Clock.system().now());
        carryOut();
    }

    /** Unlike a node's sockets, carries out each step before reading the next datagram. */
    private void receive(AddressSockets.@Nullable Bound bound) throws IOException {
        Moment now = Clock.system().now();
        for (int i = 0; i < MAX_DATAGRAMS_PER_TURN; i++) {
            buffer.clear();
            InetSocketAddress from = (InetSocketAddress) (bound == null ? channel : bound.channel()).receive(buffer);
            if (from == null) {
                return;
            }
            byte[] datagram = new byte[buffer.flip().remaining()];
            buffer.get(datagram);
            addresses.received(from, bound, now.millis());
            try {
                core.receive(datagram, from, now);
                reports.worked();
            } catch (RuntimeException e) {
                // One machine's datagram must not take down the whole service.
                core.effects().count("refused.failed");
                LOG.error("datagram.failed", e);
                reports.failed(e);
            }
            carryOut();
        }
    }

    /** Stores before sending, so that anything a machine has been told survives a crash of this process. */
    private void carryOut() {
        Effects.Step step = core.effects().take();
        String storeFailure = stores.write(step, Clock.system().monotonicMillis());
        if (!storeFailure.equals(core.storeFailure())) {
            LOG.atWarn()
                    .setMessage(storeFailure.isEmpty() ? "store.well-again" : "store.troubled")
                    .addKeyValue("reason", storeFailure)
                    .log();
            core.setStoreFailure(storeFailure);
        }
        for (Effects.Send send : step.sends()) {
            try {
                if (!addresses.send(send.datagram(), send.to(), Clock.system().monotonicMillis())) {
                    channel.send(ByteBuffer.wrap(send.datagram()), send.to());
                }
                answers.worked();
            } catch (IOException | RuntimeException e) {
                // For example, no route back. Treat it as a lost datagram.
                core.effects().count("datagrams.unsendable");
                answers.failed(e);
            }
        }
        step.lines().forEach(ServiceLoop::log);
    }

    private static void log(Effects.Line line) {
        LoggingEventBuilder event = line.isWarning() ? LOG.atWarn() : LOG.atInfo();
        event = event.setMessage(line.event());
        for (int i = 0; i + 1 < line.fields().size(); i += 2) {
            event = event.addKeyValue(
                    line.fields().get(i).toString(), line.fields().get(i + 1));
        }
        event.log();
    }

    private void closeQuietly() {
        try (stores;
                selector;
                addresses;
                channel) {
            LOG.atInfo().setMessage("coordinator.stopped").log();
        } catch (IOException | StoreException e) {
            LOG.warn("close.failed", e);
        }
    }

    @Override
    public void close() {
        stopping = true;
        selector.wakeup();
        try {
            thread.join(STOP_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
