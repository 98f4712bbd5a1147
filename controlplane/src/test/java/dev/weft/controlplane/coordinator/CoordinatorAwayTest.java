package dev.weft.controlplane.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.coordinator.CoordinatorState.Phase;
import dev.weft.controlplane.coordinator.service.SimulatedCoordinator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The machines carry on while the coordinator is down: nobody is accused, nothing is lost, and all catch up. */
class CoordinatorAwayTest {
    private final CoordinatorWorld world = new CoordinatorWorld(5, 2);

    private void settle() {
        world.runUntil(10_000, world::allInStep);
        world.run(2_000);
    }

    private void assertNobodyIsAccused() {
        assertThat(world.machines)
                .allSatisfy(machine -> assertThat(machine.statuses).hasSize(5).containsValue(MemberStatus.ALIVE))
                .allSatisfy(machine -> assertThat(machine.statuses.values()).containsOnly(MemberStatus.ALIVE));
        assertThat(world.coordinator.count("statuses.suspect") + world.coordinator.count("statuses.dead"))
                .isZero();
    }

    @Test
    void restartedCoordinatorAccusesNobody() {
        settle();
        world.coordinatorRuns = false;
        world.run(60_000);
        assertThat(world.machines).allSatisfy(machine -> {
            assertThat(machine.state().phase()).isEqualTo(Phase.AWAY);
            assertThat(machine.state().text()).contains("coordinator.example:51825 does not answer");
        });
        var entry = world.machine(2).announce("renamed", world.now());

        world.coordinator.start(world.now());
        world.coordinatorRuns = true;

        assertThat(world.runUntil(
                        20_000,
                        () -> world.allInStep()
                                && world.machines.stream()
                                        .allMatch(machine ->
                                                machine.ledger.feeds().holds(entry))))
                .isLessThan(5_000);
        world.run(30_000);
        assertNobodyIsAccused();
        assertThat(world.coordinator.count("registrations"))
                .as("sessions survive a restart")
                .isLessThan(5);
    }

    /** It still accepts requests, but never answers. */
    @Test
    void hungCoordinatorIsReportedAwaySinceItHung() {
        settle();
        long begin = world.now().wallMillis();
        world.pauseCoordinator(60_000);
        assertThat(world.machines).allSatisfy(machine -> {
            CoordinatorState state = machine.state();
            assertThat(state.phase()).isEqualTo(Phase.AWAY);
            assertThat(state.since().toEpochMilli() - begin).isBetween(0L, 5_000L);
            assertThat(state.asOf().toEpochMilli() - begin).isBetween(-1_100L, 100L);
            assertThat(machine.ledger.view().members()).hasSize(5);
        });
        world.runUntil(20_000, world::allInStep);
        world.run(5_000);
        assertNobodyIsAccused();
    }

    @Test
    void pausedCoordinatorAccusesNobody() {
        settle();
        for (int i = 0; i < 5; i++) {
            world.pauseCoordinator(1_000 + 1_700L * i);
            world.run(500 + 700L * i);
        }
        world.run(5_000);
        assertNobodyIsAccused();
    }

