package dev.weft.agent.dns;

import dev.weft.agent.os.Clock;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This machine's own resolvers. Messages pass unchanged and are not cached, so DNSSEC works end to end. */
final class Upstream {
    /** For each server; short enough to try another before a client gives up. */
    static final int WAIT_MILLIS = 2_000;

    static final int PORT = 53;
    static final int MAX_UDP_BYTES = 4_096;

    private static final int HEADER_BYTES = 12;
    private static final int MAX_TCP_BYTES = 65_535;
    private static final Logger LOG = LoggerFactory.getLogger(Upstream.class);

    private final Supplier<List<InetAddress>> servers;
    private final int port;
    private final Underlay sockets;
    private final Clock clock;

    Upstream(Supplier<List<InetAddress>> servers, int port, Underlay sockets, Clock clock) {
        this.servers = servers;
        this.sockets = sockets;
        this.port = port;
        this.clock = clock;
    }

    /**
     * Asks the servers in turn, by the client's own transport. If all fail or refuse, the last such response is
     * returned, since it may give the reason; empty if none responds.
     */
    Optional<byte[]> ask(byte[] query, boolean isTcp) {
        Optional<byte[]> last = Optional.empty();
        for (InetAddress address : servers.get()) {
            InetSocketAddress server = new InetSocketAddress(address, port);
            try {
                last = Optional.of(exchange(server, query, isTcp, WAIT_MILLIS));
                if (!Responder.isServerFailure(last.get())) {
                    break;
                }
            } catch (IOException e) {
                LOG.debug("the resolver at {} does not answer: {}", server, e.getMessage());
            }
        }
        return last;
    }

    byte[] exchange(InetSocketAddress server, byte[] query, boolean isTcp, int waitMillis) throws IOException {
        return checked(query, isTcp ? askByTcp(server, query, waitMillis) : askByUdp(server, query, waitMillis));
    }

    static byte[] checked(byte[] query, byte[] answer) throws IOException {
        if (answer.length < HEADER_BYTES || !Arrays.equals(answer, 0, Short.BYTES, query, 0, Short.BYTES)) {
            throw new IOException("the response does not match the query");
        }
        return answer;
    }

    /** A new socket has a random port, and receives only from the server. */
    private byte[] askByUdp(InetSocketAddress server, byte[] query, int waitMillis) throws IOException {
        try (DatagramSocket socket = sockets.udpChannel().socket()) {
            socket.connect(server);
            socket.setSoTimeout(waitMillis);
            socket.send(new DatagramPacket(query, query.length));
            DatagramPacket answer = new DatagramPacket(new byte[MAX_UDP_BYTES], MAX_UDP_BYTES);
            socket.receive(answer);
            return Arrays.copyOf(answer.getData(), answer.getLength());
        }
    }

    private byte[] askByTcp(InetSocketAddress server, byte[] query, int waitMillis) throws IOException {
        try (Socket socket = sockets.tcpSocket()) {
            socket.connect(server, waitMillis);
            TcpMessages.write(socket, query);
            return TcpMessages.read(socket, MAX_TCP_BYTES, waitMillis, clock);
        }
    }
}
