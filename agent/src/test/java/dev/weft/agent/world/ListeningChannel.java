package dev.weft.agent.world;

import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A TCP port or a Unix socket of a modelled {@link Kernel}. */
final class ListeningChannel extends ServerSocketChannel implements VirtualSockets.Pollable {
    private final VirtualProcess process;
    private final Queue<Connection> waiting = new ArrayDeque<>();
    private final Bell bell = new Bell();
    private @Nullable SocketAddress address;

    ListeningChannel(VirtualProcess process) {
        super(process.sockets);
        this.process = process;
        process.held.add(this);
    }

    @Override
    public ServerSocketChannel bind(SocketAddress local, int backlog) throws IOException {
        address = process.kernel.ports.listen(local, connection -> {
            waiting.add(connection);
            bell.ring();
        });
        return this;
    }

    @Override
    public int readyOps() {
        return waiting.isEmpty() ? 0 : SelectionKey.OP_ACCEPT;
    }

    @Override
    public @Nullable TcpChannel accept() throws IOException {
        if (isBlocking()) {
            VirtualThread.current().waitFor(() -> !waiting.isEmpty() || !isOpen(), Surroundings.FOREVER, bell);
        }
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        return waiting.isEmpty() ? null : new TcpChannel(process, Kernel.Way.ANY).using(waiting.remove());
    }

    @Override
    public @Nullable SocketAddress getLocalAddress() {
        return address;
    }

    @Override
    protected void implCloseSelectableChannel() {
        process.held.remove(this);
        if (address != null) {
            process.kernel.ports.stopListening(address);
        }
        waiting.forEach(Connection::close);
        bell.ring();
    }

    @Override
    public <T> ServerSocketChannel setOption(SocketOption<T> name, T value) {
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
    public ServerSocket socket() {
        throw new AssertionError("use the channel");
    }

    @Override
    protected void implConfigureBlocking(boolean blocks) {}

    @Override
    public Bell bell() {
        return bell;
    }
}
