package dev.weft.agent.nat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Two sockets whose datagrams {@link PunchTable} sends from the control port and from WireGuard's. */
final class StandInSockets implements AutoCloseable {

    private static final int BUFFER_BYTES = 1_500;
    private static final Logger LOG = LoggerFactory.getLogger(StandInSockets.class);

    private final Map<Flow.Port, DatagramChannel> channels = new EnumMap<>(Flow.Port.class);

    StandInSockets(Underlay underlay) throws IOException {
        try {
            for (Flow.Port port : Flow.Port.values()) {
                DatagramChannel channel = underlay.udpChannel();
                channels.put(port, channel);
                channel.bind(null).configureBlocking(false);
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    Map<Flow.Port, Integer> ports() {
        Map<Flow.Port, Integer> ports = new EnumMap<>(Flow.Port.class);
        channels.forEach((port, channel) -> ports.put(port, channel.socket().getLocalPort()));
        return ports;
    }

    /** A datagram that cannot be sent counts as lost. */
    void send(Flow flow, byte[] datagram) {
        try {
            Objects.requireNonNull(channels.get(flow.port()))
                    .send(ByteBuffer.wrap(datagram), flow.to().toSocketAddress());
        } catch (IOException e) {
            LOG.debug("cannot send to {}", flow.to(), e);
        }
    }

    /** Delivers up to {@code max} waiting datagrams of each socket. */
    void drain(int max, BiConsumer<Flow, byte[]> receiver) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        for (Map.Entry<Flow.Port, DatagramChannel> socket : channels.entrySet()) {
            for (int count = 0; count < max; count++) {
                InetSocketAddress from = (InetSocketAddress) socket.getValue().receive(buffer.clear());
                if (from == null) {
                    break;
                }
                if (from.getPort() != 0) {
                    receiver.accept(
                            new Flow(socket.getKey(), Endpoint.of(from)),
                            Arrays.copyOf(buffer.array(), buffer.position()));
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (DatagramChannel channel : channels.values()) {
            channel.close();
        }
    }
}
