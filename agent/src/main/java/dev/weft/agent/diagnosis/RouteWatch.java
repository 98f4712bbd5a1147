package dev.weft.agent.diagnosis;

import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.network.LinkState;
import dev.weft.agent.os.network.NetworkState;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.RouteOverlap;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.Ipv6Range;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.LostAddresses;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds routes that take traffic away from the mesh. The kernel is asked for each member, because a rule can prefer
 * another table, in which even a default route wins.
 */
public final class RouteWatch {
    private static final Logger LOG = LoggerFactory.getLogger(RouteWatch.class);
    private static final Pattern DEVICE = Pattern.compile(" dev (\\S+)");
    private static final Pattern TABLE = Pattern.compile(" table (\\S+)");

    private final NetworkState network;
    private final CommandRunner runner;
    private final String interfaceName;
    private volatile Result last = Result.FINE;

    /**
     * What was found.
     *
     * @param warning empty if all is well
     * @param cutOff the members whose tunnels are not to blame
     */
    public record Result(String warning, Set<NodeId> cutOff) {
        static final Result FINE = new Result("", Set.of());
    }

    public RouteWatch(NetworkState network, CommandRunner runner, String interfaceName) {
        this.network = network;
        this.runner = runner;
        this.interfaceName = interfaceName;
    }

    public Result last() {
        return last;
    }

    /**
     * Checks the routes and logs any changes.
     *
     * @param silent the members that the agent's own routes reject; one that has just come back is among them until the
     *     next pass
     */
    public void check(Snapshot snapshot, Set<NodeId> silent) {
        Result now;
        try {
            now = snapshot.view()
                    .member(snapshot.self())
                    .map(self -> find(snapshot.view(), self, silent))
                    .orElse(Result.FINE);
        } catch (MachineException e) {
            LOG.debug("cannot read the routes", e);
            return;
        }
        if (!now.warning().equals(last.warning())) {
            if (now.warning().isEmpty()) {
                LOG.info("routes.well-again");
            } else {
                LOG.atWarn().addKeyValue("reason", now.warning()).log("routes.diverted");
            }
        }
        last = now;
    }

    private Result find(View view, Member self, Set<NodeId> silent) {
        List<Route> own = network.link(interfaceName).map(LinkState::routes).orElse(List.of());
        if (own.isEmpty()) {
            return Result.FINE;
        }
        for (Function<Member, @Nullable InetAddress> family :
                List.<Function<Member, @Nullable InetAddress>>of(Member::meshIp4, Member::meshIp6)) {
            InetAddress source = family.apply(self);
            // A missing route of the mesh itself is the reconciler's to repair.
            if (source == null
                    || own.stream().noneMatch(route -> route.destination().contains(source))) {
                continue;
            }
            Map<Member, InetAddress> diverted = new LinkedHashMap<>();
            for (Member member : view.members()) {
                InetAddress address = family.apply(member);
                if (address != null
                        && member.status().isPresent()
                        && !member.equals(self)
                        && !silent.contains(member.id())
                        && (address instanceof Inet6Address
                                || address.equals(LostAddresses.reaching(member, self.id(), view)))
                        && !network.sourceTo(address).equals(Optional.of(source))) {
                    diverted.put(member, address);
                }
            }
            Optional<String> cause = diverted.values().stream().findFirst().flatMap(address -> cause(address, view));
            if (cause.isPresent()) {
                return new Result(
                        "traffic for " + Names.of(diverted.keySet()) + " does not enter " + interfaceName + ": "
                                + cause.get(),
                        diverted.keySet().stream().map(Member::id).collect(Collectors.toSet()));
            }
        }
        return overlap(view);
    }

    /** A route inside the IPv6 range that no member is behind yet. */
    private Result overlap(View view) {
        List<IpPrefix> ranges = List.of(new IpPrefix(view.ipv6Range().first(), Ipv6Range.PREFIX_LENGTH));

        List<Route> routes = network.routes();
        try {
            RouteOverlap.check(ranges, routes, interfaceName);
            return Result.FINE;
        } catch (MachineException e) {
            return new Result("the agent would refuse its next start, because " + e.getMessage(), Set.of());
        }
    }

    /** Empty if the packets enter the mesh interface after all. */
    private Optional<String> cause(InetAddress address, View view) {
        String target = address.getHostAddress();
        String ip = address instanceof Inet4Address ? "ip" : "ip -6";
        String route;
        try {
            route = runner.run(List.of("ip", "-o", "route", "get", "fibmatch", target));
        } catch (CommandException e) {
            return Optional.of("a route or a rule of this machine rejects " + target + "; '" + ip + " rule' and '" + ip
                    + " route show table all' show them");
        }
        Matcher device = DEVICE.matcher(route);
        if (!device.find() || device.group(1).equals(interfaceName)) {
            return Optional.empty();
        }
        String what = "the route " + route.split(" ", 2)[0] + " dev " + device.group(1);
        Matcher table = TABLE.matcher(route);
        return Optional.of(
                table.find()
                        ? what + " of table " + table.group(1)
                                + " takes it. Exempt the mesh range in the program that made"
                                + " that route, or put a rule before its own: " + ip + " rule add to "
                                + (address instanceof Inet4Address ? view.ipv4Range() : view.ipv6Range())
                                + " lookup main"
                        : what + " takes it. Remove that route, or give its network another range");
    }
}
