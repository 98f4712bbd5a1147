package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.LinkState;
import dev.weft.agent.os.network.NetworkChange;
import dev.weft.agent.os.network.Route;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What we read through netlink is what {@code ip} prints. */
@Tag("lab")
@Timeout(60)
class NetlinkNamespaceTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    @AutoClose
    private final NamespaceNode node;

    private final List<NetworkChange> changes = new CopyOnWriteArrayList<>();

    NetlinkNamespaceTest(@TempDir Path folder) throws IOException {
        node = new NamespaceNode(1, folder);
    }

    @BeforeEach
    void setUp() {
        node.run("ip", "link", "add", "one", "type", "veth", "peer", "name", "other");
        node.run("ip", "link", "set", "one", "mtu", "1380", "up");
        node.run("ip", "link", "set", "other", "up");
        node.run("ip", "addr", "add", "198.18.0.1/24", "dev", "one");
        node.run("ip", "addr", "add", "198.18.7.1", "peer", "198.18.7.2", "dev", "one");
        node.run("ip", "addr", "add", "2001:db8::1/64", "dev", "one");
        node.run("ip", "route", "add", "198.18.9.0/24", "via", "198.18.0.254", "table", "77");
        node.run("ip", "route", "add", "default", "via", "198.18.0.254");
        node.run("ip", "route", "add", "default", "via", "2001:db8::ff");
        node.run("ip", "route", "add", "blackhole", "198.18.10.0/24");
    }

    @Test
    void aRouteOfALargeTableGoesWhenAnotherTypeReplacesIt(@TempDir Path folder) throws IOException {
        Path batch = Files.write(
                folder.resolve("routes"),
                IntStream.range(0, 5_000)
                        .mapToObj(number -> "route add blackhole 10.200.%d.%d".formatted(number / 256, number % 256))
                        .toList());
        node.run("ip", "-batch", batch.toString());
        IpPrefix range = IpPrefix.parse("10.9.0.0/24");
        for (String type : List.of("unreachable", "blackhole", "prohibit", "throw")) {
            node.run("ip", "route", "replace", range.toString(), "via", "198.18.0.254");
            assertThat(node.network().routes()).extracting(Route::destination).contains(range);
            node.run("ip", "route", "replace", type, range.toString());
            assertThat(node.network().routes())
                    .extracting(Route::destination)
                    .as(type)
                    .doesNotContain(range);
        }
    }

    @Test
    void linksAndTheirAddressesAreThoseThatIpPrints() throws IOException {
        List<Link> links = node.machine().links();
        JsonNode printed = MAPPER.readTree(node.run("ip", "-json", "addr", "show"));
        assertThat(links).hasSize(printed.size());
        for (JsonNode json : printed) {
            Link link = links.stream()
                    .filter(one -> one.name().equals(json.path("ifname").asString()))
                    .findFirst()
                    .orElseThrow();
            assertThat(link.index()).isEqualTo(json.path("ifindex").asInt());
            assertThat(link.mtu()).isEqualTo(json.path("mtu").asInt());
            assertThat(link.up()).isEqualTo(json.path("flags").toString().contains("\"UP\""));
            assertThat(link.loopback()).isEqualTo(link.name().equals("lo"));
            Set<IpPrefix> addresses = new TreeSet<>();
            json.path("addr_info")
                    .forEach(address -> addresses.add(
                            IpPrefix.parse(address.path("local").asString() + "/" + address.path("prefixlen"))));
            assertThat(new TreeSet<>(link.addresses())).isEqualTo(addresses);
        }
    }

    @Test
    void unicastRoutesOfAllTablesAreRead() {
        assertThat(node.machine().routes().stream().map(Route::toString).filter(text -> !text.contains("fe80")))
                .contains(
                        "0.0.0.0/0 dev one",
                        "0:0:0:0:0:0:0:0/0 dev one",
                        "198.18.0.0/24 dev one",
                        "198.18.7.2/32 dev one",
                        "198.18.9.0/24 dev one",
                        "2001:db8:0:0:0:0:0:0/64 dev one")
                .noneMatch(text -> text.contains("198.18.10.0") || text.startsWith("198.18.0.1/32"));
    }

    @Test
    void oneLinkComesWithItsOwnAddressesAndRoutes() {
        LinkState state = node.machine().link("one").orElseThrow();
        assertThat(state.link().name()).isEqualTo("one");
        assertThat(state.link().addresses()).hasSize(4);
        assertThat(state.routes()).isNotEmpty().allMatch(route -> route.device().equals("one"));
        assertThat(node.machine().link("lo").orElseThrow().routes().stream()
                        .map(route -> route.destination().toString())
                        .collect(Collectors.joining()))
                .doesNotContain("198.18");
        assertThat(node.machine().link("none")).isEmpty();
        assertThat(node.machine().link("a-name-that-is-too-long")).isEmpty();
    }

    @Test
    void kernelReportsLinkKindsAndTransientAddresses() {
        node.run("ip", "link", "add", "inner", "type", "bridge");
        node.run("ip", "link", "set", "other", "master", "inner");
        node.run("ip", "addr", "add", "2001:db8::2/64", "dev", "one", "preferred_lft", "0");
        assertThat(link("lo").kind()).isEmpty();
        assertThat(link("inner").kind()).isEqualTo("bridge");
        assertThat(link("other").kind()).isEqualTo("veth");
        assertThat(link("other").toString())
                .contains("isPairHere=true", "master=" + link("inner").index());
        // The others are transient too until duplicate address detection ends, which takes a second or two.
        Eventually.within(
                10_000,
                "only the deprecated address passes",
                () -> link("one").toString().contains("transientAddresses=[2001:db8:0:0:0:0:0:2/64]"));
        assertThat(link("one").carriesIpv6()).isTrue();
        node.run("sysctl", "-q", "net.ipv6.conf.one.disable_ipv6=1");
        assertThat(link("one").carriesIpv6()).isFalse();
    }

    @Test
    void ipv6ForwardingFollowsTheSettingForAllInterfaces() {
        node.run("sysctl", "-q", "net.ipv6.conf.one.forwarding=1");
        assertThat(node.machine().passesIpv6()).isFalse();
        node.run("sysctl", "-q", "net.ipv6.conf.all.forwarding=1");
        assertThat(node.machine().passesIpv6()).isTrue();
    }

    @Test
    void kernelReportsThePathMtu() {
        InetAddress far = Endpoint.parseAddress("203.0.113.9");
        assertThat(node.machine().network().mtuTo(far)).hasValue(1380);
        node.run("ip", "route", "add", "203.0.113.0/24", "dev", "one", "mtu", "1300");
        assertThat(node.machine().network().mtuTo(far)).hasValue(1300);
        node.run("ip", "route", "replace", "unreachable", "203.0.113.0/24");
        assertThat(node.machine().network().mtuTo(far)).isEmpty();
    }

    private Link link(String name) {
        return node.machine().links().stream()
                .filter(link -> link.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void kernelReportsTheSourceAddress() {
        NamespaceNetwork network = node.network();
        assertThat(network.sourceTo(Endpoint.parseAddress("198.18.0.9"))).contains(Endpoint.parseAddress("198.18.0.1"));
        assertThat(network.sourceTo(Endpoint.parseAddress("198.18.7.2"))).contains(Endpoint.parseAddress("198.18.7.1"));
        node.run("ip", "addr", "add", "2001:db8:7::1/64", "dev", "one", "nodad");
        assertThat(network.sourceTo(Endpoint.parseAddress("2001:db8:7::9")))
                .contains(Endpoint.parseAddress("2001:db8:7::1"));
        assertThat(network.sourceTo(Endpoint.parseAddress("198.18.10.1")))
                .as("a blackhole")
                .isEmpty();
        node.run("ip", "route", "del", "default", "via", "198.18.0.254");
        assertThat(network.sourceTo(Endpoint.parseAddress("203.0.113.1"))).isEmpty();
    }

    @Test
    void everyChangeIsReportedAtOnce() throws Exception {
        int index = node.machine().link("one").orElseThrow().link().index();
        try (AutoCloseable watch = node.machine().network().watch(changes::add)) {
            assertThat(watch).isNotNull();
            assertChangeReported(index, "addr", "del", "2001:db8::1/64", "dev", "one");
            assertChangeReported(index, "route", "del", "198.18.0.0/24", "dev", "one");
            assertChangeReported(index, "link", "set", "one", "mtu", "1400");
            assertChangeReported(index, "link", "del", "one");
            assertThat(changes).noneMatch(NetworkChange::isLost);
        }
    }

    @Test
    void closedWatchEndsItsThreadAlthoughNothingChanges() throws Exception {
        node.run("ip", "link", "del", "one");
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        AutoCloseable watch = node.machine().network().watch(changes::add);
        Thread thread = Thread.getAllStackTraces().keySet().stream()
                .filter(each -> each.getName().equals("network-watch") && !before.contains(each))
                .findFirst()
                .orElseThrow();
        Eventually.within(
                5_000, "it waits", () -> Arrays.toString(thread.getStackTrace()).contains("LibC.poll"));

        watch.close();

        Eventually.within(5_000, "its thread ends", () -> !thread.isAlive());
    }

    private void assertChangeReported(int index, String... command) {
        changes.clear();
        node.run(java.util.stream.Stream.concat(java.util.stream.Stream.of("ip"), java.util.stream.Stream.of(command))
                .toArray(String[]::new));
        Eventually.within(
                1_000,
                String.join(" ", command),
                () -> changes.stream().anyMatch(change -> change.concerns("one", index)));
        assertThat(changes).noneMatch(change -> change.concerns("two", index + 1_000));
    }
}
