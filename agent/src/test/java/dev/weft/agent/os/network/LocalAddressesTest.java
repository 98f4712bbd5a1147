package dev.weft.agent.os.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LocalAddressesTest {
    private static final Link LOOPBACK = new Link(1, "lo", true, true, 65536, prefixes("127.0.0.1/8", "::1/128"));
    private static final Link ETHERNET =
            new Link(2, "eth0", true, false, 1500, prefixes("2001:db8::5/64", "fe80::5/64", "198.18.0.5/24"));
    private static final Link MESH = new Link(3, "mesh0", true, false, 1420, prefixes("10.86.0.17/16"));
    private static final Link DOCKER = new Link(4, "docker0", true, false, 1500, prefixes("172.17.0.1/16"));
    private static final Link DOWN = new Link(5, "eth1", false, false, 1500, prefixes("198.18.1.5/24"));

    @Test
    void onlyReachableAddressesAreListedInOrder() {
        assertThat(find(LOOPBACK, DOCKER, MESH, ETHERNET, DOWN)).containsExactly("198.18.0.5", "2001:db8:0:0:0:0:0:5");
    }

    @Test
    void aContainerInterfaceCountsWhenThereIsNoOther() {
        assertThat(find(LOOPBACK, DOCKER, MESH, DOWN)).containsExactly("172.17.0.1");
        assertThat(find(LOOPBACK)).isEmpty();
    }

    /** Eight networks of virtual machines sort before the only address that others reach. */
    @Test
    void sourceAddressComesFirstOnAnyInterface() {
        List<Link> links = new ArrayList<>(List.of(LOOPBACK, ETHERNET));
        for (int i = 1; i <= 8; i++) {
            links.add(link(10 + i, "vlan" + i, "vlan", 0, "10.20" + i + ".0.1/24"));
        }
        assertThat(find(links, "198.18.0.5")).startsWith("198.18.0.5", "10.201.0.1");
        links.add(link(30, "tun0", "tun", 0, "10.8.0.2/24"));
        assertThat(find(links, "198.18.0.5", "10.8.0.2")).startsWith("198.18.0.5", "10.8.0.2");
        assertThat(find(links, "198.18.0.5")).doesNotContain("10.8.0.2");
    }

    @Test
    void interfacesOfContainersAndOverlaysAreKnownByTheirKind() {
        List<Link> inner = List.of(
                link(11, "br-3f", "bridge", 0, "10.1.0.1/24"),
                link(12, "office", "tun", 0, "10.2.0.1/24"),
                link(13, "overlay.1", "vxlan", 0, "10.3.0.1/24"),
                link(14, "other-mesh", "wireguard", 0, "10.4.0.1/24"),
                link(15, "ipvs", "dummy", 0, "10.5.0.1/24"),
                link(16, "port7", "veth", 11, "10.6.0.1/24"),
                link(17, "vmnet8", "", 0, "10.7.0.1/24"));
        List<Link> links = new ArrayList<>(inner);
        links.add(ETHERNET);
        assertThat(find(links)).containsExactly("198.18.0.5", "2001:db8:0:0:0:0:0:5");
        assertThat(find(inner)).as("better than nothing").hasSize(7);
    }

    @Test
    void bridgeWithAHardwarePortCountsAsAnUplink() {
        Link bridge = link(2, "br-lan", "bridge", 0, "198.18.3.1/24");
        Link port = link(3, "enp3s0", "", 2);
        assertThat(find(DOCKER, bridge, port)).containsExactly("198.18.3.1");
    }

    @Test
    void temporaryAndDeprecatedAddressesAreExcluded() {
        List<IpPrefix> addresses = prefixes("2001:db8::5/64", "2001:db8::77/64", "2001:db8:9::5/64");
        Link ethernet = new Link(
                2,
                "eth0",
                true,
                false,
                1500,
                addresses,
                new LinkProperties("", 0, false, true, Set.copyOf(addresses.subList(1, 3))));
        // The kernel prefers to send from the temporary one.
        assertThat(find(List.of(ethernet), "2001:db8:0:0:0:0:0:77")).containsExactly("2001:db8:0:0:0:0:0:5");
    }

    private static Link link(int index, String name, String kind, int master, String... addresses) {
        return new Link(
                index,
                name,
                true,
                false,
                1500,
                prefixes(addresses),
                new LinkProperties(kind, master, false, true, Set.of()));
    }

    private static List<String> find(Link... links) {
        return find(List.of(links));
    }

    private static List<String> find(List<Link> links, String... sources) {
        return LocalAddresses.find(
                        links, Stream.of(sources).map(Endpoint::parseAddress).toList(), "mesh0")
                .stream()
                .map(InetAddress::getHostAddress)
                .toList();
    }

    private static List<IpPrefix> prefixes(String... texts) {
        return Stream.of(texts).map(IpPrefix::parse).toList();
    }
}
