package dev.weft.chat.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens only on this machine's mesh addresses. Retries an address that the interface does not have yet, and releases
 * one that is no longer ours.
 */
final class MeshListeners {
    static final long RETRY_MILLIS = 1_000;

    private static final int BACKLOG = 64;
    private static final Logger LOG = LoggerFactory.getLogger(MeshListeners.class);

    private final Selector selector;
    private final int port;
    private final Map<InetAddress, ServerSocketChannel> bound = new HashMap<>();
    private final Map<InetAddress, String> problems = new HashMap<>();
    private Set<InetAddress> wanted = Set.of();
    private String acceptProblem = "";
    private long retryAtMillis = Long.MAX_VALUE;

    MeshListeners(Selector selector, int port) {
        this.selector = selector;
        this.port = port;
    }

    void addresses(List<InetAddress> own, long now) {
        Set<InetAddress> next = Set.copyOf(own);
        if (!next.equals(wanted)) {
            wanted = next;
            for (InetAddress gone : new HashSet<>(bound.keySet())) {
                if (!next.contains(gone)) {
                    close(gone);
                }
            }
            problems.keySet().retainAll(next);
            listen(now);
        }
    }

    void tick(long now) {
        if (now >= retryAtMillis) {
            listen(now);
        }
    }

    long nextMillis() {
        return retryAtMillis;
    }

    /** The next connection, if one waits and can be taken. */
    @Nullable
    SocketChannel accept(ServerSocketChannel server, long now) {
        try {
            SocketChannel channel = server.accept();
            acceptProblem = "";
            return channel;
        } catch (IOException e) {
            String text = "cannot accept connections: " + e.getMessage();
            if (!text.equals(acceptProblem)) {
                LOG.atWarn()
                        .setMessage("listen.failed")
                        .addKeyValue("reason", text)
                        .log();
            }
            acceptProblem = text;
            // Without a free descriptor the connection goes on waiting, and the selector would spin.
            await(0);
            retryAtMillis = now + RETRY_MILLIS;
            return null;
        }
    }

    private void await(int operations) {
        bound.values().forEach(server -> server.keyFor(selector).interestOps(operations));
    }

    private void listen(long now) {
        await(SelectionKey.OP_ACCEPT);
        retryAtMillis = Long.MAX_VALUE;
        for (InetAddress address : wanted) {
            if (!bound.containsKey(address) && !bind(address)) {
                retryAtMillis = now + RETRY_MILLIS;
            }
        }
    }

    private boolean bind(InetAddress address) {
        ServerSocketChannel channel = null;
        try {
            channel = ServerSocketChannel.open();
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            channel.bind(new InetSocketAddress(address, port), BACKLOG);
            channel.configureBlocking(false);
            channel.register(selector, SelectionKey.OP_ACCEPT);
            bound.put(address, channel);
            problems.remove(address);
            LOG.atInfo()
                    .setMessage("listening")
                    .addKeyValue("address", address.getHostAddress())
                    .addKeyValue("port", port)
                    .log();
            return true;
        } catch (IOException e) {
            IOUtils.closeQuietly(channel);
            problem(address, e);
            return false;
        }
    }

    private void problem(InetAddress address, IOException e) {
        String text = "cannot listen on " + address.getHostAddress() + " port " + port + " yet (" + e.getMessage()
                + "); if another program uses port " + port + ", stop it or choose another port with --port";
        if (!text.equals(problems.put(address, text))) {
            LOG.atWarn().setMessage("listen.failed").addKeyValue("reason", text).log();
        }
    }

    /** The addresses currently bound. */
    Set<InetAddress> bound() {
        return Set.copyOf(bound.keySet());
    }

    /** Why others cannot connect at some address; empty if they can at all of them. */
    String problem() {
        return Stream.concat(problems.values().stream(), Stream.of(acceptProblem))
                .filter(text -> !text.isEmpty())
                .sorted()
                .collect(Collectors.joining("; "));
    }

    void close() {
        Set.copyOf(bound.keySet()).forEach(this::close);
    }

    private void close(InetAddress address) {
        IOUtils.closeQuietly(bound.remove(address));
        LOG.atInfo()
                .setMessage("listening.ended")
                .addKeyValue("address", address.getHostAddress())
                .log();
    }
}
