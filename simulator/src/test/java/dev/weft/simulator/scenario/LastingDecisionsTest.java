package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.nodeplane.core.Phase;
import dev.weft.simulator.mesh.SimulatedNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An owner decides a great deal, and writes checkpoints in between. */
class LastingDecisionsTest {
    private static final Topic<String> NAMES =
            new Topic<>("some-name", true, value -> Map.of("value", value), (key, fields) -> fields.get("value"));
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
    private static final long SOON_MILLIS = 30_000;

    private final VirtualMesh mesh = new VirtualMesh(7, 2, 0);
    private final SimulatedNode owner = mesh.nodes.get(0);
    private final SimulatedNode member = mesh.nodes.get(1);

    @BeforeEach
    void signRulesAndAName() {
        mesh.bootAll();
        mesh.run(3_000);
        mesh.command(
                owner,
                (core, at) -> core.sign(
                        new TrustChange.SignRules("deny " + member.id + " to " + owner.id + "\n", 0, false), at));
        name("nas", "192.168.1.20");
    }

    private void name(String name, @Nullable String value) {
        mesh.command(owner, (core, at) -> core.sign(new TrustChange.State<>(NAMES, name, value), at));
    }

    private Invite invite() {
        Invite invite = mesh.invite(owner, new InviteRequest(Duration.ofHours(1), 1, false))
                .invite();
        mesh.run(50);
        return invite;
    }

    private long base() {
        return owner.core().ledger().feeds().base(owner.id);
    }

    private static List<String> names(Ledger ledger) {
        return ledger.view().facts().of(NAMES).stream().map(Fact::key).toList();
    }

    private void awaitEqualLedger(SimulatedNode node) {
        Ledger own = owner.core().ledger();
        long millis = mesh.runUntil(
                () -> node.core().phase() == Phase.RUNNING
                        && node.core().ledger().digest() == own.digest(),
                SOON_MILLIS);
        System.out.println("measured: node" + node.index + " holds the owner's ledger after " + millis + " ms");
        assertThat(millis).isLessThan(SOON_MILLIS);
    }

    private void assertInForceEverywhere() {
        SimulatedNode newcomer = mesh.admit(owner, Duration.ofHours(1), false);
        mesh.boot(newcomer);
        for (SimulatedNode node : List.of(owner, member, newcomer)) {
            awaitEqualLedger(node);
            assertThat(node.core().ledgerView().rules()).hasSize(1);
            assertThat(names(node.core().ledger())).contains("nas");
        }
    }

    @Test
    @Tag("slow")
    void invitesForRunnersDoNotPileUp() {
        InviteRequest runner = new InviteRequest(Duration.ofHours(1), 1, false, new JoinTerms(List.of(), 60));
        for (int day = 0; day < 60; day++) {
            for (int build = 0; build < 50; build++) {
                mesh.invite(owner, runner);
            }
            mesh.run(1_000);
            mesh.skip(DAY_MILLIS);
        }
        assertInForceEverywhere();
        // A week of grace, and the 500 entries since a checkpoint.
        assertThat(owner.core().ledger().feeds().counting(owner.id)).hasSizeLessThan(8 * 50 + 550);
    }

    @Test
    @Tag("slow")
    @LongForm
    void aMonthOfWithdrawnInvitesLeavesRulesAndFactsInForce() {
        for (int day = 0; day < 30; day++) {
            for (int runner = 0; runner < 100; runner++) {
                String name = invite().name();
                mesh.command(owner, (core, at) -> core.sign(new TrustChange.Withdraw(name), at));
            }
            mesh.skip(DAY_MILLIS);
        }
        assertInForceEverywhere();
    }

    @Test
    void rulesHoldOnAMemberThatGetsOnlyTheNewestCheckpoint() {
        Ledger lagging = member.loadLedger();
        entriesOfTheOwnerAfter(lagging).forEach(lagging::offer);
        for (int i = 0; i < 600; i++) {
            invite();
        }
        Entry newest = owner.core()
                .ledger()
                .feeds()
                .get(new EntryRef(owner.id, base()))
                .orElseThrow();

        assertThat(lagging.offer(newest)).isEqualTo(Verdict.JUMPED);

        assertThat(lagging.view().rules()).hasSize(1);
    }

    @Test
    @Tag("slow")
    void removedFactDoesNotReturnOnceItsRemovalIsOld() {
        for (int i = 0; i < 500; i++) {
            name("host" + i, "value");
        }
        mesh.run(1_000);
        name("nas", null);
        mesh.skip(40 * DAY_MILLIS);
        long removal = owner.core().ledger().feeds().headSequence(owner.id);

        for (int i = 0; i < 600; i++) {
            name("host0", "value" + i);
            mesh.run(50);
        }

        assertThat(base()).isGreaterThan(removal);
        assertThat(names(owner.core().ledger())).contains("host0").doesNotContain("nas");
    }

    @Test
    @Tag("slow")
    void noCheckpointChangesWhatIsInForce() {
        walk(1, 1_500);
    }

    /** Signs at random, and compares what is in force before and after each checkpoint. */
    private void walk(long seed, int steps) {
        RandomGenerator random = new SplittableRandom(seed);
        Ledger reader = member.loadLedger();
        int compared = 0;

        for (int step = 0; step < steps; step++) {
            signSomething(random);
            for (Entry entry : entriesOfTheOwnerAfter(reader)) {
                List<Set<?>> before = entry.kind() == EventCodec.CHECKPOINT ? inForce(reader) : null;
                assertThat(reader.offer(entry)).isEqualTo(Verdict.ACCEPTED);
                if (before != null) {
                    compared++;
                    assertThat(inForce(reader).equals(before))
                            .as("seed %d: checkpoint %d changes nothing", seed, entry.sequence())
                            .isTrue();
                }
            }
        }
        System.out.println("seed " + seed + ": " + compared + " checkpoints in " + steps + " steps");
        assertThat(compared).isPositive();
    }

    private void signSomething(RandomGenerator random) {
        int choice = random.nextInt(200);
        if (choice == 0) {
            String text = random.ints(1 + random.nextInt(40) * random.nextInt(150), 1, 65_536)
                    .mapToObj(port -> "deny " + member.id + " to " + owner.id + " port " + port + "\n")
                    .limit(2_000)
                    .collect(Collectors.joining());
            mesh.command(owner, (core, at) -> core.sign(new TrustChange.SignRules(text, 0, false), at));
        } else if (choice < 50) {
            name("host" + random.nextInt(400), "value" + random.nextInt());
        } else if (choice < 170) {
            invite();
        } else if (choice < 190) {
            name("host" + random.nextInt(400), null);
        } else {
            String name = invite().name();
            mesh.command(owner, (core, at) -> core.sign(new TrustChange.Withdraw(name), at));
        }
    }

    private List<Entry> entriesOfTheOwnerAfter(Ledger reader) {
        return owner.core().ledger().feeds().range(owner.id, reader.feeds().headSequence(owner.id) + 1, Long.MAX_VALUE);
    }

    private List<Set<?>> inForce(Ledger ledger) {
        return List.of(
                Set.copyOf(ledger.view().rules()),
                Set.copyOf(ledger.view().facts().of(NAMES)),
                ledger.feeds().counting(owner.id).stream()
                        .filter(entry -> EventCodec.decode(entry) instanceof InviteIssued issued
                                && issued.invite().expiresAtMillis()
                                        > mesh.clock().wallMillis())
                        .collect(Collectors.toSet()));
    }
}
