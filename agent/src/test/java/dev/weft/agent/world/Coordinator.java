package dev.weft.agent.world;

import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.coordinator.service.SimulatedCoordinator;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Moment;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.SelectorProvider;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A coordinator's real core and routes as a process of the world. Its store is in memory, and its requests come over
 * TCP in a form of their own, since the JDK's HTTPS cannot be given other sockets.
 */
public final class Coordinator {
    private static final int PORT = CoordinatorAddress.DEFAULT_PORT;
    private static final int CONNECT_MILLIS = 4_000;
    private static final int READ_MILLIS = 20_000;
    private static final long WAKE_MILLIS = 50;

    private final Node node;
    private final SimulatedCoordinator core;
    private @Nullable VirtualProcess process;

    /** For the network of that member. It does not run yet. */
    public Coordinator(Node node, Node member) {
        this.node = node;
        NetworkId network =
                NetworkId.parse(member.get("/v1/status").at("/network/id").asString());
        core = new SimulatedCoordinator(
                network,
                new BouncyCastleCrypto(),
                node.world.random.nextLong(),
                new Moment(0, node.kernel.wallMillis()));
    }

    /** The fields of {@code POST /v1/plane} that name it. */
    public Map<String, String> fields() {
        return Map.of(
                "coordinator", node.outerAddress().getHostAddress(), "coordinatorKey", SimulatedCoordinator.TLS_KEY);
    }

    public void start() {
        process = node.start("coordinator", () -> {
            core.start(Clock.system().now());
            try {
                serve(Surroundings.current().sockets());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    public VirtualProcess process() {
        return Objects.requireNonNull(process);
    }

    private void serve(SelectorProvider sockets) throws IOException {
        DatagramChannel udp = sockets.openDatagramChannel().bind(new InetSocketAddress(PORT));
        Selector selector = sockets.openSelector();
        udp.configureBlocking(false).register(selector, SelectionKey.OP_READ);
        ServerSocket tcp = Surroundings.current().tcpListener();
        tcp.bind(new InetSocketAddress(PORT));
        Surroundings.current().threads("accept").execute(() -> acceptAll(tcp, udp));
        ByteBuffer buffer = ByteBuffer.allocate(2_048);
        while (udp.isOpen()) {
            selector.select(key -> {}, WAKE_MILLIS);
            core.checkForStall(Clock.system().now());
            while (udp.receive(buffer.clear()) instanceof InetSocketAddress from) {
                core.receive(
                        Arrays.copyOf(buffer.array(), buffer.position()),
                        from,
                        Clock.system().now());
            }
            core.wake(Clock.system().now());
            carryOut(udp);
        }
    }

    private void carryOut(DatagramChannel udp) {
        core.carryOut((to, datagram) -> {
            try {
                udp.send(ByteBuffer.wrap(datagram), to);
            } catch (IOException e) {
                node.world.log("the coordinator has no route to " + to);
            }
        });
    }

    private void acceptAll(ServerSocket tcp, DatagramChannel udp) {
        try {
            while (!tcp.isClosed()) {
                Socket socket = tcp.accept();
                Surroundings.current().threads("request").execute(() -> answer(socket, udp));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void answer(Socket socket, DatagramChannel udp) {
        try (socket) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            String path = in.readUTF();
            String token = in.readUTF();
            byte[] body = in.readNBytes(in.readInt());
            core.checkForStall(Clock.system().now());
            Map.Entry<Integer, byte[]> reply =
                    core.ask("POST", path, token, body, Clock.system().now());
            carryOut(udp);
            write(socket, reply.getValue(), reply.getKey().toString());
        } catch (IOException e) {
            node.world.log("a client of the coordinator is gone: " + e);
        }
    }

    private static void write(Socket socket, byte[] body, String... head) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (String text : head) {
            out.writeUTF(text);
        }
        out.writeInt(body.length);
        out.write(body);
        bytes.writeTo(socket.getOutputStream());
    }

    /** For a member's process. */
    static Map.Entry<Integer, byte[]> ask(InetSocketAddress server, String path, String token, byte[] body)
            throws IOException {
        try (Socket socket = Surroundings.current().tcpSocket()) {
            socket.connect(server, CONNECT_MILLIS);
            socket.setSoTimeout(READ_MILLIS);
            write(socket, body, path, token);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            return Map.entry(Integer.valueOf(in.readUTF()), in.readNBytes(in.readInt()));
        }
    }
}
