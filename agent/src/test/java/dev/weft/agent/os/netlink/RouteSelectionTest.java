package dev.weft.agent.os.netlink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.netlink.RouteMessage.OfRoute;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RouteSelectionTest {
    private final RouteSelection selection = new RouteSelection(any -> true);

    private static OfRoute route(String range, boolean isOfKernel) {
        return new OfRoute(
                2,
                RouteMessage.UNICAST,
                IpPrefix.parse(range),
                TableRoute.MAIN,
                0,
                0,
                true,
                isOfKernel,
                true,
                Optional.empty());
    }

    private List<OfRoute> fill(String first) {
        List<OfRoute> many = IntStream.range(0, RouteSelection.MAX_ROUTES)
                .mapToObj(number -> route(first + number / 256 + "." + number % 256 + "/32", false))
                .toList();
        many.forEach(selection::offer);
        return many;
    }

    @Test
    void publicRangesGoOnlyWhenThereAreTooManyRoutes() {
        assertThat(fill("198.19.")).isEqualTo(selection.routes());
        List<OfRoute> telling =
                List.of(route("10.1.0.0/16", false), route("0.0.0.0/0", false), route("192.0.2.0/24", true));
        telling.forEach(selection::offer);
        assertThat(selection.routes()).isEqualTo(telling);
        assertThat(selection.isOutdatedBy(route("203.0.113.0/24", false))).isFalse();
        assertThat(selection.isOutdatedBy(route("10.2.0.0/24", false))).isTrue();
    }

    @Test
    void ofTooManyPrivateRangesTheWidestStay() {
        List<OfRoute> hosts = fill("10.0.");
        selection.offer(route("10.1.0.0/16", false));
        assertThat(selection.routes()).hasSize(RouteSelection.MAX_ROUTES).contains(route("10.1.0.0/16", false));
        assertThat(selection.isOutdatedBy(hosts.get(0))).isTrue();
        assertThat(selection.isOutdatedBy(route("10.9.9.9/32", false))).isFalse();
    }
}
