package dev.weft.agent.tcp;

import dev.weft.agent.path.TcpEndpoints;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.surroundings.Surroundings;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.commons.io.IOUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins a WebSocket to this machine's two UDP ports. Its sockets are connected to these ports, and a record has no
 * address, so the other end can send nowhere else. The only queues are the kernel's buffers, which drop when full.
 */
final class Bridge implements Closeable {
    /** Well below the minute after which nginx closes an idle connection. */
    static final int KEEPALIVE_MILLIS = 3_000;

    /** A connection on which nothing arrives for this long is dead. */
    static final int SILENCE_MILLIS = 4 * KEEPALIVE_MILLIS;

    /** How long the Close frames may take before the connection is cut. */
    static final int CLOSE_MILLIS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(Bridge.class);
    private static final InetAddress OWN_PORTS = Endpoint.parseAddress("127.0.0.1");
    private static final int SOCKET_BUFFER_BYTES = 2 << 20;

    private final Selector selector;
    private final DatagramChannel control;
    private final DatagramChannel wireguard;

    /** The UDP ports of this machine. */
    record Ports(int wireguard, int control) {}

    private Bridge(Selector selector, DatagramChannel control, DatagramChannel wireguard) {
        this.selector = selector;
        this.control = control;
        this.wireguard = wireguard;
    }

    static Bridge open(InetAddress address, Ports ports) throws IOException {
        Selector selector = Surroundings.current().sockets().openSelector();
        DatagramChannel control = null;
        try {
            control = connect(address, ports.control(), selector);
            return new Bridge(selector, control, connect(address, ports.wireguard(), selector));
        } catch (IOException e) {
            IOUtils.closeQuietly(selector, control);
            throw e;
        }
    }

    private static DatagramChannel connect(InetAddress address, int port, Selector selector) throws IOException {
        DatagramChannel channel = Surroundings.current().sockets().openDatagramChannel(StandardProtocolFamily.INET);
        try {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BUFFER_BYTES)
                    .bind(new InetSocketAddress(address, 0))
                    .connect(new InetSocketAddress(OWN_PORTS, port))
                    .configureBlocking(false)
                    .register(selector, SelectionKey.OP_READ);
            return channel;
        } catch (IOException e) {
            IOUtils.closeQuietly(channel);
            throw e;
        }
    }

    TcpEndpoints endpoints(NodeId member) throws IOException {
        return new TcpEndpoints(
                member, Endpoint.of((InetSocketAddress) wireguard.getLocalAddress()), Endpoint.of((InetSocketAddress)
                        control.getLocalAddress()));
    }

    /**
     * Carries datagrams in both directions, and ends only by an exception.
     *
     * @param connection is closed if sending fails
     * @param isMember until it holds, the other end's datagrams do not reach WireGuard
     */
    void carry(WebSocket socket, Closeable connection, BooleanSupplier isMember) throws IOException {
        CompletableFuture<Void> sender = Surroundings.current().start("tcp-send", () -> send(socket, connection));
        Records records = new Records(socket);
        try {
            while (true) {
                int channel = records.next();
                if (channel == Records.CONTROL) {
                    deliver(records.datagram(), control);
                } else if (channel == Records.WIREGUARD && isMember.getAsBoolean()) {
                    deliver(records.datagram(), wireguard);
                }
            }
        } finally {
            close();
            // It sends the Close frame.
            Surroundings.current().awaitUnlessInterrupted(sender, CLOSE_MILLIS);
        }
    }

    /** Stops carrying at once, and cuts the connection unless the Close frames end it first. It does not wait. */
    void hangUp(Closeable connection) {
        close();
        Surroundings.current().after(CLOSE_MILLIS, () -> IOUtils.closeQuietly(connection));
    }

    private static void deliver(ByteBuffer datagram, DatagramChannel to) throws IOException {
        try {
            to.write(datagram);
        } catch (PortUnreachableException e) {
            // The interface is being made again. Both protocols repeat what is lost.
        } catch (ClosedChannelException e) {
            // This end has hung up, and reads on until the other end's Close frame.
        }
    }

    private void send(WebSocket socket, Closeable connection) {
        try {
            sendUntilClosed(socket);
            socket.writeClose();
        } catch (IOException e) {
            LOG.debug("tcp.send-ended", e);
            IOUtils.closeQuietly(connection);
        }
    }

    private void sendUntilClosed(WebSocket socket) throws IOException {
        ByteBuffer batch = ByteBuffer.allocate(WebSocket.MAX_WRITE_BYTES);
        try {
            while (true) {
                selector.select(key -> {}, KEEPALIVE_MILLIS);
                // The control plane goes first, so that a transfer does not starve its probes.
                collect(control, Records.CONTROL, batch.clear());
                collect(wireguard, Records.WIREGUARD, batch);
                if (batch.position() == 0) {
                    batch.put((byte) Records.KEEPALIVE).putShort((short) 0);
                }
                socket.write(batch.array(), batch.position());
            }
        } catch (ClosedSelectorException | ClosedChannelException e) {
            // The bridge was closed, which is how this loop ends.
        }
    }

    private static void collect(DatagramChannel from, int channel, ByteBuffer batch) throws IOException {
        while (batch.remaining() >= Records.HEADER_BYTES + Records.MAX_DATAGRAM_BYTES) {
            int start = batch.position();
            int length;
            try {
                length = from.read(batch.slice(start + Records.HEADER_BYTES, Records.MAX_DATAGRAM_BYTES));
            } catch (PortUnreachableException e) {
                continue;
            }
            if (length <= 0) {
                return;
            }
            batch.put((byte) channel).putShort((short) length).position(start + Records.HEADER_BYTES + length);
        }
    }

    @Override
    public void close() {
        IOUtils.closeQuietly(selector, control, wireguard);
    }
}
