package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.inquiry.Explanation;
import dev.weft.controlplane.ledger.inquiry.PastView;
import dev.weft.simulator.mesh.SimulatedNode;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A split or another mass failure costs a handful of entries, and ends in one view whatever else goes wrong. */
@Tag("slow")
@SuppressWarnings("JUnitMethodInvoked")
public class MassFailureTest {
    private static final long SEED = Long.getLong("simulator.seed", 1);
    private static final int SIZE = 30;
    private static final int HALF = SIZE / 2;

    /** Two sides with three suspicions and one outage each, and some that cross. */
    private static final int FEW_ENTRIES = 16;

    private long seed = SEED;
    private VirtualMesh mesh = new VirtualMesh(SEED, 1, 0);

    /** The pairs of observer and target that have been separated, and those in which a running target seemed dead. */
    private final Set<List<Integer>> separated = new HashSet<>();

    private final Set<List<Integer>> wronglyDead = new HashSet<>();

    /** For planted bugs; returns the failure message of any failing seed, or null if all pass. */
    public static @Nullable String anyFinding(long firstSeed, int seeds) {
        try {
            for (long seed = firstSeed; seed < firstSeed + Math.min(seeds, 2); seed++) {
                with(seed).halvesPartAndReuniteWithoutARefutationOfEach();
                with(seed).theListedRefuteIfTheAuthorIsGone();
                with(seed).aOneWaySplitComesToRest();
                with(seed).aMemberThatStallsWhileASplitHealsIsNotShownAsDeadByItsOwnSide();
            }
            return null;
        } catch (AssertionError e) {
            return e.toString();
        }
    }

    private static MassFailureTest with(long seed) {
        MassFailureTest test = new MassFailureTest();
        test.seed = seed;
        return test;
    }

    @Test
    void halvesPartAndReuniteWithoutARefutationOfEach() {
        start(SIZE);
        long before = written();
        split(0, HALF, SIZE);
        await("halves, split", () -> allShow(HALF, HALF), 8_000);
        run(30_000);
        assertThat(written() - before).as("seed %d", seed).isLessThanOrEqualTo(FEW_ENTRIES);

        before = written();
        heal("halves", 3_000);
        assertThat(written() - before).as("seed %d", seed).isLessThanOrEqualTo(FEW_ENTRIES);
    }

    /** The limit is the mean time in which version 0.5, with a verdict for each, shows a split of eight. */
    @ParameterizedTest
    @ValueSource(ints = {8, 13, 20})
    void aSmallMeshIsNoSlowerForItsOutages(int size) {
        assertThat(LongStream.range(SEED, SEED + 10)
                        .map(each -> with(each).millisToShowASplit(size))
                        .average()
                        .orElseThrow())
                .as("the mean of ten seeds from %d on", SEED)
                .isLessThanOrEqualTo(3_000);
    }

    private long millisToShowASplit(int size) {
        start(size);
        split(0, size / 2, size);
        long millis = await(size + " members, split", () -> sidesShowEachOtherDead(size / 2), 4_000);
        assertThat(mesh.counted("outages.written")).as("seed %d", seed).isEqualTo(2);
        assertThat(mesh.counted("verdicts.written")).as("seed %d", seed).isZero();
        run(10_000);
        heal(size + " members", 2_000);
        return millis;
    }

    @Test
    void membersThatStallTogetherGetAsLongAsOne() {
        start(8);
        mesh.nodes.subList(0, 4).forEach(node -> mesh.suspend(node, 2_000));
        heal("four stalls", 5_000);
        assertThat(mesh.counted("outages.written")).as("seed %d", seed).isZero();
    }

    @Test
    @LongForm
    void aHundredNodesOnTwoProcessors() {
        start(100);
        mesh.runOn(new SharedProcessors(2));
        long before = written();
        split(0, 50, 100);
        await("100 on 2 processors, split", () -> allShow(50, 50), 20_000);
        run(20_000);
        long entries = written() - before;
        heal("100 on 2 processors", 15_000);

        System.out.printf(
                "measured: %d entries for the split, %d for its end%n", entries, written() - before - entries);
        assertThat(written() - before).as("seed %d", seed).isLessThanOrEqualTo(4 * FEW_ENTRIES);
    }

