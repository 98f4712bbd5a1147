package dev.weft.lab;

import static dev.weft.lab.NatLab.ALL;
import static dev.weft.lab.NatLab.BEHIND_A;
import static dev.weft.lab.NatLab.BEHIND_B;
import static dev.weft.lab.NatLab.OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.NatLab.Kind;
import dev.weft.lab.demo.RunningPing;
import dev.weft.lab.process.Deadline;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real nodes behind real NATs. */
@Tag("lab")
@Tag("timing") // an agent that stalls for half a second is suspected
class NatLabTest {
    private static final Duration DIRECT_LIMIT = Duration.ofMinutes(1);
    /** WireGuard itself gives up a session after three minutes. */
    private static final Duration BROKEN_LIMIT = Duration.ofSeconds(40);

    private static final Duration MOVED_LIMIT = Duration.ofSeconds(3);
    private static final Duration SETTLED_LIMIT = Duration.ofSeconds(30);

    private @Nullable NatLab nat;

    @AfterEach
    void down() {
        if (nat != null) {
            nat.close();
        }
    }

    @Test
    void brokenDirectPathFailsOverToTheRelayAndBack() {
        NatLab lab = up("broken", Kind.ENDPOINT_INDEPENDENT, "relay = true\n");
        lab.joinAndPing(BEHIND_A, OPEN, "public and NAT");
        lab.joinAndPing(BEHIND_B, BEHIND_A, "NAT and NAT, endpoint-independent");
        assertThat(Deadline.of(SETTLED_LIMIT).eventually(() -> bothShow(lab, "up") && bothProbed(lab)))
                .isTrue();

        lab.block();
        Deadline clock = Deadline.of(BROKEN_LIMIT);
        assertThat(clock.until(() -> lab.pings(BEHIND_B, BEHIND_A)))
                .as(() -> "the relay carries" + lab.story())
                .isTrue();
        Figures.report("a direct way broke: pings go on by the relay after %d ms".formatted(clock.elapsedMillis()));
        assertThat(Deadline.of(SETTLED_LIMIT).eventually(() -> bothShow(lab, "relayed")))
                .isTrue();
        assertNobodyWasAccused(lab);

        RunningPing ping = RunningPing.start(lab.lab, BEHIND_B, lab.address(BEHIND_A));
        lab.unblock();
        assertThat(Deadline.of(DIRECT_LIMIT).eventually(() -> bothShow(lab, "up")))
                .as(() -> "the direct way is found again, and the relay given up" + lab.story())
                .isTrue();
        // The two ends leave the relay one after the other, and what is under way between them then is lost.
        assertThat(Deadline.of(MOVED_LIMIT).eventually(() -> lab.pings(BEHIND_B, BEHIND_A)))
                .as(() -> "the direct way carries" + lab.story())
                .isTrue();
        RunningPing.Result result = ping.stop();
        Figures.report("relayed to direct: of %d pings a tenth of a second apart %d were lost"
                .formatted(result.answered() + result.lost(), result.lost()));
        assertThat(result.lost()).isLessThan(50);
    }

    /** Only a tunnel that has answered a probe can prove dead. */
    private static boolean bothProbed(NatLab lab) {
        return lab.roundTrip(BEHIND_A, BEHIND_B) && lab.roundTrip(BEHIND_B, BEHIND_A);
    }

    private static boolean bothShow(NatLab lab, String state) {
        return lab.tunnel(BEHIND_A, BEHIND_B).equals(state)
                && lab.tunnel(BEHIND_B, BEHIND_A).equals(state);
    }

    private NatLab up(String name, Kind kind, String settingsOfOpen) {
        NatLab made = new NatLab(name, kind);
        nat = made;
        made.found(settingsOfOpen);
        return made;
    }

    private static void assertNobodyWasAccused(NatLab lab) {
        for (int node : ALL) {
            assertThat(lab.lab
                            .attempt(node, List.of("weft", "ledger", "--kind", "suspected", "--json"))
                            .output())
                    .as(lab::story)
                    .contains("\"total\" : 0");
        }
    }
}
