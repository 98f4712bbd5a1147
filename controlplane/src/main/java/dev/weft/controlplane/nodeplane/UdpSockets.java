package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.nodeplane.ConnectedSockets.Connected;
import dev.weft.controlplane.nodeplane.delivery.LanAddress;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.nodeplane.wire.Beacons;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.udp.AddressSockets;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The UDP port of a node. One common socket handles general traffic. In addition, each address being probed briefly
 * gets a connected socket on the same local port, because Linux reports a refusal (ICMP port unreachable, RFC 1122
 * section 4.1.3.3) only to connected sockets. Meanwhile that peer's datagrams arrive on its connected socket.
 */
final class UdpSockets implements AutoCloseable {
    private static final int BUFFER_BYTES = 2_048;
    private static final int SOCKET_BUFFER_BYTES = 1 << 20;
    private static final int DATAGRAMS_PER_SOCKET = 64;
    /** After this many consecutive errors the port is considered unusable. */
    private static final int MAX_FAILURES_IN_A_ROW = 1_000;

    private final DatagramChannel common;
    private final Selector selector;
    private final int port;
    private final ConnectedSockets connected;
    private final AddressSockets addresses;

    /** The sockets that the last wait found readable. */
    private final List<SelectionKey> ready = new ArrayList<>();

    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private int failuresInARow;

    /** Receives datagrams and refusals. */
    interface Receiver {
        void received(byte[] datagram, InetSocketAddress from);

        void refused(Step.Probe probe);
    }

    private UdpSockets(DatagramChannel common, Selector selector, InetSocketAddress local) {
        this.common = common;
        this.selector = selector;
        this.port = local.getPort();
        this.connected = new ConnectedSockets(selector, local);
        this.addresses = new AddressSockets(selector, local, SOCKET_BUFFER_BYTES);
    }

    /** Binds the port; fails with a user-friendly message if another program is using it. */
    static UdpSockets bind(InetSocketAddress listen) {
        try {
            DatagramChannel channel = openCommon(listen);
            Selector selector = Surroundings.current().sockets().openSelector();
            channel.register(selector, SelectionKey.OP_READ);
            return new UdpSockets(channel, selector, (InetSocketAddress) channel.getLocalAddress());
        } catch (IOException e) {
            String remedy = e instanceof BindException
                    ? ": another program is using it (see: ss -lunp), or the address is not this machine's"
                    : "";
            throw new ControlPlaneException("cannot listen on UDP " + listen + remedy + " (" + e.getMessage() + ")", e);
        }
    }

