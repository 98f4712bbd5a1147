package dev.weft.agent.routing;

import dev.weft.agent.hosts.GivenNames;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What this machine's user has decided for addresses that exist both in the mesh and in the machine's own network.
 *
 * @param declined the ranges of the routes that it does not use, and single addresses of the mesh's range that it
 *     leaves to its own network
 * @param preferred the hosts for which a route wins over its own network
 */
public record RouteChoices(SortedSet<IpPrefix> declined, SortedSet<IpPrefix> preferred) {
    public static final RouteChoices NONE = new RouteChoices(new TreeSet<>(), new TreeSet<>());

    /** Each preferred host takes routing rules, which the kernel searches one by one. */
    public static final int MAX_CHOICES = 32;

    public RouteChoices {
        if (declined.size() + preferred.size() > MAX_CHOICES) {
            throw new IllegalArgumentException("a machine can decline or prefer at most " + MAX_CHOICES
                    + " ranges and hosts; 'weft route reset' makes room");
        }
        declined = Collections.unmodifiableSortedSet(new TreeSet<>(declined));
        preferred = Collections.unmodifiableSortedSet(new TreeSet<>(preferred));
    }

    /** @throws IllegalArgumentException unless another member offers that range, or it is an address of the mesh */
    public RouteChoices declining(String typed, Snapshot snapshot) {
        IpPrefix range = Ranges.parse(typed);
        List<IpPrefix> offered = offered(snapshot);
        if (!offered.contains(range)
                && !(range.isHost() && Ranges.mesh(snapshot.view()).get(0).contains(range))) {
            throw new IllegalArgumentException("no other member offers a route to exactly " + Ranges.text(range)
                    + offered.stream()
                            .filter(range::overlaps)
                            .findFirst()
                            .map(near -> "; did you mean " + Ranges.text(near) + "?")
                            .orElse("; 'weft route' lists the ranges"));
        }
        return new RouteChoices(union(declined, List.of(range)), except(preferred, range::contains));
    }

    /**
     * A name counts with the addresses that it has now, so that an owner cannot draw other local hosts into the mesh
     * later.
     */
    public RouteChoices preferring(String typed, Snapshot snapshot) {
        List<IpPrefix> hosts = addresses(typed, snapshot.view());
        if (!hosts.stream().allMatch(IpPrefix::isHost)) {
            throw new IllegalArgumentException(
                    "name a single host: the whole range would take this machine's own network away");
        }
        List<IpPrefix> routes = offered(snapshot).stream()
                .filter(range -> hosts.stream().anyMatch(range::contains))
                .toList();
        if (routes.isEmpty()) {
            throw new IllegalArgumentException(
                    "no other member offers a route to " + typed.strip() + "; 'weft route' lists the ranges");
        } else if (declined.containsAll(routes)) {
            throw new IllegalArgumentException(
                    "this machine has declined that route; first run: weft route reset " + Ranges.text(routes.get(0)));
        }
        return new RouteChoices(declined, union(preferred, hosts));
    }

    /** Without the choices within a range, or for a host. */
    public RouteChoices resetting(String typed, View view) {
        List<IpPrefix> ranges = addresses(typed, view);
        Predicate<IpPrefix> isMeant = choice -> ranges.stream().anyMatch(range -> range.contains(choice));
        return new RouteChoices(except(declined, isMeant), except(preferred, isMeant));
    }

    private static List<IpPrefix> offered(Snapshot snapshot) {
        return OfferedRoute.in(snapshot.view()).stream()
                .filter(route -> !route.offer().isExit() && !route.router().equals(snapshot.self()))
                .map(route -> route.offer().range())
                .toList();
    }

    private static List<IpPrefix> addresses(String typed, View view) {
        if (typed.strip().matches("[0-9.]*|.*[:/].*")) {
            return List.of(Ranges.parse(typed));
        }
        String name = GivenNames.label(typed);
        return GivenNames.of(view).stream()
                .filter(host -> host.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "no host behind a router is called " + name + "; 'weft name' lists them"))
                .addresses()
                .stream()
                .map(IpPrefix::host)
                .toList();
    }

    private static SortedSet<IpPrefix> union(Set<IpPrefix> some, List<IpPrefix> more) {
        return Stream.concat(some.stream(), more.stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    private static SortedSet<IpPrefix> except(Set<IpPrefix> all, Predicate<IpPrefix> unwanted) {
        return all.stream().filter(unwanted.negate()).collect(Collectors.toCollection(TreeSet::new));
    }
}
