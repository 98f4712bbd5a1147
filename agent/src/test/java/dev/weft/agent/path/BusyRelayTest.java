package dev.weft.agent.path;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A relayed pair that never pauses. */
class BusyRelayTest extends PathScenario {
    BusyRelayTest(@TempDir Path folder) {
        super(folder);
    }

    @ParameterizedTest
    @CsvSource({"EASY, EASY, 60, 25", "SYMMETRIC, PUBLIC, 60, 25", "TRANSLATING, EASY, 2000, 60"})
    void leavesTheRelayWithinThirtySecondsOfADisturbance(Kind here, Kind there, int roundTripMillis, int seconds) {
        add("hub", Kind.PUBLIC, RELAY);
        Node one = add("one", here);
        Node two = add("two", there);
        world.setRoundTrip(Duration.ofMillis(roundTripMillis));
        List<SteadyTraffic> traffic = List.of(new SteadyTraffic(world, one, two), new SteadyTraffic(world, two, one));
        List<InetAddress> ends = List.of(
                one.endpointOf(two).orElseThrow().address(),
                two.endpointOf(one).orElseThrow().address());
        world.drop((from, to) -> ends.contains(from.address()) && ends.contains(to.address()));
        world.run(ofSeconds(seconds));
        assertThat(one.isRelayedTo(two)).isTrue();
        traffic.forEach(SteadyTraffic::takeLongestGapMillis);

        world.lose(0);
        long start = world.millis();
        long relayedMillis = start;
        while (world.millis() - start < 60_000) {
            world.run(Duration.ofMillis(100));
            relayedMillis = one.isRelayedTo(two) || two.isRelayedTo(one) ? world.millis() : relayedMillis;
        }
        System.out.println("measured: off the relay after " + (relayedMillis - start) + " ms");
        assertThat(relayedMillis - start).isLessThan(30_000);
        traffic.forEach(each -> assertThat(each.takeLongestGapMillis()).isLessThan(1_500 + 3L * roundTripMillis));
    }

    /** A late packet through a former relay can do that, because WireGuard answers by the path that it came. */
    @Test
    void tunnelsThatRunInsideEachOtherArePartedWithinTenSeconds() {
        Node hub = add("hub", Kind.PUBLIC, RELAY);
        Node spare = add("spare", Kind.PUBLIC, RELAY);
        Node one = add("one", Kind.EASY);
        // Whatever came from a relay would draw its tunnel back by itself.
        world.drop((from, to) -> to.address().equals(one.outerAddress()));
        nest(one, hub, spare);
        nest(one, spare, hub);
        new SteadyTraffic(world, one, hub);

        assertThat(world.within(ofSeconds(10), () -> !one.isRelayedTo(hub) || !one.isRelayedTo(spare)))
                .isTrue();
        world.lose(0);
        assertThat(world.reaches(one, hub, ofSeconds(10))).isTrue();
        assertThat(world.reaches(one, spare, ofSeconds(10))).isTrue();
    }

    private static void nest(Node node, Node peer, Node relay) {
        node.kernel()
                .type("wg set wg0 peer " + peer.key().orElseThrow() + " endpoint "
                        + relay.meshAddress().orElseThrow().getHostAddress() + ":61000");
    }

    @Test
    void isNeverStalledWhereThereIsNoDirectPath() {
        add("hub", Kind.PUBLIC, RELAY);
        Node one = add("one", Kind.SYMMETRIC);
        Node two = add("two", Kind.EASY);
        List<SteadyTraffic> traffic = List.of(new SteadyTraffic(world, one, two), new SteadyTraffic(world, two, one));
        world.run(ofMinutes(1));
        traffic.forEach(each -> assertThat(each.takeLongestGapMillis()).isLessThan(100));
    }
}
