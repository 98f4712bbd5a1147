package dev.weft.agent.world;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.PortUnreachableException;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.MembershipKey;
import java.nio.channels.SelectionKey;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A UDP socket of a modelled {@link Kernel}. */
final class UdpChannel extends DatagramChannel implements VirtualSockets.Pollable {
    /** Stands for the socket's buffer. */
    private static final int MAX_WAITING = 1_000;

    final VirtualProcess process;
    int port;

    /** Null for all addresses. */
    @Nullable
    InetAddress address;

    @Nullable
    Endpoint peer;

    private final Kernel kernel;
    private final Kernel.Way way;
    private final Queue<Datagram> arrived = new ArrayDeque<>();
    private final Bell bell = new Bell();
    private boolean isRefused;

    UdpChannel(VirtualProcess process, Kernel.Way way) {
        super(process.sockets);
        this.process = process;
        this.kernel = process.kernel;
        this.way = way;
        process.held.add(this);
    }

    void deliver(Datagram datagram) {
        if (datagram.payload() instanceof Kernel.Refusal) {
            // Linux tells only a connected socket.
            isRefused = peer != null;
        } else if (arrived.size() < MAX_WAITING) {
            arrived.add(datagram);
        }
        bell.ring();
    }

    @Override
    public int readyOps() {
        return isRefused || !arrived.isEmpty() ? SelectionKey.OP_READ : 0;
    }

    @Override
    public DatagramChannel bind(@Nullable SocketAddress local) throws IOException {
        InetSocketAddress wanted = local == null ? new InetSocketAddress(0) : (InetSocketAddress) local;
        address = kernel.ports.bindable(wanted.getAddress());
        port = wanted.getPort() == 0 ? kernel.ports.free() : wanted.getPort();
        kernel.ports.bind(this);
        return this;
    }

    @Override
    public DatagramChannel connect(SocketAddress remote) throws IOException {
        if (port == 0) {
            bind(null);
        }
        Endpoint to = Endpoint.of((InetSocketAddress) remote);
        if (address == null) {
            address =
                    kernel.sourceTo(way, to.address()).orElseThrow(() -> new SocketException("Network is unreachable"));
        }
        peer = to;
        return this;
    }

    @Override
    public int send(ByteBuffer source, SocketAddress target) throws IOException {
        requireUsable();
        if (port == 0) {
            bind(null);
        }
        byte[] bytes = new byte[source.remaining()];
        source.get(bytes);
        if ((address != null && !kernel.has(address))
                || !kernel.send(way, address, port, Endpoint.of((InetSocketAddress) target), bytes.length, bytes)) {
            throw new SocketException("Network is unreachable");
        }
        return bytes.length;
    }

    private void requireUsable() throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        } else if (isRefused) {
            isRefused = false;
            throw new PortUnreachableException();
        }
    }

    @Override
    public @Nullable SocketAddress receive(ByteBuffer target) throws IOException {
        if (isBlocking()) {
            VirtualThread.current().waitFor(() -> readyOps() != 0, Surroundings.FOREVER, bell);
        }
        requireUsable();
        Datagram datagram = arrived.poll();
        if (datagram == null) {
            return null;
        }
        byte[] bytes = (byte[]) datagram.payload();
        target.put(bytes, 0, Math.min(bytes.length, target.remaining()));
        return datagram.from().toSocketAddress();
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        int before = target.position();
        receive(target);
        return target.position() - before;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        return send(source, Objects.requireNonNull(getRemoteAddress()));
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
    public SocketAddress getLocalAddress() {
        return new InetSocketAddress(address, port);
    }

    @Override
    public @Nullable SocketAddress getRemoteAddress() {
        return peer == null ? null : peer.toSocketAddress();
    }

    @Override
    public boolean isConnected() {
        return peer != null;
    }

    @Override
    public DatagramChannel disconnect() {
        peer = null;
        return this;
    }

    @Override
    protected void implCloseSelectableChannel() {
        kernel.ports.release(this);
        process.held.remove(this);
    }

    @Override
    public MembershipKey join(InetAddress group, NetworkInterface link) throws IOException {
        throw new IOException("the world has no multicast");
    }

    @Override
    public MembershipKey join(InetAddress group, NetworkInterface link, InetAddress source) throws IOException {
        return join(group, link);
    }

    @Override
    public <T> DatagramChannel setOption(SocketOption<T> name, T value) {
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
    public DatagramSocket socket() {
        throw new AssertionError("use the channel");
    }

    @Override
    protected void implConfigureBlocking(boolean blocks) {}

    @Override
    public Bell bell() {
        return bell;
    }
}
