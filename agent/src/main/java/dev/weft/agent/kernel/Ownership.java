package dev.weft.agent.kernel;

import dev.weft.agent.os.network.Ipv4Settings;
import dev.weft.agent.os.network.NetworkState;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Says which of the kernel's resources are this agent's, and which {@link Feature} each serves. Whatever it owns and
 * does not want is removed; everything else is left alone.
 *
 * @param footprints that of the mesh interface, then those of the names that it had before
 * @param mesh the members' address ranges
 * @param guests the guests' address ranges
 */
public record Ownership(List<Footprint> footprints, List<IpPrefix> mesh, List<IpPrefix> guests) {
    public Footprint current() {
        return footprints.get(0);
    }

    /** The interfaces by name, those of the members last. */
    public Map<String, Feature> interfaces() {
        Map<String, Feature> interfaces = new LinkedHashMap<>();
        footprints.forEach(own -> interfaces.put(own.guestInterface(), Feature.GUESTS));
        footprints.forEach(own -> interfaces.put(own.meshInterface(), Feature.MESH));
        return interfaces;
    }

    /** The nftables tables by name. */
    public Map<String, Feature> tables() {
        Map<String, Feature> tables = new LinkedHashMap<>();
        footprints.forEach(own -> tables.put(own.accessTable(), Feature.ACCESS));
        footprints.forEach(own -> tables.put(own.routingTable(), Feature.ROUTING));
        footprints.forEach(own -> tables.put(own.relayTable(), Feature.RELAY));
        footprints.forEach(own -> tables.put(own.bootTable(), Feature.ROUTING));
        tables.put(addressTable(), Feature.ADDRESSES);
        footprints.forEach(own -> tables.put(own.moveTable(), Feature.PATHS));
        footprints.forEach(own -> tables.put(own.punchTable(), Feature.PATHS));
        // An nft that knows no owners saves a held copy as an ordinary table, which a reload then brings back.
        new LinkedHashMap<>(tables).forEach((name, feature) -> {
            if (feature.isHeld()) {
                tables.put(name + NetworkState.HELD, feature);
            }
        });
        return tables;
    }

    String addressTable() {
        return Footprint.addressTable(mesh);
    }

    boolean isBootTable(String name) {
        return footprints.stream().map(Footprint::bootTable).anyMatch(name::equals);
    }

    Optional<Feature> of(Rule rule) {
        Feature input = interfaces().get(rule.input());
        if (input == null) {
            return Optional.of(Feature.ROUTING)
                    .filter(any -> footprints.stream().anyMatch(own -> own.isInBlock(rule)));
        }
        return switch (rule.effect()) {
            // These two also count without the kernel's mark, which the first version did not set.
            case Rule.PROHIBIT -> Optional.of(input);
            case Rule.LOOKUP_MAIN -> Optional.of(Feature.RELAY);
            default -> Optional.of(Feature.ROUTING).filter(any -> rule.lasts());
        };
    }

    /** Whether a rule lets packets from members or guests be forwarded. All others refuse or steer traffic. */
    boolean admits(Rule rule) {
        return interfaces().containsKey(rule.input())
                && !rule.effect().equals(Rule.PROHIBIT)
                && !rule.effect().equals(Rule.NOP);
    }

    /** @param route unreachable, or through one of the {@link #interfaces} */
    Optional<Feature> of(TableRoute route) {
        IpPrefix destination = route.destination();
        if (route.table() != TableRoute.MAIN) {
            return Optional.of(Feature.ROUTING)
                    .filter(any -> footprints.stream()
                            .anyMatch(own -> route.table() == own.routesTable() || route.table() == own.exitTable()));
        } else if (!route.isUnreachable() && guests.stream().anyMatch(range -> range.contains(destination))) {
            return Optional.of(interfaces().get(route.device()) == Feature.GUESTS ? Feature.GUESTS : Feature.ROUTING);
        } else if (footprints.stream().anyMatch(own -> route.metric() == own.sharingMetric())) {
            return Optional.of(Feature.MESH);
        }
        boolean isOfMember = destination.equals(IpPrefix.host(destination.address()))
                && mesh.stream().anyMatch(range -> range.contains(destination));
        return Optional.of(Feature.HOST_ROUTES)
                .filter(any -> isOfMember && route.metric() == (route.isUnreachable() ? 0 : Footprint.METRIC));
    }

    Feature of(Sysctl setting) {
        return interfaces().getOrDefault(setting.device(), Feature.ROUTING);
    }

    /**
     * The settings that the agent has switched on: those with a receipt, and those of its own interfaces while they
     * have rules.
     */
    SortedSet<Sysctl> switchedOn(Collection<Rule> rules, Map<String, Ipv4Settings> settings) {
        SortedSet<Sysctl> switched = new TreeSet<>();
        for (Rule rule : rules) {
            for (Sysctl.Kind kind : Sysctl.Kind.values()) {
                Sysctl setting = new Sysctl(rule.input(), kind);
                boolean isOwn = interfaces().containsKey(rule.input())
                        || footprints.stream()
                                .anyMatch(own -> own.receipt(setting).equals(rule));
                if (isOwn && setting.isOn(settings) && !setting.isOnEverywhere(settings)) {
                    switched.add(setting);
                }
            }
        }
        return switched;
    }
}
