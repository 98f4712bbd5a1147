package dev.weft.agent.testing;

import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.network.Ipv4Settings;
import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.NetworkState;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.wireguard.WireGuardDump;
import dev.weft.agent.wireguard.WireGuardState;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Everything that Weft may change in a kernel, fake or real, as one line each. Of a table, it has only the name. */
public final class KernelText {
    private KernelText() {}

    public static SortedSet<String> of(NetworkState network, CommandRunner runner) {
        SortedSet<String> lines = new TreeSet<>();
        for (Link link : network.links()) {
            if (!link.loopback() && !link.name().startsWith("far")) {
                describe(link, network, lines);
            }
            if (link.name().startsWith("wg") || link.name().startsWith("mesh")) {
                WireGuardState state = WireGuardDump.parse(runner.run(List.of("wg", "show", link.name(), "dump")));
                state.publicKey()
                        .ifPresent(key -> lines.add(link.name() + " key " + key + " port " + state.listenPort()));
                state.peers().forEach((key, peer) -> lines.add(link.name() + " peer " + key + " " + peer.allowedIps()));
            }
        }
        network.unreachableRoutes().forEach(route -> lines.add("route " + route.words()));
        network.rules().stream().filter(rule -> !isBuiltIn(rule)).forEach(rule -> lines.add("rule " + rule));
        network.filterTables().forEach(name -> lines.add("table " + name));
        return lines;
    }

    private static void describe(Link link, NetworkState network, SortedSet<String> lines) {
        String name = link.name();
        Ipv4Settings settings = network.ipv4Settings().getOrDefault(name, Ipv4Settings.OFF);
        lines.add(name + (link.up() ? " up" : " down") + " mtu " + link.mtu()
                + (settings.forwards() ? " forwarding" : "") + (settings.usesSourceMark() ? " src_valid_mark" : ""));
        link.addresses().stream()
                .filter(address -> !address.address().isLinkLocalAddress())
                .forEach(address -> lines.add(name + " address " + address));
        network.routesThrough(name).stream()
                .filter(route -> !route.destination().address().isLinkLocalAddress())
                .forEach(route -> lines.add("route " + route.words()));
    }

    private static boolean isBuiltIn(Rule rule) {
        return rule.priority() == 0 || rule.priority() >= 32_766;
    }
}
