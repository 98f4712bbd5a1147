package dev.weft.agent.reconcile.desired;

import static dev.weft.agent.reconcile.desired.NftText.DNS;
import static dev.weft.agent.reconcile.desired.NftText.chain;
import static dev.weft.agent.reconcile.desired.NftText.join;
import static dev.weft.agent.reconcile.desired.NftText.perRange;
import static dev.weft.agent.reconcile.desired.NftText.quoted;

import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Offer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates the nftables table that keeps the mesh's addresses inside the tunnel. Linux takes a packet for any of its
 * addresses on any interface, and sends one wherever the narrowest route leads, which a LAN can announce.
 */
final class AddressTable {
    /** How libvirt, LXC, LXD, Incus, Cilium and Calico begin the names of the interfaces to what they run here. */
    private static final List<String> OF_OWN_MACHINES = List.of("virbr", "lxc", "lxdbr", "incusbr", "cali");

    private final RoutingLayout layout;
    private final Collision collision;
    private final List<String> inside;

    private AddressTable(RoutingLayout layout) {
        this.layout = layout;
        this.collision = layout.collision();
        this.inside =
                List.of("lo", layout.names().meshInterface(), layout.names().guestInterface());
    }

    /** Empty if the machine has no mesh address, or no {@code nft}. */
    static String text(RoutingLayout layout) {
        if (layout.addresses().isEmpty() || !layout.host().hasNft()) {
            return "";
        }
        AddressTable table = new AddressTable(layout);
        return "table inet " + Footprint.addressTable(layout.topology().mesh()) + " {\n"
                // Ahead of DNAT, which gives a packet for a published port the container's address.
                + chain("outside", "filter hook prerouting priority mangle", table.arriving())
                + chain("beside", "filter hook postrouting priority filter", table.leaving())
                + "}\n";
    }

    private List<String> arriving() {
        List<String> rules = new ArrayList<>(List.of("iifname " + quoted(inside) + " accept"));
        rules.addAll(RoutingTable.acceptingContainers(layout, "iifname"));
        List<String> uplinks = new OwnNetworks(layout.host()).uplinks();
        OF_OWN_MACHINES.stream()
                .filter(start -> uplinks.stream().noneMatch(uplink -> uplink.startsWith(start)))
                .forEach(start -> rules.add("iifname \"" + start + "*\" accept"));
        for (Offer site : layout.topology().ownRoutes()) {
            if (!site.masquerade() && !layout.devicesTo(site).isEmpty()) {
                rules.addAll(perRange(
                        "iifname " + quoted(layout.devicesTo(site)) + " %s saddr %s accept", List.of(site.lan())));
            }
        }
        for (IpPrefix address : layout.addresses()) {
            IpPrefix own = IpPrefix.host(address.address());
            String toOwn = NftText.family(own) + " daddr " + own;
            if (layout.host().addresses().contains(own)) {
                // Another network has given the machine the same address, and must be able to answer.
                rules.add(toOwn + " ct direction reply accept");
                rules.add(toOwn + " udp dport " + set(join(List.of(68), layout.ownPorts())) + " accept");
                collision.otherMeshes().forEach(mesh -> rules.add(toOwn + " iifname \"" + mesh + "\" accept"));
            }
            rules.add(toOwn + " drop");
        }
        return rules;
    }

    private List<String> leaving() {
        Topology topology = layout.inputs().topology();
        List<String> rules = new ArrayList<>(
                List.of("oifname " + quoted(join(inside, collision.otherMeshes())) + " accept", ExitChains.BRIDGED));
        List<IpPrefix> members = join(collision.kept(), collision.lost());
        // Single addresses where other networks may have the rest of the range.
        List<IpPrefix> hosts = join(
                        members, topology.addresses(topology.guests().keySet()))
                .stream()
                .filter(host -> host.isIpv4()
                        && !layout.inputs().settings().choices().declined().contains(host))
                .sorted()
                .toList();
        // A gateway is not addressed by what it forwards, but it usually serves DHCP and DNS too.
        List<IpPrefix> gateways =
                hosts.stream().filter(layout.host().gateways()::contains).toList();
        rules.addAll(perRange("%s daddr %s udp sport 68 udp dport 67 accept", gateways));
        rules.addAll(perRange("%s daddr %s " + DNS + "accept", gateways));
        if (!hosts.isEmpty()) {
            rules.add("ip daddr "
                    + set(hosts.stream()
                            .map(host -> host.address().getHostAddress())
                            .toList())
                    + " drop");
        }
        rules.addAll(perRange(
                "%s daddr %s drop",
                Stream.concat(
                                topology.mesh().stream().filter(range -> !range.isIpv4() || !collision.exists()),
                                topology.guestRanges().stream().filter(range -> !range.isIpv4()))
                        .toList()));
        rules.addAll(keepingRangesOffTheUplinks());
        return rules;
    }

    /** The routing rules do the same, unless another program has put its own ahead of them. */
    private List<String> keepingRangesOffTheUplinks() {
        List<String> uplinks = new OwnNetworks(layout.host()).uplinks();
        if (layout.remoteRanges().isEmpty() || uplinks.isEmpty()) {
            return List.of();
        }
        return join(
                List.of("oifname != " + quoted(uplinks) + " accept"),
                new ExitChains(layout).exemptions(),
                perRange(
                        "%s daddr %s accept",
                        join(layout.winningNetworks(), layout.topology().ownLans(route -> true))),
                perRange("%1$s daddr %2$s rt %1$s nexthop != %2$s drop", layout.remoteRanges()));
    }

    private static String set(Collection<?> elements) {
        return elements.stream().map(String::valueOf).collect(Collectors.joining(", ", "{ ", " }"));
    }
}
