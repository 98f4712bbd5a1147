package dev.weft.agent.os.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ContainerNetworksTest {
    private static Link link(int index, String name, String kind, int master, String... addresses) {
        return new Link(
                index,
                name,
                true,
                false,
                1_500,
                Stream.of(addresses).map(IpPrefix::parse).toList(),
                new LinkProperties(kind, master, false, true, Set.of()));
    }

    @Test
    void bridgesThatLeadToOtherMachinesAreLeftOut() {
        List<Link> links = List.of(
                link(1, "br-0123456789ab", "bridge", 0, "172.18.0.1/16", "fe80::1/64"),
                link(2, "veth7", "veth", 1),
                link(3, "br-lan", "bridge", 0, "192.168.1.1/24"),
                link(4, "docker0", "bridge", 0, "192.168.2.1/24"),
                link(5, "eth0", "", 4));

        assertThat(ContainerNetworks.ranges(links)).containsExactly(IpPrefix.parse("172.18.0.0/16"));
    }

    @Test
    void bridgeWithTheDefaultRouteIsLeftOut() {
        Route podman = new Route(IpPrefix.parse("10.88.0.0/16"), "podman0");
        List<Route> routes = List.of(
                podman,
                new Route(IpPrefix.parse("192.168.2.0/24"), "docker0"),
                new Route(IpPrefix.parse("0.0.0.0/0"), "docker0"));

        assertThat(ContainerNetworks.routes(routes)).containsExactly(podman);
    }
}
