package dev.weft.agent.firewall;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.TcpSettings;
import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.os.network.InterfaceNames;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.UnderlayRoutes;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Ranges;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives which packets a machine's firewalls must pass.
 *
 * @param mesh the members' ranges, one for each address family
 * @param routes the machine's own
 */
public record Needs(AgentConfig config, List<IpPrefix> mesh, List<Route> routes, boolean forwardsIpv6) {
    private static final Set<String> ESTABLISHED = Set.of("established");

    /** A packet, and the rule that lets it pass. */
    public static final class Need {
        final Opening opening;
        final Packet packet;

        Need(Opening opening, Packet packet) {
            this.opening = opening;
            this.packet = packet;
        }
    }

    /** What other members need to begin a tunnel. */
    public List<Need> ports() {
        List<Need> needs = new ArrayList<>(port("udp", config.listenPort()));
        needs.addAll(port("udp", config.controlPort()));
        TcpSettings tcp = config.tcp();
        if (tcp != null && !tcp.listenAddress().getAddress().isLoopbackAddress()) {
            needs.addAll(port("tcp", tcp.listenAddress().getPort()));
        }
        return needs;
    }

    /** What members and guests need to reach this machine's services. */
    public List<Need> services(Duties duties) {
        List<Need> needs = new ArrayList<>();
        for (IpPrefix range : mesh) {
            for (String name : duties.isGateway() ? List.of(members(), guests()) : List.of(members())) {
                needs.add(new Need(new Opening.Input(name), input(range, name, "tcp", Packet.ANY_PORT, Packet.NEW)));
            }
        }
        return needs;
    }

    /** What routes, an exit, guests and a relay need. */
    public List<Need> forwarding(Duties duties) {
        List<Need> needs = new ArrayList<>();
        if (duties.isGateway()) {
            needs.addAll(port("udp", config.guestPort()));
        }
        for (IpPrefix range : mesh) {
            if (range.isIpv4() || forwardsIpv6) {
                addForwarding(duties, range, needs);
            }
        }
        return needs;
    }

    private void addForwarding(Duties duties, IpPrefix range, List<Need> needs) {
        List<IpPrefix> targets = Stream.concat(
                        duties.lans().stream(), duties.isExit() ? Ranges.EVERYTHING.stream() : Stream.empty())
                .filter(target -> target.isIpv4() == range.isIpv4())
                .toList();
        for (IpPrefix target : targets) {
            for (String device : UnderlayRoutes.devicesTo(target, UnderlayRoutes.without(members(), routes))) {
                needs.addAll(connection(range.isIpv4(), members(), device, range, target));
                if (duties.isGateway()) {
                    needs.addAll(connection(range.isIpv4(), guests(), device, null, target));
                }
                if (duties.sites().contains(target)) {
                    needs.add(new Need(
                            new Opening.Site(members(), target),
                            forwarded(range.isIpv4(), device, members(), target, range, Packet.NEW)));
                }
            }
        }
        duties.ranges().stream()
                .filter(routed -> routed.isIpv4() == range.isIpv4())
                .forEach(routed -> {
                    needs.add(raw(members(), range, routed));
                    if (duties.isGateway()) {
                        needs.add(raw(guests(), null, routed));
                    }
                });
        if (duties.isExit()) {
            needs.addAll(resolver(range, members(), Packet.NEW));
        }
        if (duties.isGateway()) {
            needs.addAll(resolver(range, guests(), Set.of("new", "dnat")));
            needs.addAll(connection(range.isIpv4(), guests(), members(), null, range));
            needs.addAll(connection(range.isIpv4(), members(), guests(), range, null));
        }
        if (duties.isRelay() && range.isIpv4()) {
            needs.add(new Need(
                    new Opening.From(members()),
                    new Packet(true, members(), members(), range, range, "udp", Packet.ANY_PORT, Set.of("untracked"))));
        }
    }

    private static Need raw(String in, @Nullable IpPrefix source, IpPrefix routed) {
        return new Need(new Opening.Raw(in, routed), forwarded(routed.isIpv4(), in, "", source, routed, Set.of()));
    }

    private static List<Need> connection(
            boolean ipv4, String in, String out, @Nullable IpPrefix source, @Nullable IpPrefix destination) {
        return List.of(
                new Need(new Opening.From(in), forwarded(ipv4, in, out, source, destination, Packet.NEW)),
                new Need(new Opening.Replies(in), forwarded(ipv4, out, in, destination, source, ESTABLISHED)));
    }

    private static Packet forwarded(
            boolean ipv4, String in, String out, @Nullable IpPrefix from, @Nullable IpPrefix to, Set<String> states) {
        return new Packet(ipv4, in, out, from, to, "tcp", Packet.ANY_PORT, states);
    }

    private List<Need> resolver(IpPrefix range, String name, Set<String> states) {
        return Stream.of("udp", "tcp")
                .map(protocol -> new Need(
                        new Opening.Resolver(name, NameDuties.DNS_PORT),
                        input(range, name, protocol, NameDuties.DNS_PORT, states)))
                .toList();
    }

    private Packet input(IpPrefix range, String name, String protocol, int port, Set<String> states) {
        return new Packet(
                range.isIpv4(), name, "", name.equals(members()) ? range : null, range, protocol, port, states);
    }

    private List<Need> port(String protocol, int number) {
        List<Need> needs = new ArrayList<>();
        for (IpPrefix everything : Ranges.EVERYTHING) {
            for (String uplink : uplinks(everything)) {
                needs.add(new Need(
                        new Opening.Port(protocol, number, uplink),
                        new Packet(everything.isIpv4(), uplink, "", null, null, protocol, number, Packet.NEW)));
            }
        }
        return needs;
    }

    /** A machine without a default route is reached in its own networks. */
    private List<String> uplinks(IpPrefix everything) {
        List<Route> others = routes.stream()
                .filter(route -> !List.of("", "lo", members(), guests()).contains(route.device()))
                .toList();
        boolean hasDefault =
                others.stream().anyMatch(route -> route.destination().prefixLength() == 0);
        return others.stream()
                .filter(route -> hasDefault
                        ? route.destination().equals(everything)
                        : everything.isIpv4() && route.destination().isIpv4())
                .map(Route::device)
                .distinct()
                .toList();
    }

    /** What one device needs to reach the console at this machine's address in the first of the ranges. */
    public List<Need> page(IpPrefix device, boolean isOwnGuest, int port) {
        String name = isOwnGuest ? guests() : members();
        return List.of(new Need(
                new Opening.Input(name),
                new Packet(device.isIpv4(), name, "", device, mesh.get(0), "tcp", port, Packet.NEW)));
    }

    private String members() {
        return config.interfaceName();
    }

    private String guests() {
        return InterfaceNames.forGuests(members());
    }
}