    @Test
    void aSplitSoonAfterAnotherIsNoticedAsSoon() {
        start(SIZE);
        for (int round = 1; round <= 3; round++) {
            split(0, HALF, SIZE);
            await("split number " + round, () -> allShow(HALF, HALF), 15_000);
            mesh.heal();
            await("its end", () -> allShow(SIZE, 0), 15_000);
        }
    }

    @Test
    void aStarvedMeshWritesNoOutage() {
        start(SIZE);
        SharedProcessors processors = new SharedProcessors(0.03);
        mesh.runOn(processors);
        for (SimulatedNode node : mesh.nodes.subList(0, 6)) {
            run(20_000);
            node.changeFacts();
            mesh.announce(node, node.facts());
        }
        processors.leave(2);
        heal("starved", 15_000);
        assertThat(mesh.counted("outages.written")).as("seed %d", seed).isZero();
    }

    @Test
    void aSplitUnderLoss() {
        start(SIZE);
        mesh.lose(0.15);
        split(0, HALF, SIZE);
        await("15 % loss, split", () -> allShow(HALF, HALF), 20_000);
        run(20_000);
        heal("15 % loss", 15_000);
    }

    @Test
    void threeSidesThatReuniteOneAfterAnother() {
        start(SIZE);
        split(0, 10, 20, SIZE);
        await("three sides, split", () -> allShow(10, 20), 10_000);
        Instant since = shown(0, 25).since();
        run(20_000);

        mesh.heal();
        split(0, 20, SIZE);
        await(
                "three sides, two reunite",
                () -> mesh.nodes.subList(0, 20).stream().allMatch(node -> shows(node, 20, 10)),
                5_000);
        assertThat(shown(0, 25).since()).as("seed %d", seed).isBetween(since.minusSeconds(3), since.plusSeconds(3));
        heal("three sides", 5_000);
    }

    @Test
    void aMemberThatStallsWhileASplitHealsIsNotShownAsDeadByItsOwnSide() {
        start(SIZE);
        split(0, HALF, SIZE);
        run(30_000);
        List<SimulatedNode> authors = authors();
        SimulatedNode slow = mesh.nodes.stream()
                .filter(node -> !authors.contains(node))
                .findFirst()
                .orElseThrow();

        // The other side's author keeps it on its list, which the members that are taken off then believe.
        mesh.heal();
        authors.stream().filter(author -> author.index >= HALF).forEach(author -> mesh.breakLink(author, slow));
        for (int stall = 0; stall < 8; stall++) {
            mesh.suspend(slow, 1_100);
            run(1_200);
        }
        heal("a stall", 15_000);
    }

    /** With this seed, two members hear it between two stalls, just before their checks fail. */
    @Test
    void aMemberThatWasHeardAMomentAgoIsNotShownAsDead() {
        with(2).aMemberThatStallsWhileASplitHealsIsNotShownAsDeadByItsOwnSide();
    }

    /** Its side has long heard the other again when the other side's author takes everybody else off its list. */
    @Test
    void aMemberThatStallsWhileALateAuthorRetractsIsNotShownAsDeadByItsOwnSide() {
        start(SIZE);
        split(0, HALF, SIZE);
        run(30_000);
        List<SimulatedNode> authors = authors();
        List<SimulatedNode> others = mesh.nodes.subList(0, HALF).stream()
                .filter(node -> !authors.contains(node))
                .toList();
        mesh.heal();
        authors.stream()
                .filter(author -> author.index >= HALF)
                .forEach(late -> others.forEach(other -> mesh.breakLink(late, other)));
        run(5_500);
        mesh.heal();
        mesh.suspend(others.get(0), 3_500);

        heal("a late author", 20_000);
    }

    /** Checks that began during the split have lost their pings, and in a starved mesh they end long after it. */
    @ParameterizedTest
    @ValueSource(longs = {1_000, 3_000, 5_000})
    void aHealDuringTheChecksOfAnOutageShowsNoFurtherMemberAsDead(long afterOutageMillis) {
        start(SIZE);
        mesh.runOn(new SharedProcessors(0.3));
        split(0, HALF, SIZE);
        await("starved, outage", () -> mesh.counted("outages.written") > 0, 60_000);
        run(afterOutageMillis);
        mesh.heal();
        // Each member tries a dead one within this time, and so learns of the heal.
        run(1_500);
        separated.removeIf(pair -> shown(pair.get(0), pair.get(1)).status() != MemberStatus.DEAD);

        heal("during the checks", 60_000);
    }

