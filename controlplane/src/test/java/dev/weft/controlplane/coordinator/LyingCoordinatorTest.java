package dev.weft.controlplane.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.coordinator.CoordinatorState.Phase;
import dev.weft.controlplane.coordinator.Outgoing.Answer;
import dev.weft.controlplane.coordinator.Outgoing.Failure;
import dev.weft.controlplane.coordinator.service.SimulatedCoordinator;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NetworkId;
import org.junit.jupiter.api.Test;

/** The coordinator lies: the machines notice, say so, and keep what they have. */
class LyingCoordinatorTest {
    private final CoordinatorWorld world = new CoordinatorWorld(4, 3);

    private void caught(String... words) {
        SimulatedMachine machine = world.machine(1);
        long entries = machine.ledger.feeds().entryCount();
        long millis = world.runUntil(40_000, () -> machine.state().phase() == Phase.DISTRUSTED);
        assertThat(machine.state().text()).contains(words);
        assertThat(millis).isLessThan(30_000);
        assertThat(machine.ledger.feeds().entryCount()).isGreaterThanOrEqualTo(entries);
        assertThat(machine.ledger.view().members()).hasSize(4);
    }

    /** It accepts and acknowledges the missing entries, then serves the old list again. */
    @Test
    void coordinatorThatKeepsServingAnOldListIsDistrusted() {
        world.runUntil(10_000, world::allInStep);
        SimulatedCoordinator.Backup old = world.coordinator.backup();
        world.machine(2).announce("renamed", world.now());
        world.run(3_000);
        world.machine(2).isRunning = false;
        for (int i = 0; i < 60 && world.machine(1).state().phase() != Phase.DISTRUSTED; i++) {
            world.coordinator.restore(old);
            world.coordinator.start(world.now());
            world.run(900);
        }
        caught("omits entries", "renamed", "old or incomplete list");
        world.run(60_000);
        assertThat(world.allInStep()).as("it has stopped lying").isTrue();
    }

    @Test
    void coordinatorThatDropsAMemberIsDistrusted() {
        world.runUntil(10_000, world::allInStep);
        SimulatedMachine dropped = world.machine(3);
        var whole = world.coordinator.backup();
        var without = new SimulatedCoordinator.Backup(
                whole.entries().stream()
                        .filter(entry -> !entry.author().equals(dropped.id()))
                        .toList(),
                whole.registrations());
        dropped.isRunning = false;
        for (int i = 0; i < 60 && world.machine(1).state().phase() != Phase.DISTRUSTED; i++) {
            world.coordinator.restore(without);
            world.coordinator.start(world.now());
            world.run(900);
        }
        caught("omits entries", "node3");
    }

    /** The machine has heard of it from another member: see PassiveTest. */
    @Test
    void coordinatorThatHidesAMemberFromTheStartIsDistrusted() {
        SimulatedMachine hidden = world.machine(4);
        hidden.isRunning = false;
        world.runUntil(10_000, world::allInStep);
        world.run(2_000);
        SimulatedCoordinator.Backup without = world.coordinator.backup();
        assertThat(world.machine(1).ledger.view().member(hidden.id())).isEmpty();

        world.machine(1).take(hidden.ledger.feeds().entries());
        world.machine(1).core.entriesChanged(world.now());
        for (int i = 0; i < 60 && world.machine(1).state().phase() != Phase.DISTRUSTED; i++) {
            world.run(900);
            world.coordinator.restore(without);
            world.coordinator.start(world.now());
        }
        caught("omits entries", "node4");
    }

    @Test
    void coordinatorThatServesForeignEntriesIsDistrusted() {
        CoordinatorWorld other = new CoordinatorWorld(2, 99);
        var foreign = other.machine(1).ledger.feeds().entries().stream()
                .map(Entry::wire)
                .toList();
        world.meddler = (machine, ask, answer) ->
                ask.path().equals(EntryExchange.WANTED) || ask.path().equals(EntryExchange.COMPARE)
                        ? new Answer(200, TestBodies.foreign(ask.path(), other, foreign), Failure.NONE, "")
                        : answer;
        world.runUntil(10_000, () -> world.machine(1).state().phase() == Phase.DISTRUSTED);
        assertThat(world.machine(1).state().text()).contains("another network");
        assertThat(world.machine(1).ledger.view().members()).hasSize(1);
    }

    @Test
    void coordinatorOfAnotherNetworkRefusesTheMachine() {
        NetworkId other = new NetworkId(1, 2);
        SimulatedMachine machine = new SimulatedMachine(world.machine(1).author, other, 77, world.now());
        world.machines.set(0, machine);
        world.run(2_000);
        assertThat(machine.state().phase()).isEqualTo(Phase.REFUSED);
        assertThat(machine.state().text()).contains("serves network " + world.network, "not " + other);
        assertThat(world.coordinator.count("refused.other-network")).isPositive();
    }

    @Test
    void impostorWithAnotherKeyIsDistrusted() {
        world.runUntil(10_000, world::allInStep);
        // Reports reach nobody who can read them, and HTTPS shows the other key.
        world.coordinatorRuns = false;
        world.meddler = (machine, ask, answer) -> Answer.none(Failure.OTHER_KEY, "somebody else answers");
        caught("somebody else answers");
        world.meddler = (machine, ask, answer) -> answer;
        world.coordinatorRuns = true;
        world.runUntil(10_000, world::allInStep);
    }
}
