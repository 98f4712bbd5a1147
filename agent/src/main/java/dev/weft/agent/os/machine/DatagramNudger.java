package dev.weft.agent.os.machine;

import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends one datagram of one byte to the discard port of every address. */
final class DatagramNudger implements Nudger {
    private static final Logger LOG = LoggerFactory.getLogger(DatagramNudger.class);
    private static final int DISCARD_PORT = 9;

    @Override
    public void nudge(List<InetAddress> meshAddresses) {
        try (DatagramChannel socket = Surroundings.current().sockets().openDatagramChannel()) {
            for (InetAddress address : meshAddresses) {
                send(socket, address);
            }
        } catch (IOException e) {
            LOG.atDebug().addKeyValue("error", e.getMessage()).log("nudge.failed");
        }
    }

    @Override
    public StandInSocket openStandIn() throws IOException {
        return DatagramStandIn.open();
    }

    private static void send(DatagramChannel socket, InetAddress address) {
        try {
            socket.send(ByteBuffer.allocate(1), new InetSocketAddress(address, DISCARD_PORT));
        } catch (IOException | RuntimeException e) {
            // An unsupported address family, a peer without an endpoint, or an error from an earlier nudge. Continue
            // with the next address.
            LOG.atDebug()
                    .addKeyValue("address", address.getHostAddress())
                    .addKeyValue("error", e.getMessage())
                    .log("nudge.failed");
        }
    }
}
