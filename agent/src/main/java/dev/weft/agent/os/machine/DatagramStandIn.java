package dev.weft.agent.os.machine;

import dev.weft.agent.os.UnderlayUser;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Arrays;
import java.util.function.BiConsumer;
import org.apache.commons.io.IOUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A {@link StandInSocket} of the kernel. */
record DatagramStandIn(DatagramChannel channel, int port) implements StandInSocket {
    private static final int BUFFER_BYTES = 1_500;
    private static final int MAX_DRAINED = 256;
    private static final Logger LOG = LoggerFactory.getLogger(DatagramStandIn.class);

    static StandInSocket open() throws IOException {
        DatagramChannel channel = UnderlayUser.open(Underlay.SYSTEM::udpChannel);
        try {
            channel.bind(null).configureBlocking(false);
            return new DatagramStandIn(channel, ((InetSocketAddress) channel.getLocalAddress()).getPort());
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    @Override
    public void send(Endpoint to, byte[] datagram) {
        try {
            channel.send(ByteBuffer.wrap(datagram), to.toSocketAddress());
        } catch (IOException e) {
            LOG.debug("cannot send to {}", to, e);
        }
    }

    @Override
    public void drain(BiConsumer<Endpoint, byte[]> receiver) {
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try {
            for (int count = 0;
                    count < MAX_DRAINED && channel.receive(buffer.clear()) instanceof InetSocketAddress from;
                    count++) {
                if (from.getPort() != 0) {
                    receiver.accept(Endpoint.of(from), Arrays.copyOf(buffer.array(), buffer.position()));
                }
            }
        } catch (IOException e) {
            LOG.debug("cannot receive", e);
        }
    }

    @Override
    public void close() {
        IOUtils.closeQuietly(channel);
    }
}
