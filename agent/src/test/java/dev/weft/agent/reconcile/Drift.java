package dev.weft.agent.reconcile;

import dev.weft.agent.os.network.Link;
import dev.weft.agent.testing.FakeKernel;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Makes up what a user or another program might do to a machine. */
final class Drift {
    private Drift() {}

    /** A command for {@code ip}, {@code wg} or {@code nft}. The kernel may refuse it. */
    static String random(FakeKernel kernel, RandomGenerator random) {
        List<List<String>> kinds = new ArrayList<>();
        // The receipts and the last rule of an interface are how the agent knows which settings it has switched on.
        kinds.add(kernel.rules().stream()
                .filter(rule -> rule.ipv4() && !rule.words().contains("127.0.0.1"))
                .map(rule -> "ip -4 rule del " + rule.words())
                .toList());
        kinds.add(kernel.filterTables().stream()
                .sorted()
                .flatMap(name -> Stream.of("nft delete table inet " + name, "nft flush table inet " + name))
                .toList());
        for (Link link : kernel.links()) {
            String name = link.name();
            if (name.startsWith("wg") || name.startsWith("mesh")) {
                kinds.add(kernel.routesThrough(name).stream()
                        .filter(route -> route.destination().isIpv4())
                        .map(route -> "ip route del " + route.words())
                        .toList());
                kinds.add(List.of(
                        "ip link delete dev " + name,
                        "ip link set dev " + name + " down",
                        "ip link set dev " + name + " mtu 1300",
                        "ip addr del 10.86.1.17/16 dev " + name,
                        "ip addr add 198.18.77.7/24 dev " + name,
                        "wg set " + name + " listen-port 51999",
                        "wg set " + name + " peer " + Worlds.key(2) + " remove",
                        "wg set " + name + " peer " + Worlds.key(3) + " allowed-ips 10.86.1.18/32",
                        "wg set " + name + " peer " + Worlds.key(99) + " allowed-ips 10.86.9.9/32"));
            }
        }
        kinds.add(List.of("ip route replace unreachable 10.86.1.19/32"));
        kinds.removeIf(List::isEmpty);
        List<String> commands = kinds.get(random.nextInt(kinds.size()));
        return commands.get(random.nextInt(commands.size()));
    }
}
