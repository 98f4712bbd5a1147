package dev.weft.agent.dns;

import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.os.UnderlayUser;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.routing.LostAddresses;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The machine's own connection, for the names and sockets that the agent needs to find its exit or the network's DNS
 * servers again. Nothing that the agent does for others may bypass an exit this way.
 */
public final class Uplink implements Underlay {
    private final DnsSettings settings;
    private final Supplier<Snapshot> snapshot;
    private final UplinkResolver resolver;

    public Uplink(DnsSettings settings, Supplier<Snapshot> snapshot, Clock clock) {
        this.settings = settings;
        this.snapshot = snapshot;
        this.resolver = new UplinkResolver(
                new ResolverFiles(Surroundings.current().file(Path.of("/"))),
                address -> !isOwn(address) && !isInMesh(address, snapshot.get()),
                servers -> (query, isTcp) -> ask(servers, query, isTcp, clock),
                SYSTEM::resolve,
                clock);
    }

    private static Optional<byte[]> ask(List<InetAddress> servers, byte[] query, boolean isTcp, Clock clock) {
        Lookup lookup = new Lookup(query, isTcp, Turn.of(servers, DnsServers.PORT, Handling.Via.OWN_NETWORK), 0);
        LookupLoop.complete(List.of(lookup), clock);
        return lookup.response();
    }

    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
        boolean usesExit = settings.usesExit().getAsBoolean();
        if (!usesExit && !isRedirected(host)) {
            return SYSTEM.resolve(host);
        }
        try {
            return resolver.resolve(host).toArray(InetAddress[]::new);
        } catch (NoNameServerException e) {
            if (!usesExit) {
                throw new NoNameServerException("no name server of this machine's own network gives an answer; check"
                        + " its connection, or put the name into /etc/hosts");
            }
            throw UnderlayUser.id() != UnderlayUser.NONE
                    ? e
                    : new NoNameServerException("an agent that runs as root can ask beside its exit only with the"
                            + " capability CAP_SETUID and the user id 65535; grant these, or run it as another user");
        }
    }

    /** Whether the system's resolver would ask the network about a name that the world outside may know. */
    boolean isRedirected(String host) {
        if (settings.consent().listed().isEmpty()) {
            return false;
        }
        List<String> name =
                List.of(host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "").split("\\.", -1));
        List<DomainName> domains = new ServerChoice(snapshot.get(), NameDuties.NONE, settings, List.of())
                .domains().stream()
                        .filter(domain -> ServerChoice.covers(domain, name))
                        .toList();
        return !domains.isEmpty() && domains.stream().noneMatch(DomainName::isPrivate);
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
                    || Surroundings.current().addresses().stream()
                            .anyMatch(own -> own.address().equals(address));
        } catch (SocketException e) {
            return false;
        }
    }

    /** The machine's own network may lie in the mesh's range, so only the members' addresses count. */
    static boolean isInMesh(InetAddress address, Snapshot snapshot) {
        View view = snapshot.view();
        return view.members().stream()
                .anyMatch(member -> address.equals(member.meshIp6())
                        || address.equals(LostAddresses.reaching(member, snapshot.self(), view)));
    }
}
