package dev.weft.agent.hosts;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What guests and exits mean for the names on this machine.
 *
 * @param guests all guests of the network, each with its IPv4 address first
 * @param forwardsFor the sources whose questions about other domains are passed on to this machine's own resolvers
 * @param exit the mesh address of the exit that this machine uses, which then answers all of its questions
 * @param closedToGuests the ranges to which this machine forwards nothing from its guests
 * @param mistaken the addresses of given names that would lead to another host here
 */
public record NameDuties(
        List<NamedHost> guests,
        List<IpPrefix> forwardsFor,
        @Nullable InetAddress exit,
        List<IpPrefix> closedToGuests,
        List<IpPrefix> mistaken) {
    /**
     * The resolver's port on every member's mesh addresses. It needs no privilege, and lies above the range from which
     * Linux picks ports for clients.
     */
    public static final int DNS_PORT = 61053;

    /** Where the agent takes the questions that are sent by IPv4, while it reaches its exit by IPv6 only. */
    public static final InetAddress LOOPBACK = Endpoint.parseAddress("127.0.0.1");

    public static final NameDuties NONE = new NameDuties(List.of(), List.of(), null);

    public NameDuties {
        guests = List.copyOf(guests);
        forwardsFor = List.copyOf(forwardsFor);
        closedToGuests = List.copyOf(closedToGuests);
    }

    /** For a machine that forwards whatever its guests send. */
    public NameDuties(List<NamedHost> guests, List<IpPrefix> forwardsFor, @Nullable InetAddress exit) {
        this(guests, forwardsFor, exit, List.of(), List.of());
    }
}
