package dev.weft.agent.world;

import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A stream socket of a modelled {@link Kernel}, for TCP or for a Unix socket. */
final class TcpChannel extends SocketChannel implements VirtualSockets.Pollable {
    /** For a channel that blocks. */
    long timeoutMillis = Surroundings.FOREVER;

    private final VirtualProcess process;
    private final Kernel.Way way;
    private final Bell bell = new Bell();
    private @Nullable Connection connection;

    TcpChannel(VirtualProcess process, Kernel.Way way) {
        super(process.sockets);
        this.process = process;
        this.way = way;
        process.held.add(this);
    }

    TcpChannel using(Connection end) {
        connection = end;
        end.bell.listeners.add(bell::ring);
        return this;
    }

    private Connection connection() {
        return Objects.requireNonNull(connection);
    }

    @Override
    public boolean connect(SocketAddress remote) throws IOException {
        using(process.kernel.ports.connect(way, remote));
        await(SelectionKey.OP_WRITE);
        return finishConnect();
    }

    @Override
    public boolean finishConnect() throws IOException {
        connection().requireWorking();
        return isConnected();
    }

    private void await(int operation) throws SocketTimeoutException {
        if (isBlocking()
                && !VirtualThread.current().waitFor(() -> (readyOps() & operation) != 0, timeoutMillis, bell)) {
            throw new SocketTimeoutException("timed out");
        }
    }

    @Override
    public int readyOps() {
        Connection end = connection();
        return (end.isReadable() ? SelectionKey.OP_READ : 0)
                | (end.isEstablished() || end.isOver() ? SelectionKey.OP_WRITE : 0);
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        await(SelectionKey.OP_READ);
        return connection().read(target);
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        return connection().write(source);
    }

    @Override
    public long read(ByteBuffer[] buffers, int offset, int length) throws IOException {
        return read(buffers[offset]);
    }

    @Override
    public long write(ByteBuffer[] buffers, int offset, int length) throws IOException {
        long written = 0;
        for (int i = offset; i < offset + length; i++) {
            written += write(buffers[i]);
        }
        return written;
    }

    @Override
    public boolean isConnected() {
        return connection != null && connection.isEstablished();
    }

    @Override
    public boolean isConnectionPending() {
        return connection != null && !isConnected();
    }

    @Override
    public SocketAddress getLocalAddress() {
        return connection().local;
    }

    @Override
    public SocketAddress getRemoteAddress() {
        return connection().remote;
    }

    @Override
    protected void implCloseSelectableChannel() {
        process.held.remove(this);
        if (connection != null) {
            connection.close();
        }
    }

    @Override
    public SocketChannel bind(SocketAddress local) {
        throw new AssertionError("the kernel chooses a connection's source");
    }

    @Override
    public SocketChannel shutdownInput() {
        return this;
    }

    @Override
    public SocketChannel shutdownOutput() {
        connection().close();
        return this;
    }

    @Override
    public <T> SocketChannel setOption(SocketOption<T> name, T value) {
        return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> name) {
        throw new AssertionError("the world keeps no options");
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return Set.of();
    }

    @Override
    public Socket socket() {
        throw new AssertionError("use the channel");
    }

    @Override
    protected void implConfigureBlocking(boolean blocks) {}

    @Override
    public Bell bell() {
        return bell;
    }
}
