package dev.weft.agent.reconcile.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.kernel.ActualKernel;
import dev.weft.agent.os.network.Ipv4Settings;
import dev.weft.agent.os.network.Route;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OwnNetworksTest {
    private static OwnNetworks of(List<IpPrefix> onLink, List<IpPrefix> routes) {
        return new OwnNetworks(new Inputs.Host(
                1_420,
                Set.of(),
                Set.of(),
                onLink,
                routes.stream().map(range -> new Route(range, "eth0")).toList(),
                Set.of(),
                new ActualKernel.Routing(
                        new TreeSet<>(),
                        List.of(),
                        Set.of(),
                        Map.of("eth0", new Ipv4Settings(true, false, false)),
                        new TreeSet<>()),
                true,
                true,
                false));
    }

    private static List<IpPrefix> ranges(String... texts) {
        return Stream.of(texts).map(IpPrefix::parse).toList();
    }

    /** A network can hand out any route by DHCP. */
    @Test
    void routesToPublicRangesAndToTheOwnLinkAreNotExempt() {
        List<IpPrefix> routes = ranges(
                "0.0.0.0/1",
                "fc00::/7",
                "203.0.113.0/24",
                "192.0.0.0/8",
                "192.168.1.0/24",
                "192.168.1.1",
                "10.42.1.0/24");

        assertThat(of(ranges("192.168.1.0/24"), routes).routedRanges()).isEqualTo(ranges("10.42.1.0/24"));
    }

    @Test
    void theWidestOfTooManyRangesCount() {
        IpPrefix wide = IpPrefix.parse("172.16.0.0/12");
        List<IpPrefix> many = Stream.concat(
                        IntStream.range(0, OwnNetworks.MAX_RANGES)
                                .mapToObj(i -> IpPrefix.parse("10.42." + i + ".0/24")),
                        Stream.of(wide))
                .toList();

        assertThat(of(List.of(), many).routedRanges())
                .hasSize(OwnNetworks.MAX_RANGES)
                .contains(wide);
        assertThat(of(many, many).served()).hasSize(OwnNetworks.MAX_SERVED).contains(wide);
    }
}