    @Test
    void aSplitThatFlaps() {
        start(SIZE);
        for (long millis = 1_000; millis <= 9_000; millis += 1_000) {
            split(0, HALF, SIZE);
            run(millis);
            mesh.heal();
            run(10_000 - millis);
        }
        heal("flapping", 15_000);
    }

    @Test
    void aOneWaySplitComesToRest() {
        start(SIZE);
        for (SimulatedNode one : mesh.nodes.subList(0, HALF)) {
            for (SimulatedNode other : mesh.nodes.subList(HALF, SIZE)) {
                mesh.breakOneWay(one, other);
                separate(one, other);
            }
        }
        run(90_000);
        long before = mesh.counted("outages.written");
        run(60_000);
        assertThat(mesh.counted("outages.written")).as("seed %d", seed).isEqualTo(before);
        heal("one way", 15_000);
    }

    @Test
    void theListedRefuteIfTheAuthorIsGone() {
        start(SIZE);
        split(0, HALF, SIZE);
        await("author gone, split", () -> allShow(HALF, HALF), 8_000);
        List<SimulatedNode> authors = authors();
        assertThat(authors).isNotEmpty();
        authors.forEach(mesh::losePower);
        run(20_000);
        heal("author gone", 30_000);
    }

    @Test
    void aRackThatLosesPowerAndComesBack() {
        start(SIZE);
        long before = written();
        List<SimulatedNode> rack = mesh.nodes.subList(20, SIZE);
        before -= rack.stream().mapToLong(MassFailureTest::written).sum();
        rack.forEach(mesh::losePower);
        await("rack, off", () -> allShow(20, 10), 8_000);
        assertThat(written() - before).as("seed %d", seed).isLessThanOrEqualTo(FEW_ENTRIES / 2);

        rack.forEach(mesh::boot);
        heal("rack", 5_000);
    }

    @Test
    void oneMachineThatIsCutOffAccusesOnlyAFew() {
        start(SIZE);
        split(0, 1, SIZE);
        await("one cut off", () -> shows(mesh.nodes.get(0), 1, SIZE - 1), 60_000);
        heal("one cut off", 15_000);
        assertThat(mesh.counted("refutations")).as("seed %d", seed).isLessThanOrEqualTo(FEW_ENTRIES / 2);
    }

    @Test
    void aLiarGetsNobodyShownAsDead() {
        start(SIZE);
        SimulatedNode liar = mesh.nodes.get(0);
        // It believes its own lies.
        mesh.nodes.forEach(victim -> separated.add(List.of(liar.index, victim.index)));
        for (int round = 1; round <= 3; round++) {
            List<Long> victims = mesh.nodes.subList(1, round * 10).stream()
                    .map(node -> liar.core()
                            .ledger()
                            .record(node.id)
                            .orElseThrow()
                            .incarnation()
                            .shortHash())
                    .toList();
            mesh.sign(liar, new Event.Outage(round, 0, victims));
            run(5_000);
        }
        heal("liar", 15_000);
    }

    @Test
    void membersThatAnnounceNoLevelGetVerdictsBesideTheOutages() {
        start(SIZE, index -> index % 5 == 0);
        split(0, HALF, SIZE);
        await("some without a level, split", () -> allShow(HALF, HALF), 20_000);
        assertThat(mesh.counted("outages.written")).as("seed %d", seed).isPositive();
        heal("some without a level", 15_000);
    }

    @Test
    void theLedgerTellsTheSplitAfterwards() {
        start(SIZE);
        split(0, HALF, SIZE);
        run(30_000);
        Instant during = Instant.ofEpochMilli(mesh.clock().wallMillis());
        run(30_000);
        heal("history", 3_000);
        LedgerCopy ledger = mesh.nodes.get(0).core().ledger().copy();

        assertThat(Explanation.of(ledger, mesh.nodes.get(HALF).id).orElseThrow().lines())
                .extracting(Explanation.Line::text)
                .anyMatch(text ->
                        text.endsWith("lost contact with it and 14 other members at once, as when the network splits"))
                .anyMatch(text -> text.endsWith("reached it again"));
        PastView past = PastView.at(ledger, during);
        assertThat(past.view().count(MemberStatus.DEAD)).isEqualTo(SIZE);
        List<NodeId> near =
                mesh.nodes.subList(0, HALF).stream().map(node -> node.id).toList();
        assertThat(past.doubts())
                .hasSize(SIZE)
                .allSatisfy((member, doubt) -> assertThat(doubt.accusers())
                        .isNotEmpty()
                        .allMatch(accuser -> near.contains(accuser) != near.contains(member)));
    }

