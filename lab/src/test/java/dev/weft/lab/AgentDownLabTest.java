package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.lab.demo.RunningPing;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The agent of node4 is killed and stays away, while pings go to and from its machine. {@code ./run check} keeps it
 * away for longer than a WireGuard session lasts: {@code -Dlab.absenceSeconds=300}.
 */
@WithLab(nodes = 4)
@LongForm
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AgentDownLabTest {
    private static final List<Integer> ALL = List.of(1, 2, 3, 4);
    private static final List<Integer> OTHERS = List.of(1, 2, 3);
    private static final Duration ABSENCE = Duration.ofSeconds(Integer.getInteger("lab.absenceSeconds", 30));
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int PING_EVERY_MILLIS = 200;
    /** A verdict, an answer that is waited for, a handshake, and the passes between them. */
    private static final long MAX_SILENT_MILLIS = 15_000;

    @FromLab
    private static Lab lab;

    @FromLab
    private static Mesh mesh;

    private static List<List<String>> addresses;
    private static Deadline absence;
    private static final List<RunningPing> PINGS = new ArrayList<>();

    @BeforeAll
    static void up() {
        addresses = ALL.stream().map(mesh::addresses).toList();
        assertThat(mesh.pingAllPairs(ALL, LIMIT)).allMatch(Mesh.Ping::answered);
        PINGS.add(RunningPing.start(lab, 1, address(4), PING_EVERY_MILLIS));
        PINGS.add(RunningPing.start(lab, 2, addresses.get(3).get(1), PING_EVERY_MILLIS));
        PINGS.add(RunningPing.start(lab, 4, address(1), PING_EVERY_MILLIS));
        PINGS.add(RunningPing.start(lab, 4, address(2), PING_EVERY_MILLIS));
        lab.end(List.of(4), true);
        absence = Deadline.of(ABSENCE);
        awaitTrue("dead to all others", () -> mesh.allSee(OTHERS, 4, "dead"));
    }

    /** To the one that starts, node4 is dead from the first view on. */
    @Test
    @Order(1)
    void anAgentThatStartsMeanwhileTakesOverTheTunnel() {
        lab.end(List.of(2), true);
        lab.start(List.of(2));
        awaitTrue("alive again", () -> mesh.allAlive(OTHERS));
        assertThat(mesh.status(2, 4)).isEqualTo("dead");
    }

    @Test
    @Order(2)
    void aMachineWithoutPowerIsGivenUpSoonAndReachedAtOnceWhenItIsBack() {
        PublicKey32 key = mesh.key(3);
        List<RunningPing> needs = Stream.of(1, 2)
                .map(node -> RunningPing.start(lab, node, address(3), PING_EVERY_MILLIS))
                .toList();
        lab.cutPower(3);
        Deadline clock = Deadline.of(LIMIT);
        boolean isGivenUp = clock.until(() -> List.of(1, 2).stream()
                .allMatch(node -> Objects.requireNonNull(mesh.peers(node).get(key))
                        .allowedIps()
                        .isEmpty()));
        needs.forEach(RunningPing::stop);
        assertThat(isGivenUp).as("nothing is sent to it any more").isTrue();
        Figures.report("power cut: its peer has no addresses on all others after " + clock.elapsedMillis() + " ms");
        assertThat(clock.elapsedMillis()).isLessThanOrEqualTo(MAX_SILENT_MILLIS);

        String address = address(3);
        awaitTrue("programs fail at once", () -> failsAtOnce(address));
        if (lab.attempt(1, List.of("ip", "route", "del", "unreachable", address))
                        .exitCode()
                == 0) {
            awaitTrue("the route that wireguard-go needs for that is repaired", () -> failsAtOnce(address));
        }
        lab.start(List.of(3));
        List<Mesh.Ping> pings = mesh.pingPairsOf(3, OTHERS, LIMIT);
        Figures.report("power is back: all pairs ping after "
                + pings.stream().mapToLong(Mesh.Ping::millisUntilAnswer).max().orElseThrow() + " ms");
        assertThat(pings).allMatch(Mesh.Ping::answered);
    }

    @Test
    @Order(3)
    void noPingIsLostHoweverLongTheAgentIsGone() {
        absence.until(absence::isOver);
        List<RunningPing.Result> results = PINGS.stream().map(RunningPing::stop).toList();
        Figures.report(
                "agent down for " + absence.elapsedMillis() / 1_000 + " s, pings to and from its machine: " + results);
        assertThat(results).allSatisfy(result -> {
            assertThat(result.lost()).isZero();
            assertThat(result.answered()).isGreaterThan((int) (ABSENCE.toMillis() / PING_EVERY_MILLIS * 9 / 10));
        });
        lab.start(List.of(4));
        awaitTrue("all alive", () -> mesh.allAlive(ALL));
        assertThat(mesh.pingPairsOf(4, ALL, LIMIT)).allMatch(Mesh.Ping::answered);
    }

    /** Where the kernel has no WireGuard the interface itself would drop the packets without a word. */
    private static boolean failsAtOnce(String address) {
        LabTool.Outcome outcome = lab.attempt(1, List.of("ping", "-n", "-c1", "-W10", address));
        return outcome.exitCode() != 0
                && Pattern.compile("No route to host|Required key not available")
                        .matcher(outcome.errors() + outcome.output())
                        .find();
    }

    private static String address(int node) {
        return addresses.get(node - 1).get(0);
    }

    private static void awaitTrue(String what, BooleanSupplier condition) {
        assertThat(Deadline.of(LIMIT).eventually(condition))
                .as(() -> what + " within " + LIMIT.toSeconds() + " s; views: "
                        + OTHERS.stream().map(mesh::view).toList())
                .isTrue();
    }
}
