package dev.weft.agent.dns;

import dev.weft.agent.os.Clock;
import dev.weft.agent.os.UnderlayUser;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.routing.LostAddresses;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The machine's own connection, for the names and sockets that the agent needs to find its exit again. Nothing that the
 * agent does for others may take this way.
 */
public final class Uplink implements Underlay {
    private final BooleanSupplier usesExit;
    private final UplinkResolver resolver;

    /** @param usesExit whether an exit is chosen, working or not */
    public Uplink(BooleanSupplier usesExit, Supplier<Snapshot> snapshot, Clock clock) {
        this.usesExit = usesExit;
        this.resolver = new UplinkResolver(
                new ResolverFiles(Path.of("/")),
                address -> !isOwn(address) && !isInMesh(address, snapshot.get()),
                servers -> new Upstream(() -> servers, Upstream.PORT, this, clock)::ask,
                SYSTEM::resolve,
                clock);
    }

    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
        if (!usesExit.getAsBoolean()) {
            return SYSTEM.resolve(host);
        }
        try {
            return resolver.resolve(host).toArray(InetAddress[]::new);
        } catch (NoNameServerException e) {
            throw UnderlayUser.id() != UnderlayUser.NONE
                    ? e
                    : new NoNameServerException("an agent that runs as root can ask beside its exit only with the"
                            + " capability CAP_SETUID and the user id 65535; grant these, or run it as another user");
        }
    }

    /** Exempt even while no exit is chosen, so that a connection survives the choice of one. */
    @Override
    public Socket tcpSocket() throws IOException {
        Socket socket = SYSTEM.tcpSocket();
        // Java creates the kernel's socket only when it is first used.
        UnderlayUser.open(socket::getReceiveBufferSize);
        return socket;
    }

    @Override
    public DatagramChannel udpChannel() throws IOException {
        return UnderlayUser.open(SYSTEM::udpChannel);
    }

    /** A server on this machine is a stub, whose own questions go to the exit. */
    private static boolean isOwn(InetAddress address) {
        try {
            return address.isLoopbackAddress()
                    || address.isAnyLocalAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            return false;
        }
    }

    /** The machine's own network may lie in the mesh's range, so only the members' addresses count. */
    private static boolean isInMesh(InetAddress address, Snapshot snapshot) {
        View view = snapshot.view();
        return view.members().stream()
                .anyMatch(member -> address.equals(member.meshIp6())
                        || address.equals(LostAddresses.reaching(member, snapshot.self(), view)));
    }
}
