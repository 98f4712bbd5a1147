package dev.weft.agent.dns;

import dev.weft.agent.dns.Handling.Action;
import dev.weft.agent.dns.Handling.Via;
import dev.weft.agent.hosts.NameDuties;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.surroundings.Surroundings;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a {@link ServerChoice}.
 *
 * @param meshIndex that of the mesh interface; 0 if it is missing
 * @param exit null unless an exit is chosen and works
 */
record Forwarder(
        ServerChoice choice,
        Failover failover,
        int meshIndex,
        BooleanSupplier usesExit,
        @Nullable InetAddress exit) implements Directory.OtherDomains {

    @Override
    public Handling handling(InetAddress source, List<String> name) {
        return choice.handling(source, name);
    }

    @Override
    public Lookup lookup(Handling handling, byte[] query, boolean isTcp) {
        Action action = handling.otherwise();
        return new Lookup(
                query,
                isTcp,
                failover.turns(handling, meshIndex),
                failover,
                action == Action.FAIL
                        ? null
                        : () -> usual(action, Surroundings.current().file(Path.of("/"))));
    }

    /**
     * The servers that the machine would ask if the network had none.
     *
     * @param root the root of the file system
     */
    List<Turn> usual(Action action, Path root) {
        List<InetAddress> servers = action == Action.ASK_SYSTEM
                ? ResolverFiles.serversIn(root.resolve("etc/resolv.conf"))
                : new ResolverFiles(root).uplinkServers(choice::isOutside);
        if (!usesExit.getAsBoolean()) {
            return Turn.of(servers, DnsServers.PORT, Via.ANY_ROUTE);
        }
        // The kernel does not confine the agent's user to the exit.
        List<InetAddress> inside =
                servers.stream().filter(server -> !choice.isOutside(server)).toList();
        return inside.isEmpty()
                ? Turn.of(Stream.ofNullable(exit).toList(), NameDuties.DNS_PORT, Via.ANY_ROUTE)
                : Turn.of(inside, DnsServers.PORT, Via.ANY_ROUTE);
    }
}
