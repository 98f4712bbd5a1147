package dev.weft.agent.dns;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Loops;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves DNS over UDP and TCP. At rest it is one thread that waits. That thread only takes the queries in, because a
 * burst would overflow the socket's buffer while it answered one; a second starts with the first query.
 */
final class DnsServer implements AutoCloseable {
    static final int MAX_QUERY_BYTES = 4_096;

    /** A client alone gets 200 of them. */
    static final int MAX_CONNECTIONS = 300;

    /** Room for a burst, as far as the kernel's setting rmem_max allows. */
    private static final int RECEIVE_BUFFER_BYTES = 1 << 20;

    private static final int MAX_DATAGRAMS_IN_A_ROW = 256;
    private static final int IDLE_CHECK_MILLIS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(DnsServer.class);

    private final Loops.Loop loop = Loops.ofProcess().open("dns");
    private final Clock clock;

    // These three belong to the thread.
    private final List<TcpClient> clients = new ArrayList<>();
    private final Quota<InetAddress> connections = new Quota<>(MAX_CONNECTIONS);
    private @Nullable Resolver resolver;

    private final Map<InetSocketAddress, List<Closeable>> open = new HashMap<>();
    private final Map<InetSocketAddress, String> failures = new ConcurrentHashMap<>();
    private @Nullable Selector selector;

    private volatile @Nullable Directory directory;
    private boolean closed;

    DnsServer(Clock clock) {
        this.clock = clock;
    }

    /** Answers from this directory, on these addresses and no others. One that cannot be opened is tried next time. */
    void serve(Directory next, List<InetSocketAddress> addresses) {
        if (closed) {
            return;
        }
        directory = next;
        if (failures.isEmpty() && open.keySet().equals(Set.copyOf(addresses))) {
            return;
        }
        for (InetSocketAddress address : List.copyOf(open.keySet())) {
            if (!addresses.contains(address)) {
                Objects.requireNonNull(open.remove(address)).forEach(IOUtils::closeQuietly);
            }
        }
        failures.keySet().retainAll(addresses);
        for (InetSocketAddress address : addresses) {
            if (!open.containsKey(address)) {
                listen(address);
            }
        }
        if (selector != null) {
            selector.wakeup();
        }
    }

    /** Why one of the addresses is not open; empty if all are. */
    String problem() {
        return failures.values().stream().sorted().findFirst().orElse("");
    }

    private void listen(InetSocketAddress address) {
        DatagramChannel udp = null;
        ServerSocketChannel tcp = null;
        try {
            udp = Surroundings.current().sockets().openDatagramChannel();
            tcp = Surroundings.current().sockets().openServerSocketChannel();
            udp.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_BYTES)
                    .bind(address)
                    .configureBlocking(false);
            tcp.setOption(StandardSocketOptions.SO_REUSEADDR, true)
                    .bind(address, MAX_CONNECTIONS)
                    .configureBlocking(false);
            udp.register(selector(), SelectionKey.OP_READ);
            tcp.register(selector(), SelectionKey.OP_ACCEPT);
            open.put(address, List.of(udp, tcp));
            failures.remove(address);
            LOG.atInfo().addKeyValue("address", address).log("dns.listening");
        } catch (IOException e) {
            IOUtils.closeQuietly(udp, tcp);
            if (failures.put(address, "the resolver cannot listen on " + Endpoint.of(address) + ": " + e.getMessage())
                    == null) {
                LOG.atWarn()
                        .addKeyValue("address", address)
                        .addKeyValue("reason", e.getMessage())
                        .log("dns.cannot-listen");
            }
        }
    }

    private Selector selector() throws IOException {
        if (selector == null) {
            Selector opened = Surroundings.current().sockets().openSelector();
            loop.start("dns", () -> run(opened));
            selector = opened;
        }
        return selector;
    }

    private void run(Selector opened) {
        ByteBuffer buffer = ByteBuffer.allocate(MAX_QUERY_BYTES);
        try {
            while (opened.isOpen()) {
                opened.select(key -> take(key, buffer), clients.isEmpty() ? 0 : IDLE_CHECK_MILLIS);
                for (TcpClient client :
                        clients.stream().filter(TcpClient::isOver).toList()) {
                    clients.remove(client);
                    connections.release(client.address);
                }
            }
        } catch (ClosedSelectorException e) {
            LOG.debug("the resolver has stopped");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            clients.forEach(TcpClient::close);
            if (resolver != null) {
                resolver.loop.close();
            }
        }
    }

    private void take(SelectionKey key, ByteBuffer buffer) {
        try {
            if (key.channel() instanceof DatagramChannel udp) {
                receive(udp, buffer);
            } else if (key.attachment() instanceof TcpClient client) {
                client.read().ifPresent(query -> pass(query, client.address, true, client::answer));
            } else {
                accept((ServerSocketChannel) key.channel(), key.selector());
            }
            loop.worked();
        } catch (IOException | CancelledKeyException e) {
            LOG.debug("cannot answer a DNS question", e);
        } catch (RuntimeException e) {
            loop.failed(e);
        }
    }

    private void receive(DatagramChannel udp, ByteBuffer buffer) throws IOException {
        for (int i = 0;
                i < MAX_DATAGRAMS_IN_A_ROW && udp.receive(buffer.clear()) instanceof InetSocketAddress client;
                i++) {
            byte[] query = new byte[buffer.position()];
            buffer.flip().get(query);
            pass(query, client.getAddress(), false, response -> response.ifPresent(bytes -> send(udp, bytes, client)));
        }
    }

    private void pass(byte[] query, InetAddress client, boolean isTcp, Consumer<Optional<byte[]>> respond) {
        Directory now = directory;
        try {
            if (now != null && now.answers(client)) {
                Resolver running = resolver == null ? new Resolver(LookupLoop.inBackground(clock)) : resolver;
                resolver = running;
                Resolver.Asker asker = new Resolver.Asker(now, client, isTcp);
                if (running.loop.submit(() -> running.answer(asker, query, respond))) {
                    return;
                }
            }
        } catch (IOException e) {
            LOG.debug("cannot wait for DNS servers", e);
        }
        respond.accept(Optional.empty());
    }

    private static void send(DatagramChannel udp, byte[] message, InetSocketAddress client) {
        try {
            udp.send(ByteBuffer.wrap(message), client);
        } catch (IOException e) {
            LOG.debug("cannot send a DNS answer to {}: {}", client, e.getMessage());
        }
    }

    private void accept(ServerSocketChannel tcp, Selector opened) throws IOException {
        SocketChannel connection = tcp.accept();
        if (connection == null) {
            return;
        }
        InetAddress address = ((InetSocketAddress) connection.getRemoteAddress()).getAddress();
        Directory now = directory;
        if (now == null || !now.answers(address) || !connections.take(address)) {
            connection.close();
            return;
        }
        try {
            SelectionKey key = connection
                    .setOption(StandardSocketOptions.SO_SNDBUF, TcpClient.SEND_BUFFER_BYTES)
                    .setOption(StandardSocketOptions.TCP_NODELAY, true)
                    .configureBlocking(false)
                    .register(opened, SelectionKey.OP_READ);
            TcpClient client = new TcpClient(key, address, clock);
            key.attach(client);
            clients.add(client);
        } catch (IOException | ClosedSelectorException e) {
            connections.release(address);
            connection.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        directory = null;
        IOUtils.closeQuietly(selector);
        open.values().forEach(channels -> channels.forEach(IOUtils::closeQuietly));
        open.clear();
    }
}
