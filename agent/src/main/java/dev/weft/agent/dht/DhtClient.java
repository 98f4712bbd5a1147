package dev.weft.agent.dht;

import dev.weft.agent.os.LineFile;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs lookups on the caller's thread. Between calls it has no socket, thread or timer, only its cache of nodes. */
public final class DhtClient {
    /** How many requests run side by side. More would look like a flood to the nodes at which they all begin. */
    public static final int MAX_PARALLEL_REQUESTS = 8;

    private static final int MAX_BOOTSTRAP_NODES = 8;
    /** Asking the bootstrap nodes now and then frees a cache that liars have filled. */
    private static final long BOOTSTRAP_INTERVAL_MILLIS = 3_600_000;

    private static final long SAVE_INTERVAL_MILLIS = 3_600_000;
    private static final int MAX_DATAGRAMS_PER_TURN = 256;
    private static final Logger LOG = LoggerFactory.getLogger(DhtClient.class);

    private final Supplier<List<Endpoint>> bootstrapSource;
    private final Predicate<InetAddress> isInMesh;
    private final LineFile file;
    private final Underlay underlay;
    private final Crypto crypto;
    private final Clock clock;
    private final RandomGenerator random;
    private final GoodNodes good = new GoodNodes();

    private List<Endpoint> bootstrap = List.of();
    private long nextBootstrapMillis = Long.MIN_VALUE;
    private long nextSaveMillis = Long.MIN_VALUE;
    private volatile List<Endpoint> reflectors = List.of();

    /**
     * Creates a client, which contacts nobody yet.
     *
     * @param bootstrapSource the first nodes to ask; called only when they are needed, and may block to resolve names
     * @param isInMesh the addresses of the mesh and its routes, to which no node may send the client; private and
     *     reserved ranges and the machine's own networks are refused anyway
     * @param file keeps the good nodes, so that the next client finds the DHT even if no bootstrap node answers
     * @param random a secure source
     */
    public DhtClient(
            Supplier<List<Endpoint>> bootstrapSource,
            Predicate<InetAddress> isInMesh,
            LineFile file,
            Underlay underlay,
            Crypto crypto,
            Clock clock,
            RandomGenerator random) {
        this.bootstrapSource = bootstrapSource;
        this.isInMesh = isInMesh;
        this.file = file;
        this.underlay = underlay;
        this.crypto = crypto;
        this.clock = clock;
        this.random = random;
        good.load(file);
    }

    /**
     * Carries the requests out, and returns their results in the same order. It blocks for some seconds, and for less
     * than half a minute for every {@link #MAX_PARALLEL_REQUESTS} requests.
     *
     * @throws IOException if the socket fails or the thread is interrupted, but not if the DHT is unreachable
     */
    public synchronized List<DhtResult> run(List<DhtRequest> requests) throws IOException {
        List<DhtResult> results = new ArrayList<>();
        for (int first = 0; first < requests.size(); first += MAX_PARALLEL_REQUESTS) {
            results.addAll(runBatch(requests.subList(first, Math.min(requests.size(), first + MAX_PARALLEL_REQUESTS))));
            reflectors = good.reflectors();
        }
        if (clock.monotonicMillis() >= nextSaveMillis && results.stream().anyMatch(result -> result.answered() > 0)) {
            nextSaveMillis = clock.monotonicMillis() + SAVE_INTERVAL_MILLIS;
            good.save(file);
        }
        return results;
    }

    /**
     * Nodes for a {@link DhtPing}, on different addresses and the most credible first. Empty until a request has run.
     */
    public List<Endpoint> reflectors() {
        return reflectors;
    }

    private List<DhtResult> runBatch(List<DhtRequest> requests) throws IOException {
        if (good.all().size() >= Lookup.NEAREST && clock.monotonicMillis() < nextBootstrapMillis) {
            List<DhtResult> results = lookUp(requests, List.of());
            if (results.stream().allMatch(result -> result.answered() >= Lookup.NEAREST)) {
                return results;
            }
        }
        bootstrap = bootstrapSource.get().stream()
                .filter(node -> node.address() instanceof Inet4Address)
                .distinct()
                .limit(MAX_BOOTSTRAP_NODES)
                .toList();
        nextBootstrapMillis = clock.monotonicMillis() + BOOTSTRAP_INTERVAL_MILLIS;
        return lookUp(requests, bootstrap);
    }

    private List<DhtResult> lookUp(List<DhtRequest> requests, List<Endpoint> firstNodes) throws IOException {
        try (DatagramChannel channel = underlay.udpChannel();
                Selector selector = Surroundings.current().sockets().openSelector()) {
            channel.bind(null).configureBlocking(false).register(selector, SelectionKey.OP_READ);
            Lookup.Context context = new Lookup.Context(
                    crypto,
                    random,
                    good,
                    new Destinations(bootstrap, links(), isInMesh),
                    (node, datagram) -> send(channel, node, datagram));
            List<Lookup> lookups = requests.stream()
                    .map(request -> new Lookup(context, request, firstNodes, clock.monotonicMillis()))
                    .toList();
            while (!Thread.currentThread().isInterrupted()) {
                // Read first, so that no node seems overdue whose reply is waiting in the socket.
                long nowMillis = clock.monotonicMillis();
                receive(channel, lookups);
                long dueMillis = Long.MAX_VALUE;
                for (Lookup lookup : lookups) {
                    dueMillis = Math.min(dueMillis, lookup.advance(nowMillis));
                }
                if (lookups.stream().allMatch(Lookup::isDone)) {
                    return lookups.stream().map(Lookup::result).toList();
                }
                selector.select(key -> {}, dueMillis - nowMillis);
            }
            throw new InterruptedIOException("the lookup in the DHT was interrupted");
        }
    }

    private void receive(DatagramChannel channel, List<Lookup> lookups) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(Krpc.MAX_DATAGRAM_BYTES);
        for (int read = 0;
                read < MAX_DATAGRAMS_PER_TURN && channel.receive(buffer.clear()) instanceof InetSocketAddress sender;
                read++) {
            Optional<Krpc.Reply> reply = Krpc.reply(Arrays.copyOf(buffer.array(), buffer.position()));
            if (reply.isPresent() && sender.getPort() != 0) {
                for (Lookup lookup : lookups) {
                    lookup.receive(Endpoint.of(sender), reply.get(), clock.monotonicMillis());
                }
            }
        }
    }

    private static void send(DatagramChannel channel, Endpoint node, byte[] datagram) {
        try {
            channel.send(ByteBuffer.wrap(datagram), node.toSocketAddress());
        } catch (IOException e) {
            // To the lookup, this is one more silent node.
            LOG.debug("cannot send to the DHT node {}: {}", node, e.toString());
        }
    }

    private static List<IpPrefix> links() throws SocketException {
        return Surroundings.current().addresses().stream()
                .filter(own -> own.address() instanceof Inet4Address)
                .map(own -> new IpPrefix(own.address(), own.prefixLength()))
                .toList();
    }
}
