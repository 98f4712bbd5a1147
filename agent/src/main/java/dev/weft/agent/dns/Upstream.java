package dev.weft.agent.dns;

import dev.weft.agent.os.Clock;
import dev.weft.controlplane.Endpoint;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This machine's own resolvers. Messages pass unchanged and are not cached, so DNSSEC works end to end. */
final class Upstream {
    /** As many as the C library uses. */
    static final int MAX_SERVERS = 3;

    /** For each server; short enough to try another before a client gives up. */
    static final int WAIT_MILLIS = 2_000;

    private static final int PORT = 53;
    private static final int HEADER_BYTES = 12;
    private static final int MAX_UDP_BYTES = 4_096;
    private static final int MAX_TCP_BYTES = 65_535;
    private static final Logger LOG = LoggerFactory.getLogger(Upstream.class);

    private final Path resolvConf;
    private final int port;
    private final Clock clock;

    Upstream(Path resolvConf, int port, Clock clock) {
        this.resolvConf = resolvConf;
        this.port = port;
        this.clock = clock;
    }

    static Upstream ofThisMachine(Clock clock) {
        return new Upstream(Path.of("/etc/resolv.conf"), PORT, clock);
    }

    /**
     * Asks the servers in turn, by the client's own transport. If all fail or refuse, the last such response is
     * returned, since it may give the reason; empty if none responds.
     */
    Optional<byte[]> ask(byte[] query, boolean isTcp) {
        Optional<byte[]> last = Optional.empty();
        for (InetAddress address : servers()) {
            InetSocketAddress server = new InetSocketAddress(address, port);
            try {
                byte[] answer = isTcp ? askByTcp(server, query) : askByUdp(server, query);
                if (answer.length >= HEADER_BYTES && Arrays.equals(answer, 0, Short.BYTES, query, 0, Short.BYTES)) {
                    last = Optional.of(answer);
                    if (!Responder.isServerFailure(answer)) {
                        break;
                    }
                }
            } catch (IOException e) {
                LOG.debug("the resolver at {} does not answer: {}", server, e.getMessage());
            }
        }
        return last;
    }

    /** Read for every question, because the file changes whenever the machine changes its network. */
    List<InetAddress> servers() {
        List<InetAddress> servers = new ArrayList<>();
        try {
            for (String line : Files.readAllLines(resolvConf, StandardCharsets.ISO_8859_1)) {
                String[] words = line.strip().split("[\\s#;]+", -1);
                if (words.length > 1 && words[0].equals("nameserver") && servers.size() < MAX_SERVERS) {
                    parse(words[1]).ifPresent(servers::add);
                }
            }
        } catch (IOException e) {
            LOG.debug("cannot read {}: {}", resolvConf, e.getMessage());
        }
        // As in the C library.
        return servers.isEmpty() ? List.of(InetAddress.getLoopbackAddress()) : servers;
    }

    private static Optional<InetAddress> parse(String text) {
        try {
            // Home routers often announce themselves as fe80::1%eth0. In brackets, Java looks no name up.
            return Optional.of(
                    text.contains("%") ? InetAddress.getByName("[" + text + "]") : Endpoint.parseAddress(text));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** A new socket has a random port, and receives only from the server. */
    private static byte[] askByUdp(InetSocketAddress server, byte[] query) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(server);
            socket.setSoTimeout(WAIT_MILLIS);
            socket.send(new DatagramPacket(query, query.length));
            DatagramPacket answer = new DatagramPacket(new byte[MAX_UDP_BYTES], MAX_UDP_BYTES);
            socket.receive(answer);
            return Arrays.copyOf(answer.getData(), answer.getLength());
        }
    }

    private byte[] askByTcp(InetSocketAddress server, byte[] query) throws IOException {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(server, WAIT_MILLIS);
            TcpMessages.write(socket, query);
            return TcpMessages.read(socket, MAX_TCP_BYTES, WAIT_MILLIS, clock);
        }
    }
}
