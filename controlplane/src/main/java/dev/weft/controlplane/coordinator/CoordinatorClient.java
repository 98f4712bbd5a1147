package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.coordinator.Outgoing.Answer;
import dev.weft.controlplane.coordinator.Outgoing.Ask;
import dev.weft.controlplane.coordinator.Outgoing.Failure;
import dev.weft.controlplane.coordinator.protocol.Datagram;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NetworkId;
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
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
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

/**
 * A machine's connection to its coordinator. Reports that the machine is alive and keeps the entries of both sides in
 * sync. It retries indefinitely, and never throws because of the coordinator's behavior. One thread drives the core and
 * calls the listener, and a second one makes the rare requests over HTTPS.
 */
public final class CoordinatorClient implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorClient.class);
    private static final int MAX_COMMANDS = 100;
    private static final int SOCKET_BUFFER_BYTES = 256 << 10;
    private static final long LONGEST_WAIT_MILLIS = 1_000;
    private static final long STOP_MILLIS = 5_000;
    private static final long GOODBYE_MILLIS = 1_000;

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

    private CoordinatorClient(
            HttpsLink https, Underlay underlay, ClientCore core, Listener listener, Selector selector) {
        this.https = https;
        this.underlay = underlay;
        this.core = core;
        this.listener = listener;
        this.selector = selector;
        this.published = core.expiringState();
    }

    /** Callbacks run on one of the client's threads, one at a time and in order, and must return quickly. */
    public interface Listener {
        /**
         * Delivers unverified entries that the coordinator has and this machine lacks, in an order in which they can be
         * accepted. Entries that are not accepted are offered again.
         */
        void entries(List<Entry> entries);

        /**
         * Reports which members are alive, suspect or dead according to the heartbeats that the coordinator receives.
         * Called with the full set after every change.
         *
         * @param statuses covers only the members that report to the coordinator, or used to
         * @param asOf when the coordinator reported them, by this machine's clock
         */
        void statuses(Map<NodeId, MemberStatus> statuses, Instant asOf);

        /** Called whenever the phase or text changes. */
        void state(CoordinatorState state);
    }

    /** Starts connecting and returns immediately. */
    public static CoordinatorClient start(
            CoordinatorAddress coordinator,
            Underlay underlay,
            IdentityKeys keys,
            NetworkId network,
            LocalEntries entries,
            Listener listener) {
        Crypto crypto = new BouncyCastleCrypto();
        ClientCore core = new ClientCore(
                coordinator,
                new RegistrationClient(coordinator, keys, network, crypto, entries),
                new EntryExchange(network, entries),
                crypto,
                entries,
                new HashMap<>(),
                Entropy.secure(),
                Clock.system().now());
        HttpsLink https = new HttpsLink(coordinator, underlay);
        try {
            Selector selector = Surroundings.current().sockets().openSelector();
            CoordinatorClient client = new CoordinatorClient(https, underlay, core, listener, selector);
            client.ended = client.turns.start("weft-coordinator-client", client::run);
            return client;
        } catch (IOException e) {
            throw new IllegalStateException("cannot watch sockets: " + e.getMessage(), e);
        }
    }

    /**
     * Compares the entries of both sides without changing either. Takes a few seconds at most.
     *
     * @throws CoordinatorException if the coordinator is unreachable, is not the expected one, or refuses this machine
     */
    public static Preview preview(
            CoordinatorAddress coordinator,
            Underlay underlay,
            IdentityKeys keys,
            NetworkId network,
            LocalEntries entries)
            throws CoordinatorException {
        RegistrationClient registrationClient =
                new RegistrationClient(coordinator, keys, network, new BouncyCastleCrypto(), entries);
        HttpsLink link = new HttpsLink(coordinator, underlay);
        return new Previewer(coordinator, network, entries, link::ask)
                .preview(registrationClient, Clock.system().now());
    }

    /** Returns the current state. Never blocks. */
    public CoordinatorState state() {
        return published.at(Clock.system().now());
    }

    /** Signals that this machine holds entries that the coordinator may lack. Returns immediately. */
    public void entriesChanged() {
        submit(core::entriesChanged);
    }

    /**
     * Like {@link #close}, but first asks the coordinator to stop tracking this machine's liveness. Meant for a machine
     * that switches control planes. Takes one second if the coordinator does not respond.
     */
    public void leave() {
        submit(core::leave);
        Surroundings.current().awaitUnlessInterrupted(goodbye, GOODBYE_MILLIS);
        close();
    }

    /**
     * Stops reporting and waits until the listener is no longer called. From then on, the coordinator sees this machine
     * as silent.
     */
    @Override
    public void close() {
        stopping = true;
        turns.close();
        requests.close();
        selector.wakeup();
        if (!Thread.currentThread().equals(thread)) {
            Surroundings.current().awaitUnlessInterrupted(ended, STOP_MILLIS);
        }
    }

    /** Runs a command on the core's thread. Drops the command if the queue is full. */
    private void submit(Consumer<Moment> command) {
        commands.offer(command);
        selector.wakeup();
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
                    .setMessage("coordinator." + now.phase().word())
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
