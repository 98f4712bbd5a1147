package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A dedicated socket for each address being probed: see {@link UdpSockets}. A socket is reused for the next probe,
 * which follows within seconds in a small mesh, but only while its peer responds. Silence is the only sign that it may
 * be sending from an address this machine no longer has.
 */
final class ConnectedSockets implements AutoCloseable {
    /** Maximum open sockets; the least recently used is evicted. */
    static final int MAX_CONNECTED = 64;

    /** Longer than a probe takes; a socket is not evicted sooner. */
    static final long PROBE_MILLIS = 1_500;

    /** How long a socket stays open for the next probe. */
    static final long KEPT_MILLIS = 15_000;

    private final Selector selector;
    private final InetSocketAddress local;
    /** The least recently used first. */
    private final Map<InetSocketAddress, Connected> open = new LinkedHashMap<>(16, 0.75f, true);

    /** A connected socket. */
    static final class Connected {
        final DatagramChannel channel;
        final InetAddress address;
        private final long firstProbe;
        private Step.Probe probe;
        private long probedAt;
        private boolean isHeard;

        private Connected(DatagramChannel channel, InetAddress address, Step.Probe probe) {
            this.channel = channel;
            this.address = address;
            this.firstProbe = probe.id();
            this.probe = probe;
        }

        /** The last probe that it was used for. */
        Step.Probe probe() {
            return probe;
        }

        /** Its peer has sent something. */
        void heard() {
            isHeard = true;
        }

        private boolean isGoodFor(Step.Probe next) {
            return isHeard || next.id() == firstProbe;
        }
    }

    ConnectedSockets(Selector selector, InetSocketAddress local) {
        this.selector = selector;
        this.local = local;
    }

    /** The socket for a probe; null if all are busy. */
    @Nullable
    Connected of(InetSocketAddress address, Step.Probe probe, long now) throws IOException {
        Connected known = open.get(address);
        if (known != null && !known.isGoodFor(probe)) {
            close(address);
            known = null;
        }
        if (known == null) {
            if (open.size() >= MAX_CONNECTED && !makeRoom(now)) {
                return null;
            }
            known = connect(address, probe);
            open.put(address, known);
        }
        known.probe = probe;
        known.probedAt = now;
        known.isHeard = false;
        return known;
    }

    private boolean makeRoom(long now) throws IOException {
        Map.Entry<InetSocketAddress, Connected> eldest =
                open.entrySet().iterator().next();
        if (now - eldest.getValue().probedAt < PROBE_MILLIS) {
            return false;
        }
        close(eldest.getKey());
        return true;
    }

    private Connected connect(InetSocketAddress address, Step.Probe probe) throws IOException {
        boolean ipv4 = address.getAddress() instanceof Inet4Address;
        DatagramChannel channel = Surroundings.current()
                .sockets()
                .openDatagramChannel(ipv4 ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6);
        InetAddress bindTo = local.getAddress();
        if (bindTo.isAnyLocalAddress()) {
            bindTo = InetAddress.getByName(ipv4 ? "0.0.0.0" : "::");
        }
        try {
            UdpSockets.prepare(channel);
            channel.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            channel.bind(new InetSocketAddress(bindTo, local.getPort()));
            channel.connect(address);
            Connected connected = new Connected(channel, address.getAddress(), probe);
            channel.register(selector, SelectionKey.OP_READ, connected);
            return connected;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Closes the socket for an address, if there is one. */
    void close(InetSocketAddress address) throws IOException {
        Connected known = open.remove(address);
        if (known != null) {
            known.channel.close();
        }
    }

    /** Closes sockets that have been idle for too long. */
    void closeOld(long now) throws IOException {
        Iterator<Connected> all = open.values().iterator();
        while (all.hasNext()) {
            Connected eldest = all.next();
            if (now - eldest.probedAt < KEPT_MILLIS) {
                return;
            }
            all.remove();
            eldest.channel.close();
        }
    }

    @Override
    public void close() throws IOException {
        for (Connected socket : open.values()) {
            socket.channel.close();
        }
        open.clear();
    }
}
