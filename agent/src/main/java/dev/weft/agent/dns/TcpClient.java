package dev.weft.agent.dns;

import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import org.apache.commons.io.IOUtils;

/** A client's connection to the resolver. Its queries wait side by side, and are answered in any order (RFC 7766). */
final class TcpClient {
    /** Each is a connection to a server, of which dnsmasq serves 20 at a time. Further ones stay unread. */
    static final int MAX_OPEN_QUERIES = 16;

    /** For the whole of the next query, so that sending it byte by byte does not gain time. */
    static final int IDLE_MILLIS = 5_000;

    /** Also ends a connection whose query is never answered. */
    static final int MAX_WAIT_MILLIS = 30_000;

    /** A client that leaves more unread loses its connection. */
    static final int SEND_BUFFER_BYTES = 128 * 1_024;

    final InetAddress address;
    private final SelectionKey key;
    private final SocketChannel channel;
    private final Clock clock;
    private final TcpMessage incoming = new TcpMessage(DnsServer.MAX_QUERY_BYTES);
    private int openQueries;
    private boolean hasEnded;
    private long idleSinceMillis;

    TcpClient(SelectionKey key, InetAddress address, Clock clock) {
        this.key = key;
        this.channel = (SocketChannel) key.channel();
        this.address = address;
        this.clock = clock;
        idleSinceMillis = clock.monotonicMillis();
    }

    /** The next query, for which {@link #answer} has to be called once. */
    synchronized Optional<byte[]> read() {
        try {
            Optional<byte[]> query = incoming.read(space -> hasEnded |= channel.read(space) < 0);
            openQueries += query.isPresent() ? 1 : 0;
            listen();
            return query;
        } catch (IOException e) {
            close();
            return Optional.empty();
        }
    }

    /** @param response empty for a message that deserves none */
    synchronized void answer(Optional<byte[]> response) {
        openQueries--;
        idleSinceMillis = clock.monotonicMillis();
        hasEnded |= response.isEmpty();
        try {
            ByteBuffer framed = ByteBuffer.wrap(response.map(TcpMessage::framed).orElse(new byte[0]));
            channel.write(framed);
            if (framed.hasRemaining()) {
                close();
            }
        } catch (IOException e) {
            close();
        }
        listen();
        key.selector().wakeup();
    }

    private void listen() {
        if (hasEnded && openQueries == 0) {
            close();
        } else if (key.isValid()) {
            key.interestOps(hasEnded || openQueries >= MAX_OPEN_QUERIES ? 0 : SelectionKey.OP_READ);
        }
    }

    /** Closes it if it has been idle for too long. */
    synchronized boolean isOver() {
        if (clock.monotonicMillis() - idleSinceMillis >= (openQueries == 0 ? IDLE_MILLIS : MAX_WAIT_MILLIS)) {
            close();
        }
        return !channel.isOpen();
    }

    synchronized void close() {
        IOUtils.closeQuietly(channel);
    }
}
