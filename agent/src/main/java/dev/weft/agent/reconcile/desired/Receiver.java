package dev.weft.agent.reconcile.desired;

import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.Incoming;
import dev.weft.controlplane.rules.RoutedMembers;
import dev.weft.controlplane.rules.Rulebook;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Somebody for whom this machine enforces access rules.
 *
 * @param addresses by which packets for it are recognised; none for this machine itself
 * @param rules what it accepts under a rulebook
 */
record Receiver(Kind kind, List<IpPrefix> addresses, Function<Rulebook, Incoming> rules) {
    enum Kind {
        SELF,
        ROUTED,
        GUEST,
        INTERNET
    }

    /**
     * This machine, and those that it forwards to, narrower ranges first.
     *
     * @param named the ranges that rules name
     */
    static List<Receiver> all(View view, Topology topology, Collection<IpPrefix> named) {
        NodeId self = topology.self();
        List<Receiver> all = new ArrayList<>(List.of(new Receiver(Kind.SELF, List.of(), rules -> rules.into(self))));
        for (Guest guest : topology.ownGuests()) {
            all.add(new Receiver(Kind.GUEST, topology.addresses(List.of(guest)), rules -> rules.into(guest.id())));
        }
        RoutedMembers members = new RoutedMembers(view, self, topology.ownRoutes(), topology.residents());
        Stream.of(named.stream(), members.hosts(), topology.ownRoutes().stream().map(Offer::range))
                .flatMap(Function.identity())
                .distinct()
                .sorted(Comparator.comparingInt(IpPrefix::prefixLength)
                        .reversed()
                        .thenComparing(Comparator.naturalOrder()))
                .forEach(hosts -> {
                    Optional<Offer> route = topology.ownRoutes().stream()
                            .filter(own -> own.range().contains(hosts))
                            .max(Comparator.comparingInt(own -> own.range().prefixLength()));
                    if (route.isPresent()) {
                        all.add(new Receiver(
                                Kind.ROUTED, List.of(hosts), rules -> members.into(rules, route.get(), hosts)));
                    } else if (topology.isExit() && !Ranges.isPrivate(hosts)) {
                        all.add(internet(self, hosts));
                    }
                });
        if (topology.isExit()) {
            Ranges.EVERYTHING.forEach(hosts -> all.add(internet(self, hosts)));
        }
        return all;
    }

    private static Receiver internet(NodeId exit, IpPrefix hosts) {
        return new Receiver(Kind.INTERNET, List.of(hosts), rules -> rules.behind(exit, Offer.EXIT, hosts));
    }
}
