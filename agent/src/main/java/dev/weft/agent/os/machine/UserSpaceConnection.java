package dev.weft.agent.os.machine;

import dev.weft.agent.os.Abandoned;
import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import org.apache.commons.io.IOUtils;

/** A connection to a wireguard-go socket. It is reused, because connecting costs more than a request. */
final class UserSpaceConnection implements Abandoned.Connection {
    private static final int WAIT_MILLIS = 2_000;

    private final Path socket;
    private final SocketChannel channel;
    private final Selector selector;
    private final SelectionKey key;

    UserSpaceConnection(Path socket) throws IOException {
        this.socket = socket;
        channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        try {
            selector = Selector.open();
            channel.configureBlocking(false);
            key = channel.register(selector, SelectionKey.OP_READ);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        Abandoned.opened(this);
    }

    boolean leadsTo(Path other) {
        return socket.equals(other);
    }

    void write(byte[] question) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(question);
        while (rest.hasRemaining()) {
            // A request with hundreds of peers exceeds the socket buffer.
            if (channel.write(rest) == 0 && !waitFor(SelectionKey.OP_WRITE)) {
                throw new IOException("it does not read what it is asked");
            }
        }
    }

    /**
     * Waits for the next part of a response.
     *
     * @return false on timeout
     */
    boolean read(ByteBuffer room) throws IOException {
        if (!waitFor(SelectionKey.OP_READ)) {
            return false;
        }
        if (channel.read(room) < 0) {
            throw new EOFException("it has ended");
        }
        return true;
    }

    private boolean waitFor(int operation) throws IOException {
        key.interestOps(operation);
        boolean isReady = selector.select(WAIT_MILLIS) > 0;
        selector.selectedKeys().clear();
        return isReady;
    }

    @Override
    public void close() {
        Abandoned.closed(this);
        IOUtils.closeQuietly(selector, channel);
    }
}
