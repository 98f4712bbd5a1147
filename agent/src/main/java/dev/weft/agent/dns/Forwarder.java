package dev.weft.agent.dns;

import dev.weft.agent.dns.Handling.Action;
import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.os.Clock;
import dev.weft.agent.os.InterfaceSocket;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a {@link ServerChoice}.
 *
 * @param meshIndex that of the mesh interface; 0 if it is missing
 * @param exit null unless an exit is chosen and works
 * @param uplink opens sockets whose queries are not redirected to the exit
 */
record Forwarder(
        ServerChoice choice,
        Failover failover,
        int meshIndex,
        BooleanSupplier usesExit,
        @Nullable InetAddress exit,
        Underlay uplink,
        Clock clock)
        implements Directory.OtherDomains {
    /** The servers that a machine would ask if the network had none. */
    record Usual(List<InetAddress> servers, int port) {}

    @Override
    public Handling handling(InetAddress source, List<String> name) {
        return choice.handling(source, name);
    }

    @Override
    public Optional<byte[]> ask(Handling handling, byte[] query, boolean isTcp) {
        return failover.ask(handling, (server, waitMillis) -> exchange(server, query, isTcp, waitMillis))
                .or(() -> {
                    Usual usual = usual(handling.otherwise(), Path.of("/"));
                    return new Upstream(usual::servers, usual.port(), Underlay.SYSTEM, clock).ask(query, isTcp);
                });
    }

    /** @param root the root of the file system */
    Usual usual(Action action, Path root) {
        if (action == Action.FAIL) {
            return new Usual(List.of(), Upstream.PORT);
        }
        List<InetAddress> servers = action == Action.ASK_SYSTEM
                ? ResolverFiles.serversIn(root.resolve("etc/resolv.conf"))
                : new ResolverFiles(root).uplinkServers(choice::isOutside);
        if (!usesExit.getAsBoolean()) {
            return new Usual(servers, Upstream.PORT);
        }
        // The kernel does not confine the agent's user to the exit.
        List<InetAddress> inside =
                servers.stream().filter(server -> !choice.isOutside(server)).toList();
        return inside.isEmpty()
                ? new Usual(Stream.ofNullable(exit).toList(), NameDuties.DNS_PORT)
                : new Usual(inside, Upstream.PORT);
    }

    private byte[] exchange(Handling.Server server, byte[] query, boolean isTcp, int waitMillis) throws IOException {
        InetSocketAddress address = new InetSocketAddress(server.address(), Upstream.PORT);
        if (server.via() == Handling.Via.OWN_NETWORK) {
            return new Upstream(List::of, Upstream.PORT, uplink, clock).exchange(address, query, isTcp, waitMillis);
        }
        try (InterfaceSocket socket = new InterfaceSocket(meshIndex, address, isTcp, waitMillis, clock)) {
            socket.send(isTcp ? TcpMessages.framed(query) : query);
            return Upstream.checked(
                    query,
                    isTcp
                            ? socket.receiveAll(Short.toUnsignedInt(
                                            socket.receiveAll(Short.BYTES).getShort()))
                                    .array()
                            : socket.receive(Upstream.MAX_UDP_BYTES));
        }
    }
}
