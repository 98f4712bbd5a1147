package dev.weft.agent.reconcile;

import dev.weft.agent.os.network.Ipv4Settings;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.wireguard.PeerState;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A model of what a kernel lets happen, as a set of sentences. It knows the tables only by what they mention, and uses
 * none of the product's logic.
 */
final class Exposure {
    private static final String OWN_LAN = Role.OWN_LAN.key();

    private final FakeKernel kernel;
    private final Set<String> open = new TreeSet<>();

    private Exposure(FakeKernel kernel) {
        this.kernel = kernel;
    }

    static Set<String> of(FakeKernel kernel) {
        Exposure exposure = new Exposure(kernel);
        for (String mesh : List.of("wg0", "mesh0")) {
            exposure.addPeers(mesh, mesh);
            exposure.addPeers(mesh + "-guests", mesh);
        }
        exposure.addNeighbours();
        exposure.addLeaks();
        return exposure.open;
    }

    private void addPeers(String device, String mesh) {
        if (kernel.link(device).filter(state -> state.link().up()).isEmpty()) {
            return;
        }
        String access = kernel.table("weft_" + mesh);
        String routing = kernel.table("weft_" + mesh + ".routing");
        boolean forwards = forwards(device);
        boolean isGuarded = hasRule(device, Rule.PROHIBIT);
        boolean admits = forwards && hasRule(device, "fwmark");
        for (PeerState peer : kernel.machine().wireguard(device).read().peers().values()) {
            boolean isRestricted = peer.key().equals(Worlds.key(3));
            peer.allowedIps().forEach(address -> open.add(peer.key() + " sends from " + address));
            if (peer.allowedIps().isEmpty()) {
                continue;
            }
            add(!isRestricted || !access.contains("refused on"), peer.key() + " reaches port 22");
            add(forwards && !isGuarded, peer.key() + " is forwarded anywhere");
            add(
                    admits
                            && routing.contains(OWN_LAN + " } meta mark set")
                            && !(isRestricted && access.contains(OWN_LAN)),
                    peer.key() + " reaches the LAN");
            add(
                    admits && routing.contains("ct status dnat accept\n    masquerade"),
                    peer.key() + " reaches the internet");
        }
    }

    private void addNeighbours() {
        for (String device : List.of("eth0", "lan0")) {
            boolean isFiltered = tables().anyMatch(text -> text.lines()
                    .anyMatch(line ->
                            line.contains("nfproto ipv4 iifname") && line.contains(device) && line.endsWith("drop")));
            add(forwards(device) && !isFiltered, "the neighbours on " + device + " are forwarded");
        }
    }

    private void addLeaks() {
        add(
                !hasRule("", Rule.PROHIBIT) && tables().noneMatch(text -> text.contains("chain confine")),
                "traffic leaves beside an exit");
        boolean isRouted = Stream.of(
                        kernel.unreachableRoutes(), kernel.routesThrough("wg0"), kernel.routesThrough("mesh0"))
                .flatMap(List::stream)
                .anyMatch(route ->
                        route.destination().equals(Role.REMOTE_LAN.range()) && hasRule("", "lookup " + route.table()));
        add(!isRouted && !hasRule("", Rule.PROHIBIT), "the remote range leaves by the uplink");
    }

    private Stream<String> tables() {
        return kernel.filterTables().stream().map(kernel::table);
    }

    private boolean forwards(String device) {
        return kernel.ipv4Settings().getOrDefault(device, Ipv4Settings.OFF).forwards();
    }

    private boolean hasRule(String input, String effect) {
        return kernel.rules().stream()
                .anyMatch(rule -> rule.ipv4()
                        && rule.input().equals(input)
                        && rule.effect().startsWith(effect));
    }

    private void add(boolean holds, String sentence) {
        if (holds) {
            open.add(sentence);
        }
    }
}