    /**
     * The port is shared within one process but never between processes, so sharing is enabled only after binding.
     * Testing the port with a temporary socket would not work: a child process started meanwhile would hold it a little
     * longer.
     */
    private static DatagramChannel openCommon(InetSocketAddress listen) throws IOException {
        DatagramChannel channel = Surroundings.current().sockets().openDatagramChannel();
        try {
            prepare(channel);
            channel.bind(listen);
            channel.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            return channel;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    static void prepare(DatagramChannel channel) throws IOException {
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BUFFER_BYTES);
    }

    int port() {
        return port;
    }

    /** Waits up to {@code millis} for datagrams; 0 does not wait. */
    void await(long millis) throws IOException {
        ready.clear();
        int _ = millis > 0 ? selector.select(ready::add, millis) : selector.selectNow(ready::add);
    }

    /** Ends a wait; may be called from any thread. */
    void wakeUp() {
        selector.wakeup();
    }

    void send(Step.Send send, long now) throws IOException {
        if (Beacons.isBeacon(send.datagram())) {
            broadcast(send);
            return;
        }
        if (addresses.send(send.datagram(), send.address(), now)) {
            return;
        }
        Step.Probe probe = send.probe();
        Connected own = probe == null ? null : connected.of(send.address(), probe, now);
        ByteBuffer datagram = ByteBuffer.wrap(send.datagram());
        if (own == null) {
            common.send(datagram, send.address());
            return;
        }
        try {
            own.channel.write(datagram);
        } catch (IOException e) {
            // The error may belong to an earlier datagram; only sending another one raises it again.
            writeAgain(own.channel, send);
        }
    }

    /** Java's sockets get only the groups that they have joined, even the one that every host is in. */
    void receiveBeaconsOn(List<LanAddress> lans) {
        for (LanAddress lan : lans) {
            if (!lan.own().isIpv4() && lan.own().address().isLinkLocalAddress()) {
                try {
                    Surroundings.current().joinGroup(common, LanAddress.ALL_NODES, lan.interfaceIndex());
                } catch (IOException | IllegalArgumentException e) {
                    // It has joined before, the interface is gone, or this socket has no IPv6.
                }
            }
        }
    }

    /** Only beacons may be broadcast, whatever address a member announces. */
    private void broadcast(Step.Send send) throws IOException {
        common.setOption(StandardSocketOptions.SO_BROADCAST, true);
        try {
            common.send(ByteBuffer.wrap(send.datagram()), send.address());
        } finally {
            common.setOption(StandardSocketOptions.SO_BROADCAST, false);
        }
    }

    private void writeAgain(DatagramChannel channel, Step.Send send) throws IOException {
        try {
            channel.write(ByteBuffer.wrap(send.datagram()));
        } catch (IOException e) {
            // For example, this machine no longer has the socket's source address. The next probe reconnects.
            connected.close(send.address());
            common.send(ByteBuffer.wrap(send.datagram()), send.address());
        }
    }

    /** Delivers what the last wait found, and closes expired connected sockets. */
    void receive(Receiver receiver, long now) throws IOException {
        if (!common.isOpen()) {
            throw new ClosedChannelException();
        }
        List<Step.Probe> refused = new ArrayList<>();
        for (SelectionKey key : ready) {
            if (key.attachment() instanceof Connected own) {
                drain(own, receiver, refused, now);
            } else {
                drainUnconnected((AddressSockets.Bound) key.attachment(), receiver, now);
            }
        }
        ready.clear();
        addresses.maintain(now);
        connected.closeOld(now);
        refused.forEach(receiver::refused);
    }

    private void drain(Connected own, Receiver receiver, List<Step.Probe> refused, long now) {
        try {
            if (drain(own.channel, null, receiver, now)) {
                own.heard();
            }
        } catch (PortUnreachableException e) {
            // When a connection over TCP has ended, it is this host that refuses, which says nothing about the member.
            if (!TcpAddresses.contain(own.address)) {
                refused.add(own.probe());
            }
        } catch (IOException e) {
            // A firewall or router on the path rejected it (ICMP "administratively prohibited" or similar, which anyone
            // can forge). That says nothing about the process, so the protocol treats it as a lost datagram.
        }
    }

    /** The kernel may return an error, for example when an interface disappears; later datagrams may still arrive. */
    private void drainUnconnected(AddressSockets.@Nullable Bound bound, Receiver receiver, long now)
            throws IOException {
        try {
            drain(bound == null ? common : bound.channel(), bound, receiver, now);
            failuresInARow = 0;
        } catch (IOException e) {
            if (!common.isOpen() || ++failuresInARow >= MAX_FAILURES_IN_A_ROW) {
                throw e;
            }
        }
    }

    /** Returns whether any datagram was read. */
    private boolean drain(DatagramChannel channel, AddressSockets.@Nullable Bound bound, Receiver receiver, long now)
            throws IOException {
        for (int i = 0; i < DATAGRAMS_PER_SOCKET; i++) {
            buffer.clear();
            InetSocketAddress from = (InetSocketAddress) channel.receive(buffer);
            if (from == null) {
                return i > 0;
            }
            byte[] datagram = new byte[buffer.flip().remaining()];
            buffer.get(datagram);
            // A broadcast does not show which of this machine's addresses its sender uses.
            if (!Beacons.isBeacon(datagram)) {
                addresses.received(from, bound, now);
            }
            receiver.received(datagram, from);
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        connected.close();
        addresses.close();
        common.close();
        selector.close();
    }
}