    private void start(int size) {
        start(size, index -> false);
    }

    private void start(int size, IntPredicate lacksLevel) {
        mesh = new VirtualMesh(seed, size, 0);
        mesh.nodes.forEach(node -> node.announcesLevel = !lacksLevel.test(node.index));
        mesh.bootAll();
        // Until then, members that have not been heard from may be starting too.
        mesh.run(10_000 + 1_000L * size);
        assertThat(mesh.allShowAlive(size)).isTrue();
    }

    /** Each side reaches from one bound to the next. */
    private void split(int... bounds) {
        for (int side = 1; side < bounds.length - 1; side++) {
            for (SimulatedNode one : mesh.nodes.subList(bounds[side - 1], bounds[side])) {
                for (SimulatedNode other : mesh.nodes.subList(bounds[side], mesh.nodes.size())) {
                    mesh.breakLink(one, other);
                    separate(one, other);
                }
            }
        }
    }

    private void separate(SimulatedNode one, SimulatedNode other) {
        separated.add(List.of(one.index, other.index));
        separated.add(List.of(other.index, one.index));
    }

    /** Restores all links, and checks that one true view comes and lasts. */
    private void heal(String what, long limitMillis) {
        mesh.heal();
        int running = running().size();
        await(what + ", healed", () -> allShow(running, mesh.nodes.size() - running), limitMillis);
        run(20_000);
        assertThat(running().stream().map(node -> node.core().shownView()).distinct())
                .as("seed %d", seed)
                .hasSize(1);
        System.out.printf("measured: %s: %d times a reachable member was shown as dead%n", what, wronglyDead.size());
        assertThat(wronglyDead).as("seed %d", seed).isEmpty();
    }

    /** Returns how long it took. */
    private long await(String what, BooleanSupplier condition, long limitMillis) {
        long millis = 0;
        while (!condition.getAsBoolean() && millis < limitMillis) {
            run(100);
            millis += 100;
        }
        System.out.printf("measured: %s after %d ms%n", what, millis);
        assertThat(condition.getAsBoolean()).as("%s, seed %d", what, seed).isTrue();
        return millis;
    }

    private void run(long millis) {
        for (long passed = 0; passed < millis; passed += 100) {
            mesh.run(100);
            List<SimulatedNode> running = running();
            for (SimulatedNode observer : running) {
                View view = observer.core().shownView();
                if (view.count(MemberStatus.DEAD) > 0) {
                    running.stream()
                            .filter(target ->
                                    view.member(target.id).orElseThrow().status() == MemberStatus.DEAD)
                            .map(target -> List.of(observer.index, target.index))
                            .filter(pair -> !separated.contains(pair))
                            .forEach(wronglyDead::add);
                }
            }
            for (SimulatedNode off : mesh.nodes) {
                if (!off.isRunning()) {
                    mesh.nodes.forEach(other -> separate(off, other));
                }
            }
        }
    }

    private List<SimulatedNode> authors() {
        return mesh.nodes.stream()
                .filter(node -> node.core().counters().containsKey("outages.written"))
                .toList();
    }

    private List<SimulatedNode> running() {
        return mesh.nodes.stream().filter(SimulatedNode::isRunning).toList();
    }

    private boolean sidesShowEachOtherDead(int bound) {
        int rest = mesh.nodes.size() - bound;
        return running().stream()
                .allMatch(node -> node.index < bound ? shows(node, bound, rest) : shows(node, rest, bound));
    }

    private boolean allShow(int alive, int dead) {
        return running().stream().allMatch(node -> shows(node, alive, dead));
    }

    private static boolean shows(SimulatedNode node, int alive, int dead) {
        View view = node.core().shownView();
        return view.count(MemberStatus.ALIVE) == alive && view.count(MemberStatus.DEAD) == dead;
    }

    private Member shown(int observer, int target) {
        return mesh.nodes
                .get(observer)
                .core()
                .shownView()
                .member(mesh.nodes.get(target).id)
                .orElseThrow();
    }

    private long written() {
        return running().stream().mapToLong(MassFailureTest::written).sum();
    }

    private static long written(SimulatedNode node) {
        return node.core().ledger().feeds().headSequence(node.id);
    }
}
