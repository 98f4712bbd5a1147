package dev.weft.agent.path;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another VPN leads from a laptop into its home's LAN. */
class OtherVpnTest extends PathScenario {
    OtherVpnTest(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void relayedTunnelStaysOutOfIt() {
        add("hub", Kind.PUBLIC, RELAY);
        Node home = add("home", Kind.EASY);
        Node laptop = add("laptop", Kind.SYMMETRIC);
        List<Set<String>> before =
                List.of(Shown.by(home).announced(), Shown.by(laptop).announced());
        laptop.shareVpnWith(home);
        assertThat(world.within(ofMinutes(2), () -> laptop.isInVpnTo(home) || home.isInVpnTo(laptop)))
                .isFalse();
        assertThat(List.of(Shown.by(home).announced(), Shown.by(laptop).announced()))
                .isEqualTo(before);
        assertThat(world.lostPings(laptop, home, ofSeconds(5))).isZero();
    }

    @Test
    void itIsTheLastResortUntilThereIsARelay() {
        add("hub", Kind.PUBLIC);
        Node home = add("home", Kind.EASY);
        Node laptop = add("laptop", Kind.SYMMETRIC);
        List<Set<String>> before =
                List.of(Shown.by(home).announced(), Shown.by(laptop).announced());
        laptop.shareVpnWith(home);
        assertThat(world.reaches(laptop, home, ofMinutes(1))).isTrue();
        world.run(ofSeconds(10));
        add("relay", Kind.PUBLIC, RELAY);
        assertThat(laptop.isRelayedTo(home) && home.isRelayedTo(laptop)).isTrue();
        world.run(ofMinutes(1));
        assertThat(List.of(Shown.by(home).announced(), Shown.by(laptop).announced()))
                .isEqualTo(before);
    }
}
