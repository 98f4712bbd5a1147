package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabFolder;
import dev.weft.lab.process.LabTool;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Another VPN's routes appear beside a running mesh. */
@Tag("lab")
class OtherRoutesLabTest {
    private static final LabFolder FOLDER = TestLabs.folder("routes");
    private static final Duration LIMIT = Duration.ofSeconds(45);

    @AfterEach
    void down() {
        LabDown.run(FOLDER);
    }

    @Test
    void aWiderRouteIsAcceptedAndOneThatTakesTrafficIsNamed() {
        Lab lab = LabUp.run(FOLDER, 2, line -> {});
        String other = new Mesh(lab).addresses(2).get(0);

        shell(lab, "ip link add vpn0 up type veth peer name vpn1; ip link set vpn1 up");
        shell(lab, "ip address add 192.0.2.1/32 dev vpn0; ip route add 10.0.0.0/8 dev vpn0");
        lab.end(List.of(1), false);
        lab.start(List.of(1));
        assertThat(Deadline.of(LIMIT).eventually(() -> new Mesh(lab).pings(1, other)))
                .isTrue();
        assertThat(status(lab)).doesNotContain("route");

        shell(lab, "ip route add " + other + "/32 dev vpn0");
        await(lab, "traffic for node2 does not enter wg0: the route " + other + " dev vpn0 takes it");

        shell(
                lab,
                "ip route delete " + other + "/32; ip rule add lookup 52; ip route add 10.0.0.0/8 dev vpn0 table 52");
        await(lab, "the route 10.0.0.0/8 dev vpn0 of table 52 takes it");
        String remedy = "ip rule add to 10.86.0.0/16 lookup main";
        assertThat(status(lab)).contains(remedy).doesNotContain("firewall");
        assertThat(new Mesh(lab).pings(1, other)).isFalse();

        shell(lab, remedy);
        assertThat(Deadline.of(LIMIT)
                        .eventually(() ->
                                new Mesh(lab).pings(1, other) && !status(lab).contains("route")))
                .as(() -> status(lab))
                .isTrue();
    }

    private static void await(Lab lab, String text) {
        assertThat(Deadline.of(LIMIT).eventually(() -> status(lab).contains(text)))
                .as(() -> status(lab))
                .isTrue();
    }

    private static String status(Lab lab) {
        return shell(lab, "weft status || true").replaceAll("\\s+", " ");
    }

    private static String shell(Lab lab, String script) {
        LabTool.Outcome outcome = lab.attempt(1, List.of("sh", "-ec", script));
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        return outcome.output();
    }
}