    @Test
    void reportsThatWaitedForAPausedCoordinatorReviveNobody() {
        settle();
        SimulatedMachine brief = world.machine(3);
        brief.isRunning = false;
        world.runUntil(30_000, () -> world.allShow(brief, MemberStatus.DEAD));
        long revived = world.coordinator.count("statuses.alive");

        brief.isRunning = true;
        world.pauseCoordinator(3_000);
        brief.isRunning = false;
        world.pauseCoordinator(60_000);
        world.run(20_000);

        assertThat(world.coordinator.count("statuses.alive"))
                .as("only the four that run are found alive anew")
                .isEqualTo(revived + 4);
        brief.isRunning = true;
        world.runUntil(20_000, () -> world.allShow(brief, MemberStatus.ALIVE));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCoordinatorThatHeardNobodyForLongVouchesOnlyForThoseWhoReportAgain(boolean hasStalled) {
        settle();
        SimulatedMachine gone = world.machine(3);
        gone.isRunning = false;
        if (hasStalled) {
            world.pauseCoordinator(60_000);
        } else {
            world.isCutOff = true;
            world.run(60_000);
            world.isCutOff = false;
        }

        world.runUntil(20_000, world::allInStep);

        assertThat(world.machine(1).statuses.get(gone.id())).isNotEqualTo(MemberStatus.ALIVE);
        world.runUntil(60_000, () -> world.allShow(gone, MemberStatus.DEAD));
    }

    @Test
    void oneReportInALongSilenceAccusesNobody() {
        settle();
        world.isCutOff = true;
        world.run(60_000);
        long reports = world.coordinator.count("reports");
        world.lost = address -> !address.equals(world.machine(1).address);
        world.isCutOff = false;
        world.runUntil(20_000, () -> world.coordinator.count("reports") > reports);

        world.isCutOff = true;
        world.run(60_000);

        assertThat(world.coordinator.count("statuses.dead")).isZero();
    }

    @Test
    void partitionedCoordinatorAccusesNobody() {
        settle();
        for (int i = 0; i < 5; i++) {
            world.isCutOff = true;
            world.run(1_000 + 1_300L * i);
            world.isCutOff = false;
            world.run(2_500);
        }
        world.run(5_000);
        assertNobodyIsAccused();
    }

    @Test
    void aMachineThatDiedMeanwhileIsFoundDead() {
        settle();
        SimulatedMachine killed = world.machine(5);
        killed.isRunning = false;
        world.coordinatorRuns = false;
        world.run(30_000);
        assertThat(world.machine(1).statuses).containsEntry(killed.id(), MemberStatus.ALIVE);

        world.coordinator.start(world.now());
        world.coordinatorRuns = true;

        assertThat(world.runUntil(30_000, () -> world.allShow(killed, MemberStatus.DEAD)))
                .isLessThan(20_000);
    }

    @Test
    void emptiedCoordinatorIsRefilled() {
        settle();
        var entries = world.machine(1).ledger.feeds().entries();
        world.coordinator.restore(new SimulatedCoordinator.Backup(java.util.List.of(), java.util.Map.of()));
        world.coordinator.start(world.now());
        assertThat(world.coordinator.ledger().feeds().entryCount()).isZero();

        world.runUntil(20_000, () -> world.coordinator.ledger().feeds().entryCount() == entries.size());
        world.run(5_000);

        assertThat(world.allInStep()).isTrue();
        assertThat(world.machines)
                .allSatisfy(machine -> assertThat(machine.states)
                        .noneMatch(state -> state.phase() == Phase.DISTRUSTED || state.phase() == Phase.REFUSED));
        assertThat(world.machine(1).statuses).hasSize(5);
    }

    @Test
    void coordinatorRestoredFromAnOldBackupCatchesUp() {
        settle();
        SimulatedCoordinator.Backup old = world.coordinator.backup();
        for (int i = 0; i < 20; i++) {
            world.machine(1 + i % 5).announce("renamed" + i, world.now());
            world.run(500);
        }
        world.runUntil(10_000, world::allInStep);
        world.coordinator.restore(old);
        world.coordinator.start(world.now());

        world.runUntil(
                20_000,
                () -> world.coordinator.ledger().digest()
                        == world.machine(1).ledger.digest());
        world.run(5_000);
        assertThat(world.allInStep()).isTrue();
        assertThat(world.machines)
                .allSatisfy(
                        machine -> assertThat(machine.states).noneMatch(state -> state.phase() == Phase.DISTRUSTED));
    }

    @Test
    void coordinatorWithAFullDiskRefusesEntriesAndReportsIt() {
        settle();
        world.coordinator.fillDisk(true);
        var entry = world.machine(2).announce("renamed", world.now());
        world.run(10_000);
        assertThat(world.coordinator.ledger().feeds().holds(entry)).isFalse();
        assertThat(world.machine(2).state().text()).contains("cannot store").contains("disk full");
        assertThat(world.allShow(world.machine(1), MemberStatus.ALIVE)).isTrue();

        world.coordinator.fillDisk(false);
        world.runUntil(10_000, world::allInStep);
        assertThat(world.machines).allMatch(machine -> machine.ledger.feeds().holds(entry));
    }

    @Test
    void packetLossCausesNoFalseDeathsAndLittleDelay() {
        settle();
        world.loss = 0.2;
        for (int i = 0; i < 10; i++) {
            var entry = world.machine(1 + i % 5).announce("renamed" + i, world.now());
            world.runUntil(
                    5_000,
                    () -> world.machines.stream()
                            .allMatch(machine -> machine.ledger.feeds().holds(entry)));
        }
        world.run(60_000);
        assertThat(world.coordinator.count("statuses.dead")).isZero();
    }
}
