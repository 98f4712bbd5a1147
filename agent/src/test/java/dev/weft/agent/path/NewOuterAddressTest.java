package dev.weft.agent.path;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A provider gives a home another address, of which the machine behind the router notices nothing. */
class NewOuterAddressTest extends PathScenario {
    NewOuterAddressTest(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void oldAddressIsWithdrawnInANetworkWithoutUdp() {
        add("hub", Kind.PUBLIC, HUB);
        Node laptop = add("laptop", Kind.EASY);
        laptop.moveTo(world.place(Kind.NO_UDP));
        world.run(Duration.ofMinutes(3));
        assertThat(Shown.by(laptop).announced()).containsExactly("192.168.1.101");
    }

    @ParameterizedTest
    @CsvSource({"TRANSLATING, 1", "TRANSLATING, 3", "EASY, 1"})
    void homesWithoutARelayMeetAgainWithinTenSeconds(Kind router, int otherHomes) {
        add("server", Kind.PUBLIC);
        Node home = add("home", router);
        List<Node> others = IntStream.range(0, otherHomes)
                .mapToObj(number -> add("other" + number, Kind.EASY))
                .toList();
        for (int change = 0; change < 2; change++) {
            world.run(ofSeconds(70));
            Set<String> before = Shown.by(home).announced();
            long start = world.millis();
            home.place().rebootRouter(true);
            for (Node other : others) {
                assertThat(world.reaches(other, home, ofSeconds(150))).isTrue();
            }
            measured("a new address behind " + router, start);
            assertThat(world.millis() - start).isLessThanOrEqualTo(10_000);
            world.run(ofSeconds(30));
            assertThat(Shown.by(home).announced()).filteredOn(before::contains).containsExactly("192.168.1.101");
        }
    }
}
