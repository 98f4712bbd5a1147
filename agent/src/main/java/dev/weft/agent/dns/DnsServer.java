package dev.weft.agent.dns;

import dev.weft.agent.os.Clock;
import dev.weft.controlplane.Endpoint;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves DNS over UDP and TCP. At rest it is one thread that waits. */
final class DnsServer implements AutoCloseable {
    static final int MAX_QUERY_BYTES = 4_096;

    /** How long a client may take to send its next question. */
    static final int TCP_IDLE_MILLIS = 5_000;

    /** Also ends a connection whose client does not read its answers. */
    static final int MAX_CONNECTION_SECONDS = 30;

    private static final Logger LOG = LoggerFactory.getLogger(DnsServer.class);

    private final Clock clock;
    private final Workers workers = new Workers();

    // Queries that wait for a dead server of the network must not take the threads of the others.
    private final Workers withFallBack = new Workers();
    private final Workers withoutFallBack = new Workers();

    private final Map<InetSocketAddress, List<Closeable>> open = new HashMap<>();
    private final Map<InetSocketAddress, String> failures = new ConcurrentHashMap<>();
    private @Nullable Selector selector;
    private volatile @Nullable Directory directory;
    private boolean closed;

    DnsServer(Clock clock) {
        this.clock = clock;
    }

    /** Answers from this directory, on these addresses and no others. One that cannot be opened is tried next time. */
    synchronized void serve(Directory next, List<InetSocketAddress> addresses) {
        if (closed) {
            return;
        }
        directory = next;
        if (failures.isEmpty() && open.keySet().equals(Set.copyOf(addresses))) {
            return;
        }
        for (InetSocketAddress address : List.copyOf(open.keySet())) {
            if (!addresses.contains(address)) {
                open.remove(address).forEach(DnsServer::quietly);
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
            udp = DatagramChannel.open();
            tcp = ServerSocketChannel.open();
            udp.bind(address).configureBlocking(false);
            tcp.setOption(StandardSocketOptions.SO_REUSEADDR, true)
                    .bind(address)
                    .configureBlocking(false);
            udp.register(selector(), SelectionKey.OP_READ);
            tcp.register(selector(), SelectionKey.OP_ACCEPT);
            open.put(address, List.of(udp, tcp));
            failures.remove(address);
            LOG.atInfo().addKeyValue("address", address).log("dns.listening");
        } catch (IOException e) {
            quietly(udp);
            quietly(tcp);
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
            Selector opened = Selector.open();
            Thread thread = new Thread(() -> run(opened), "dns");
            thread.setDaemon(true);
            thread.start();
            selector = opened;
        }
        return selector;
    }

    private void run(Selector opened) {
        ByteBuffer buffer = ByteBuffer.allocate(MAX_QUERY_BYTES);
        try {
            while (opened.isOpen()) {
                opened.select(key -> take(key, buffer));
            }
        } catch (ClosedSelectorException e) {
            LOG.debug("the resolver has stopped");
        } catch (IOException e) {
            LOG.error("the resolver has failed", e);
        }
    }

    private void take(SelectionKey key, ByteBuffer buffer) {
        try {
            if (key.channel() instanceof DatagramChannel udp) {
                receive(udp, buffer);
            } else {
                accept((ServerSocketChannel) key.channel());
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("cannot answer a DNS question", e);
        }
    }

    private void receive(DatagramChannel udp, ByteBuffer buffer) throws IOException {
        if (!(udp.receive(buffer.clear()) instanceof InetSocketAddress client)) {
            return;
        }
        byte[] query = new byte[buffer.position()];
        buffer.flip().get(query);
        reply(query, client.getAddress(), false).ifPresent(reply -> {
            if (!reply.tryUpstream()) {
                send(udp, reply.bytes(), client);
            } else if (!workersFor(reply.handling())
                    .start(client.getAddress(), () -> send(udp, forward(query, reply, false), client))) {
                // A client repeats a question that gets no answer, but would believe a failure.
                LOG.debug("too many DNS queries are pending to accept one from {}", client);
            }
        });
    }

    private Workers workersFor(Handling handling) {
        if (handling.servers().isEmpty()) {
            return workers;
        }
        return handling.otherwise() == Handling.Action.FAIL ? withoutFallBack : withFallBack;
    }

    private static void send(DatagramChannel udp, byte[] message, InetSocketAddress client) {
        try {
            udp.send(ByteBuffer.wrap(message), client);
        } catch (IOException e) {
            LOG.debug("cannot send a DNS answer to {}: {}", client, e.getMessage());
        }
    }

    private void accept(ServerSocketChannel tcp) throws IOException {
        SocketChannel connection = tcp.accept();
        if (connection == null) {
            return;
        }
        Socket socket = connection.socket();
        InetAddress client = socket.getInetAddress();
        Directory now = directory;
        if (now == null || !now.answers(client) || !workers.start(client, () -> converse(socket, client))) {
            connection.close();
        }
    }

    private void converse(Socket socket, InetAddress client) {
        CompletableFuture<Boolean> end =
                new CompletableFuture<Boolean>().completeOnTimeout(true, MAX_CONNECTION_SECONDS, TimeUnit.SECONDS);
        end.thenRun(() -> quietly(socket));
        try {
            while (true) {
                byte[] query = TcpMessages.read(socket, MAX_QUERY_BYTES, TCP_IDLE_MILLIS, clock);
                Responder.Reply reply = reply(query, client, true).orElse(null);
                if (reply == null) {
                    return;
                }
                TcpMessages.write(socket, reply.tryUpstream() ? forward(query, reply, true) : reply.bytes());
            }
        } catch (IOException e) {
            LOG.debug("the DNS connection of {} has ended", client);
        } finally {
            end.complete(true);
        }
    }

    private Optional<Responder.Reply> reply(byte[] query, InetAddress client, boolean isTcp) {
        Directory now = directory;
        return now == null || !now.answers(client)
                ? Optional.empty()
                : Responder.reply(
                        query, now.zoneFor(client), name -> now.others().handling(client, name), isTcp);
    }

    private byte[] forward(byte[] query, Responder.Reply failure, boolean isTcp) {
        return Optional.ofNullable(directory)
                .flatMap(now -> now.others().ask(failure.handling(), query, isTcp))
                .orElse(failure.bytes());
    }

    @Override
    public synchronized void close() {
        closed = true;
        directory = null;
        quietly(selector);
        open.values().forEach(channels -> channels.forEach(DnsServer::quietly));
        open.clear();
    }

    private static void quietly(@Nullable Closeable closeable) {
        try {
            if (closeable != null) {
                closeable.close();
            }
        } catch (IOException e) {
            LOG.debug("cannot close a socket of the resolver", e);
        }
    }
}
