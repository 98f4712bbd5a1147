package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.coordinator.Outgoing.Answer;
import dev.weft.controlplane.coordinator.protocol.Datagram;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Moment;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Thousands of clients of one coordinator on one thread, each with its own socket. */
public final class BenchMachines implements AutoCloseable {
    private static final int HTTPS_THREADS = 8;
    private static final long TURN_MILLIS = 2;

    public final List<BenchMachine> machines = new ArrayList<>();
    private final BenchNetwork network;
    private final HttpsLink https;
    private final ExecutorService requests = Executors.newFixedThreadPool(HTTPS_THREADS);
    private final Queue<Runnable> answers = new ConcurrentLinkedQueue<>();
    private final Selector selector;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(Datagram.MAX_BYTES + 1);

    /** One client. */
    public static final class BenchMachine {
        public final NodeId id;
        final ClientCore core;
        final DatagramChannel channel;
        public boolean isKilled = true;
        /** The member statuses that this machine last received from the coordinator. */
        public Map<NodeId, MemberStatus> statuses = Map.of();

        BenchMachine(NodeId id, ClientCore core, DatagramChannel channel) {
            this.id = id;
            this.core = core;
            this.channel = channel;
        }

        public CoordinatorState state() {
            return core.state();
        }
    }

    public BenchMachines(BenchNetwork network, CoordinatorAddress address, InetSocketAddress coordinator)
            throws IOException {
        this.network = network;
        this.https = new HttpsLink(address, Underlay.SYSTEM);
        this.selector = Selector.open();
        Map<NodeId, Integer> indexes = new HashMap<>();
        network.authors.forEach(author -> indexes.put(author.id, indexes.size()));
        for (int i = 0; i < network.authors.size(); i++) {
            var author = network.authors.get(i);
            ClientCore core = new ClientCore(
                    address,
                    new RegistrationClient(address, author.keys, network.network, network.crypto, network),
                    new EntryExchange(network.network, network),
                    network.crypto,
                    network,
                    new BenchStatuses(indexes),
                    new Random(i),
                    Clock.system().now());
            DatagramChannel channel = DatagramChannel.open();
            channel.configureBlocking(false);
            channel.connect(coordinator);
            BenchMachine machine = new BenchMachine(author.id, core, channel);
            channel.register(selector, SelectionKey.OP_READ, machine);
            machines.add(machine);
        }
    }

    /** Runs one round of due work on all machines. */
    public void turn() throws IOException {
        selector.select(TURN_MILLIS);
        for (SelectionKey key : selector.selectedKeys()) {
            receive((BenchMachine) key.attachment());
        }
        selector.selectedKeys().clear();
        for (Runnable answer = answers.poll(); answer != null; answer = answers.poll()) {
            answer.run();
        }
        Moment now = Clock.system().now();
        for (BenchMachine machine : machines) {
            if (!machine.isKilled && now.millis() >= machine.core.nextWakeMillis()) {
                machine.core.wake(now);
                carryOut(machine);
            }
        }
    }

    private void receive(BenchMachine machine) throws IOException {
        while (true) {
            buffer.clear();
            try {
                if (machine.channel.read(buffer) <= 0) {
                    return;
                }
            } catch (IOException e) {
                // The coordinator is not listening at the moment.
                return;
            }
            byte[] datagram = new byte[buffer.flip().remaining()];
            buffer.get(datagram);
            if (!machine.isKilled) {
                machine.core.receive(datagram, Clock.system().now());
                carryOut(machine);
            }
        }
    }

    private void carryOut(BenchMachine machine) {
        Outgoing.Step step = machine.core.takeStep();
        step.datagrams().forEach(datagram -> send(machine, datagram));
        network.take(step.entries());
        if (step.statuses() != null) {
            machine.statuses = step.statuses();
        }
        Outgoing.Ask ask = step.ask();
        if (ask != null) {
            requests.execute(() -> {
                Answer answer = https.ask(ask);
                answers.add(() -> {
                    machine.core.answered(answer, Clock.system().now());
                    carryOut(machine);
                });
            });
        }
    }

    private static void send(BenchMachine machine, byte[] datagram) {
        try {
            machine.channel.write(ByteBuffer.wrap(datagram));
        } catch (IOException e) {
            // The coordinator is not listening at the moment; the next report retries.
            return;
        }
    }

    @Override
    public void close() {
        requests.shutdownNow();
        try (selector) {
            for (BenchMachine machine : machines) {
                machine.channel.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
