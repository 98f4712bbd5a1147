package dev.weft.agent.world;

import dev.weft.controlplane.Endpoint;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The sockets of one {@link Kernel}, and which of them gets a packet. */
final class Ports {
    private static final int FIRST_FREE = 32_768;
    private static final int FREE_PORTS = 16_000;
    private static final InetAddress ANY = Endpoint.parseAddress("0.0.0.0");

    private final Kernel kernel;
    private final List<UdpChannel> udp = new ArrayList<>();
    private final Map<SocketAddress, Consumer<Connection>> listeners = new HashMap<>();
    private final Map<Long, Connection> connections = new HashMap<>();
    private int opened;

    Ports(Kernel kernel) {
        this.kernel = kernel;
        opened = kernel.world.random.nextInt(FREE_PORTS);
    }

    int free() {
        return FIRST_FREE + opened++ % FREE_PORTS;
    }

    /** Null for all addresses. */
    @Nullable
    InetAddress bindable(InetAddress address) throws BindException {
        if (!address.isAnyLocalAddress() && !kernel.has(address)) {
            throw new BindException("Cannot assign requested address");
        }
        return address.isAnyLocalAddress() ? null : address;
    }

    /** The sockets of one process may share a port. */
    void bind(UdpChannel socket) throws BindException {
        if (kernel.takenPorts.contains(socket.port)
                || udp.stream().anyMatch(other -> other.port == socket.port && !other.process.equals(socket.process))) {
            throw new BindException("Address already in use");
        }
        udp.add(socket);
    }

    void release(UdpChannel socket) {
        udp.remove(socket);
    }

    /** Hands a datagram to the socket that fits it most closely, and returns whether there is one. */
    boolean deliver(Datagram datagram) {
        UdpChannel best = null;
        int bestFit = -1;
        for (UdpChannel socket : udp) {
            int fit = socket.peer != null ? 2 : socket.address != null ? 1 : 0;
            if (fit > bestFit
                    && socket.port == datagram.to().port()
                    && (socket.address == null
                            || socket.address.equals(datagram.to().address()))
                    && (socket.peer == null || socket.peer.equals(datagram.from()))) {
                best = socket;
                bestFit = fit;
            }
        }
        if (best != null) {
            best.deliver(datagram);
        }
        return best != null;
    }

    /** Returns the address at which it listens. */
    SocketAddress listen(SocketAddress wanted, Consumer<Connection> acceptor) throws IOException {
        SocketAddress address = wanted;
        if (wanted instanceof InetSocketAddress tcp) {
            address = new InetSocketAddress(
                    Objects.requireNonNullElse(bindable(tcp.getAddress()), ANY),
                    tcp.getPort() == 0 ? free() : tcp.getPort());
        } else {
            // The agent looks at the socket's file. Nothing ever connects to the real one.
            try (ServerSocketChannel real = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
                real.bind(wanted);
            }
        }
        if (listeners.putIfAbsent(address, acceptor) != null) {
            throw new BindException("Address already in use");
        }
        return address;
    }

    boolean listens(Path socket) {
        return listeners.containsKey(UnixDomainSocketAddress.of(socket));
    }

    long connectionsTo(int port) {
        return connections.values().stream()
                .filter(end -> end.isEstablished() && ((InetSocketAddress) end.remote).getPort() == port)
                .count();
    }

    void stopListening(SocketAddress address) {
        listeners.remove(address);
    }

    /** Begins to connect. */
    Connection connect(Kernel.Way way, SocketAddress remote) throws IOException {
        long id = kernel.world.nextConnection();
        Connection own;
        if (remote instanceof InetSocketAddress tcp) {
            InetAddress source = kernel.sourceTo(way, tcp.getAddress())
                    .orElseThrow(() -> new SocketException("Network is unreachable"));
            own = overTcp(id, way, new Endpoint(source, free()), Endpoint.of(tcp));
        } else if (listeners.containsKey(remote)) {
            own = new Connection(kernel.world.time, id, remote, remote);
            Connection other = new Connection(kernel.world.time, -id, remote, remote);
            own.wire = other::receive;
            other.wire = own::receive;
            listeners.get(remote).accept(other);
        } else {
            throw Files.exists(((UnixDomainSocketAddress) remote).getPath())
                    ? new ConnectException("Connection refused")
                    : new SocketException("No such file or directory");
        }
        own.open();
        return own;
    }

    private Connection overTcp(long id, Kernel.Way way, Endpoint local, Endpoint remote) {
        Connection end = new Connection(kernel.world.time, id, local.toSocketAddress(), remote.toSocketAddress());
        end.wire = packet -> send(way, local, remote, packet);
        end.whenOver = () -> connections.remove(id);
        connections.put(id, end);
        return end;
    }

    private void send(Kernel.Way way, Endpoint from, Endpoint to, Connection.Packet packet) {
        if (kernel.has(from.address())) {
            kernel.send(way, from.address(), from.port(), to, 12 + packet.data().remaining(), packet);
        }
    }

    void receive(Datagram datagram, Connection.Packet packet, Kernel.Way back) {
        Connection end = connections.get(packet.id());
        if (end == null && packet.type() == Connection.Type.OPEN) {
            Consumer<Connection> acceptor = listeners.getOrDefault(
                    datagram.to().toSocketAddress(),
                    listeners.get(new InetSocketAddress(ANY, datagram.to().port())));
            if (acceptor != null) {
                end = overTcp(packet.id(), back, datagram.to(), datagram.from());
                end.receive(packet);
                acceptor.accept(end);
                return;
            }
        }
        if (end != null && end.remote.equals(datagram.from().toSocketAddress())) {
            end.receive(packet);
        } else if (packet.type() != Connection.Type.RESET && kernel.sendsIcmp) {
            send(back, datagram.to(), datagram.from(), packet.reset());
        }
    }
}
