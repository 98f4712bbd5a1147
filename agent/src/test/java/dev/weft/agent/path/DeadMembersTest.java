package dev.weft.agent.path;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.path.TunnelState.Status;
import dev.weft.agent.path.simulated.Kind;
import dev.weft.agent.path.simulated.Node;
import dev.weft.agent.path.simulated.World;
import dev.weft.controlplane.MemberStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of the tunnel to a member whose agent or machine is gone, in the simulated network. */
class DeadMembersTest {
    @AutoClose
    private final World world;

    private final Node here;
    private final Node there;

    DeadMembersTest(@TempDir Path folder) {
        world = new World(folder, Long.getLong("paths.seed", 1));
        here = world.add("here", Kind.PUBLIC);
        world.add("witness", Kind.PUBLIC);
        there = world.add("there", Kind.PUBLIC);
        world.run(ofSeconds(20));
        here.takeChanges();
    }

    private void await(MemberStatus status) {
        assertThat(world.within(ofSeconds(30), () -> here.shows(there, status))).isTrue();
    }

    private boolean failsAtOnce() {
        return !here.ping(there, () -> {});
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void machineWithoutItsAgentStaysReachableAndUntouched(boolean dropsProbes) {
        if (dropsProbes) {
            there.dropProbes();
        }
        there.killAgent();
        await(MemberStatus.DEAD);
        world.run(ofSeconds(15));

        Status unused = dropsProbes ? Status.UNCONFIRMED : Status.UP;
        assertThat(world.within(ofMinutes(10), () -> here.tunnelTo(there).status() != unused))
                .isFalse();
        assertThat(world.lostPings(here, there, ofSeconds(10))).isZero();
        assertThat(here.tunnelTo(there).status()).isEqualTo(Status.UP);
        assertThat(here.takeChanges()).isEmpty();
    }

    @Test
    void programsFailWithinSecondsOfTheirFirstPacketAndWorkWhenTheMachineIsBack() {
        there.cutPower();
        await(MemberStatus.DEAD);
        assertThat(here.tunnelTo(there).status()).isNotEqualTo(Status.UP);
        world.run(ofSeconds(60));
        assertThat(here.tunnelTo(there).status()).isEqualTo(Status.DOWN);
        assertThat(here.takeChanges()).isEmpty();

        assertThat(failsAtOnce()).isFalse();
        world.run(ofSeconds(5));
        assertThat(failsAtOnce()).isTrue();

        there.powerOn();
        assertThat(world.reaches(here, there, ofSeconds(2))).isTrue();
    }

    @Test
    void firstPacketFailsOnceTheSessionHasEndedUnlessTheAgentStops() {
        there.cutPower();
        world.run(ofSeconds(190));
        assertThat(failsAtOnce()).isTrue();

        here.stopAgent();
        assertThat(failsAtOnce()).isFalse();
    }

    @Test
    void silentMachineIsFoundAgainWithoutItsAgent() {
        there.killAgent();
        world.lose(100);
        world.run(ofMinutes(10));
        assertThat(failsAtOnce()).isTrue();

        world.lose(0);
        assertThat(world.reaches(here, there, ofMinutes(6))).isTrue();
    }

    @Test
    void machineThatHadGivenThisOneUpBeforeItsAgentEndedIsNeverUp() {
        world.lose(100);
        assertThat(world.within(ofSeconds(60), () -> !there.ping(here, () -> {})))
                .isTrue();
        there.killAgent();
        await(MemberStatus.DEAD);
        world.run(ofSeconds(10));
        world.lose(0);
        here.ping(there, () -> {});

        assertThat(world.within(ofMinutes(5), () -> here.tunnelTo(there).status() == Status.UP))
                .isFalse();
        assertThat(world.reaches(here, there, ofSeconds(5))).isFalse();
    }

    @Test
    void splitAndHealAmongEightChangeNothingInTheKernel() {
        List<Node> all = new ArrayList<>(List.of(here, there));
        IntStream.range(0, 5).forEach(number -> all.add(world.add("other" + number, Kind.PUBLIC)));
        world.run(ofSeconds(20));
        all.forEach(Node::takeChanges);
        world.drop((from, to) ->
                (from.address().getAddress()[3] & 2) != (to.address().getAddress()[3] & 2));
        await(MemberStatus.DEAD);
        world.run(ofSeconds(30));
        int passes = here.passes();

        world.lose(0);
        assertThat(world.lostPings(here, there, ofSeconds(15))).isZero();

        assertThat(all).allMatch(node -> here.shows(node, MemberStatus.ALIVE));
        assertThat(all).flatMap(Node::takeChanges).isEmpty();
        assertThat(here.passes() - passes).as("no pass but the regular polls").isLessThanOrEqualTo(11);
    }

    @Test
    void wireGuardIsPolledQuicklyOnlyWhileATunnelIsInUse() {
        there.cutPower();
        world.run(ofMinutes(5));
        int passes = here.passes();
        world.run(ofSeconds(90));
        assertThat(here.passes() - passes)
                .as("polls at rest, with one member off")
                .isBetween(20, 26);

        there.powerOn();
        assertThat(world.reaches(here, there, ofSeconds(5))).isTrue();
        world.lostPings(here, there, ofSeconds(60));
        passes = here.passes();
        assertThat(world.lostPings(here, there, ofSeconds(90))).isZero();
        assertThat(here.passes() - passes).as("polls under traffic").isBetween(59, 61);
    }
}
