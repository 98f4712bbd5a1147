package dev.weft.agent.portmap;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Talks to the real gateway. What other hosts send is dropped unread. */
final class RouterSockets implements RouterLink, AutoCloseable {
    /** How long each sending of a datagram waits for its answer. */
    private static final List<Integer> WAITS_MILLIS = List.of(250, 500, 1_000);

    private static final int FETCH_MILLIS = 3_000;
    private static final int MAX_DATAGRAM_BYTES = 2_048;
    private static final InetAddress DISCOVERY_GROUP = Endpoint.parseAddress("239.255.255.250");
    private static final InetSocketAddress ANNOUNCEMENTS =
            Endpoint.parse("224.0.0.1:5350").toSocketAddress();
    private static final int MAX_ANNOUNCEMENTS = 64;
    private static final Logger LOG = LoggerFactory.getLogger(RouterSockets.class);

    private final Gateway gateway;
    private final Clock clock;
    private @Nullable DatagramChannel listener;

    RouterSockets(Gateway gateway, Clock clock) {
        this.gateway = gateway;
        this.clock = clock;
    }

    @Override
    public Gateway gateway() {
        return gateway;
    }

    @Override
    public List<byte[]> announcements() {
        List<byte[]> datagrams = new ArrayList<>();
        try {
            if (listener == null) {
                listener = DatagramChannel.open(StandardProtocolFamily.INET);
                listen(listener);
            }
            ByteBuffer buffer = ByteBuffer.allocate(MAX_DATAGRAM_BYTES);
            for (int read = 0;
                    read < MAX_ANNOUNCEMENTS && listener.receive(buffer.clear()) instanceof InetSocketAddress sender;
                    read++) {
                if (sender.getAddress().equals(gateway.address())) {
                    datagrams.add(Arrays.copyOf(buffer.array(), buffer.position()));
                }
            }
        } catch (IOException e) {
            // The epoch still shows a restart, only later.
            LOG.debug("cannot listen for the router's announcements: {}", e.toString());
            close();
        }
        return datagrams;
    }

    private void listen(DatagramChannel channel) throws IOException {
        NetworkInterface lan = NetworkInterface.getByInetAddress(gateway.own());
        if (lan == null) {
            throw new IOException("the machine's address is gone");
        }
        // Other programs on this machine may wait for the same announcements.
        channel.setOption(StandardSocketOptions.SO_REUSEADDR, true)
                .bind(ANNOUNCEMENTS)
                .configureBlocking(false);
        channel.join(ANNOUNCEMENTS.getAddress(), lan);
    }

    @Override
    public void close() {
        IOUtils.closeQuietly(listener);
        listener = null;
    }

    @Override
    public <T> Optional<T> ask(int port, byte[] request, Function<byte[], Optional<T>> reader) {
        try (DatagramSocket socket = new DatagramSocket(0, gateway.own())) {
            if (port != DISCOVERY_PORT) {
                // A connected socket learns at once that the port is closed.
                socket.connect(gateway.address(), port);
            }
            for (int waitMillis : WAITS_MILLIS) {
                socket.send(new DatagramPacket(request, request.length, gateway.address(), port));
                if (port == DISCOVERY_PORT) {
                    socket.send(new DatagramPacket(request, request.length, DISCOVERY_GROUP, port));
                }
                Optional<T> answer = receive(socket, clock.monotonicMillis() + waitMillis, reader);
                if (answer.isPresent()) {
                    return answer;
                }
            }
        } catch (IOException e) {
            LOG.debug("the router does not answer on UDP port {}: {}", port, e.toString());
        }
        return Optional.empty();
    }

    private <T> Optional<T> receive(DatagramSocket socket, long endMillis, Function<byte[], Optional<T>> reader)
            throws IOException {
        byte[] buffer = new byte[MAX_DATAGRAM_BYTES];
        Optional<T> answer = Optional.empty();
        try {
            while (answer.isEmpty()) {
                DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
                socket.setSoTimeout(millisUntil(endMillis));
                socket.receive(packet);
                if (packet.getAddress().equals(gateway.address())) {
                    answer = reader.apply(Arrays.copyOf(buffer, packet.getLength()));
                }
            }
            return answer;
        } catch (SocketTimeoutException e) {
            return Optional.empty();
        }
    }

    @Override
    public byte[] fetch(int port, byte[] request) {
        long endMillis = clock.monotonicMillis() + FETCH_MILLIS;
        byte[] response = new byte[MAX_RESPONSE_BYTES];
        int length = 0;
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            // Once that address is gone, the gateway's may belong to another network's router.
            socket.bind(new InetSocketAddress(gateway.own(), 0));
            socket.connect(new InetSocketAddress(gateway.address(), port), FETCH_MILLIS);
            socket.getOutputStream().write(request);
            InputStream in = socket.getInputStream();
            int read = 0;
            while (read >= 0 && length < response.length) {
                socket.setSoTimeout(millisUntil(endMillis));
                read = in.read(response, length, response.length - length);
                length += Math.max(0, read);
            }
        } catch (IOException e) {
            // Some routers keep the connection open after a whole response, so what has arrived counts.
            LOG.debug("the router's response on TCP port {} did not finish: {}", port, e.toString());
        }
        return Arrays.copyOf(response, length);
    }

    private int millisUntil(long endMillis) throws SocketTimeoutException {
        long left = endMillis - clock.monotonicMillis();
        if (left <= 0) {
            throw new SocketTimeoutException();
        }
        return (int) left;
    }
}
