package dev.weft.controlplane.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.LongHistory;
import dev.weft.controlplane.ledger.event.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Machines and their coordinator in virtual time, when all is well and when machines fail. */
class CoordinatorTest {
    private final CoordinatorWorld world = new CoordinatorWorld(5, 1);

    @Test
    void machinesConvergeOnTheSameView() {
        long millis = world.runUntil(10_000, world::allInStep);

        assertThat(millis).isLessThan(5_000);
        assertThat(world.coordinator.ledger().view().members()).hasSize(5);
        assertThat(world.machines)
                .allSatisfy(machine -> assertThat(machine.ledger.view())
                        .isEqualTo(world.coordinator.ledger().view()));
        assertThat(world.machines)
                .allSatisfy(machine -> assertThat(machine.statuses).hasSize(5).containsValue(MemberStatus.ALIVE));
    }

    @Test
    void newEntryReachesAllMachinesPromptly() {
        world.runUntil(10_000, world::allInStep);
        world.run(3_000);

        var entry = world.machine(2).announce("renamed", world.now());

        long millis = world.runUntil(
                2_000,
                () -> world.machines.stream()
                        .allMatch(machine -> machine.ledger.feeds().holds(entry)));
        assertThat(millis).isLessThan(300);
    }

    /** The longer branch builds on entries whose numbers the other side believes it has. */
    @ParameterizedTest
    @ValueSource(ints = {1, 1_200})
    void aLongerBranchOfAForkReachesTheCoordinatorAndAMachineThatWasOff(int shorter) {
        Author restored = world.machine(1).author;
        List<Entry> backup = List.copyOf(restored.feed);
        world.machine(1).take(decide(restored, 0, shorter));
        world.runUntil(60_000, world::allInStep);
        world.run(3_000);
        restored.feed.retainAll(backup);

        spread(decide(restored, shorter, shorter + 2));
    }

    /** A checkpoint is sent first, and its number says nothing of the decisions before it. */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {300, 13_500})
    void decisionsBeforeACheckpointReachTheCoordinatorAndAMachineThatWasOff(int count) {
        world.runUntil(10_000, world::allInStep);
        Author owner = world.machine(1).author;
        List<Entry> entries = new ArrayList<>();
        for (int done = 0; done < count; done += 300) {
            entries.addAll(decide(owner, done, 300));
            entries.add(owner.write(new Event.Checkpoint(List.of(), 0, done + 300)));
        }

        spread(entries);
    }

    @ParameterizedTest(name = "seed {0}")
    @Tag("slow")
    @MethodSource("dev.weft.controlplane.ledger.LongHistory#seeds")
    void allMachinesGetEveryDecisionOfALongHistory(long seed) {
        world.runUntil(10_000, world::allInStep);
        LongHistory history = new LongHistory(world.machine(1).author, new SplittableRandom(seed));
        List<Entry> decisions = new ArrayList<>();
        for (int number = 2; number <= 4; number++) {
            List<Entry> seen = history.anyPart();
            world.machine(number).take(seen);
            world.machine(number).start(world.now());
            decisions.addAll(LongHistory.decisionsAmong(seen));
        }

        world.runUntil(
                120_000,
                () -> world.machines.stream()
                        .allMatch(machine -> machine.ledger.digest()
                                == world.coordinator.ledger().digest()));

        assertThat(decisions).allMatch(world.coordinator.ledger().feeds()::holds);
    }

    private static List<Entry> decide(Author owner, int from, int count) {
        return IntStream.range(from, from + count)
                .mapToObj(stranger -> owner.write(new Event.Revoked(new NodeId(1, stranger), 0)))
                .toList();
    }

    /** One machine gets the entries otherwise than by the coordinator, while another is off. */
    private void spread(List<Entry> entries) {
        SimulatedMachine holder = world.machine(3);
        world.machines.forEach(machine -> machine.isRunning = machine == holder);
        holder.take(entries);
        assertThat(holder.ledger.feeds().holds(entries.getLast())).isTrue();
        holder.start(world.now());
        world.runUntil(120_000, () -> world.coordinator.ledger().digest() == holder.ledger.digest());

        SimulatedMachine off = world.machine(4);
        off.isRunning = true;
        off.start(world.now());
        world.runUntil(120_000, () -> off.ledger.digest() == holder.ledger.digest());
    }

    /** A gap makes a machine report at once, so on a long line another update is always on its way to it. */
    @Test
    void statusesThatWereLostOnALongLineAreSentAgain() {
        world.delaySteps = 5;
        world.runUntil(10_000, world::allInStep);
        world.run(3_000);

        SimulatedMachine restarted = world.machine(2);
        for (long pause = 10; pause <= 200; pause += 10) {
            restarted.statuses.clear();
            restarted.start(world.now());
            // A start writes entries while the first updates are under way.
            for (int entry = 0; entry < 3; entry++) {
                world.run(pause);
                restarted.announce("again" + entry, world.now());
            }
            world.runUntil(3_000, () -> restarted.statuses.size() == 5);
            world.run(2_000);
        }
    }

    /** Its reports are refused from then on, so it cannot ask for what it missed before. */
    @Test
    void aMachineLearnsOfItsRevocationAlthoughItMissedTheUpdateBefore() {
        world.runUntil(10_000, world::allInStep);
        world.run(3_000);
        SimulatedMachine founder = world.machine(1);
        SimulatedMachine revoked = world.machine(2);
        world.lost = revoked.address::equals;
        world.machine(3).announce("renamed", world.now());
        world.run(200);
        world.lost = address -> false;

        founder.take(List.of(founder.author.write(new Event.Revoked(revoked.id(), revoked.author.feed.size()))));
        founder.core.entriesChanged(world.now());

        world.runUntil(2_000, () -> revoked.ledger.overruledBy(revoked.id()).isPresent());
    }

    @Test
    void aKilledMachineIsDeadEverywhereWithinThreeSeconds() {
        world.runUntil(10_000, world::allInStep);
        world.run(2_345);
        SimulatedMachine killed = world.machine(3);
        killed.isRunning = false;

        long millis = world.runUntil(10_000, () -> world.allShow(killed, MemberStatus.DEAD));

        assertThat(millis).isBetween(1_400L, 3_000L);
        killed.isRunning = true;
        assertThat(world.runUntil(5_000, () -> world.allShow(killed, MemberStatus.ALIVE)))
                .isLessThan(1_500);
    }

    @Test
    void machineThatSignsOffIsNotDeclaredDead() {
        world.runUntil(10_000, world::allInStep);
        SimulatedMachine left = world.machine(4);
        left.core.leave(world.now());
        world.runUntil(1_000, left.core::isGone);
        left.isRunning = false;

        world.run(20_000);

        assertThat(world.machine(1).statuses).doesNotContainKey(left.id()).hasSize(4);
    }
}
