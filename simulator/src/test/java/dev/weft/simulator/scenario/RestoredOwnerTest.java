package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.inquiry.Conflicts;
import dev.weft.controlplane.ledger.plan.Limit;
import dev.weft.controlplane.routing.Guest;
import dev.weft.simulator.mesh.SimulatedNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The founder's disk is rolled back, and it starts before its link is up. */
class RestoredOwnerTest {
    private static final int SIZE = 4;

    private final VirtualMesh mesh = new VirtualMesh(1, SIZE, 0);
    private final SimulatedNode member = mesh.nodes.get(1);

    RestoredOwnerTest() {
        mesh.bootAll();
        mesh.run(5_000);
    }

    private SimulatedNode founder() {
        return mesh.nodes.get(0);
    }

    private void restore(SimulatedNode backup, boolean hasLink) {
        mesh.nodes.set(0, backup.copyAs(0)).halt();
        mesh.run(1_000);
        if (!hasLink) {
            mesh.cutOff(founder());
        }
        mesh.boot(founder());
        mesh.run(10_000);
    }

    private void heal() {
        mesh.heal();
        mesh.run(60_000);
    }

    private void sign(TrustChange change) {
        mesh.command(founder(), (core, at) -> core.sign(change, at));
        mesh.run(1_000);
    }

    private void statePhone(long expiresSeconds) {
        Guest phone = new Guest(
                "phone",
                PublicKey32.fromBytes(new byte[PublicKey32.BYTES]),
                1,
                member.id,
                Instant.ofEpochSecond(expiresSeconds),
                List.of(),
                false);
        sign(new TrustChange.State<>(Guest.TOPIC, "phone", phone));
    }

    private void removePhone() {
        sign(new TrustChange.State<>(Guest.TOPIC, "phone", null));
    }

    private void assertNoPhoneAndAConflict() {
        assertThat(mesh.nodes)
                .allSatisfy(
                        node -> assertThat(Guest.in(node.core().ledgerView())).isEmpty());
        assertThat(Conflicts.of(founder().core().ledger(), mesh.clock().wallMillis()))
                .singleElement()
                .asString()
                .contains("the guest phone", "it is removed");
    }

    @Test
    @LongForm
    void aThousandBootsFromOneDiskForkNothing() {
        SimulatedNode image = founder().copyAs(0);
        sign(new TrustChange.SignRules("deny all to all\n", 0, false));

        for (int boot = 1; boot <= 1_000; boot++) {
            long before = member.core().ledger().feeds().headSequence(image.id);
            mesh.nodes.set(0, image.copyAs(0)).halt();
            mesh.cutOff(founder());
            mesh.boot(founder());
            mesh.run(1_000);
            mesh.heal();
            mesh.runUntil(() -> member.core().ledger().feeds().headSequence(image.id) > before, 30_000);

            assertThat(member.core().ledger().feeds().headSequence(image.id))
                    .as("boot %d", boot)
                    .isGreaterThan(before);
            assertThat(member.core().ledger().contradictions(image.id))
                    .as("boot %d", boot)
                    .isEmpty();
        }
        heal();
        assertThat(mesh.allShowAlive(SIZE)).isTrue();
        assertThat(member.core().ledgerView().rules()).hasSize(1);
        assertThat(founder().loadLedger().digest())
                .isEqualTo(member.core().ledger().digest());
    }

    @Test
    void aFactAboutItselfIsStatedAgainAfterItsPast() {
        Topic<Map<String, String>> topic = new Topic<>("colour", false, fields -> fields, (key, fields) -> fields);
        SimulatedNode image = founder().copyAs(0);
        sign(new TrustChange.State<>(topic, "case", Map.of("is", "red")));

        restore(image, false);
        sign(new TrustChange.State<>(topic, "case", Map.of("is", "blue")));
        heal();

        assertThat(member.core().ledgerView().facts().statedBy(image.id, topic, "case"))
                .contains(Map.of("is", "blue"));
        assertThat(member.core().ledger().contradictions(image.id)).isEmpty();
    }

    /** Each decision before the link is up forks the feed. */
    @Test
    void repeatedRollbacksExpelNobody() {
        SimulatedNode backup = founder().copyAs(0);
        mesh.command(founder(), (core, at) -> core.sign(new TrustChange.SignRules("deny all to all\n", 0, false), at));
        mesh.run(1_000);
        for (int rollback = 1; rollback <= FeedSet.MAX_BRANCHES + 2; rollback++) {
            restore(backup, false);
            statePhone(2_000_000_000 + rollback);
            heal();
            assertThat(mesh.nodes.subList(1, SIZE))
                    .as("after rollback %d", rollback)
                    .allSatisfy(node -> {
                        assertThat(node.core().standing()).isEqualTo(Snapshot.Standing.MEMBER);
                        assertThat(node.core().ledgerView().owners().contains(founder().id))
                                .isTrue();
                        assertThat(node.core().ledgerView().rules()).hasSize(1);
                    });
            if (rollback == FeedSet.MAX_BRANCHES - 2) {
                assertThat(Limit.warnings(founder().core().ledger()))
                        .singleElement()
                        .asString()
                        .contains("6 of at most 7 forks", "once its link is up");
            }
        }
        assertThat(founder().core().note()).contains("restored or copied too often", "once its link is up");

        restore(backup, true);
        mesh.run(60_000);
        assertThat(mesh.allShowAlive(SIZE)).as("the way out works").isTrue();
        assertThat(founder().core().ledger().digest())
                .isEqualTo(member.core().ledger().digest());
    }

    @Test
    void editsAfterARestoreDoNotUndoALaterRemoval() {
        statePhone(2_000_000_000);
        SimulatedNode backup = founder().copyAs(0);
        removePhone();

        restore(backup, false);
        statePhone(2_000_000_001);
        statePhone(2_000_000_002);
        heal();

        assertNoPhoneAndAConflict();
    }

    @Test
    void closingsAfterARestoreOutlastACheckpointOfTheEarlierRun() {
        statePhone(2_000_000_000);
        SimulatedNode backup = founder().copyAs(0);
        for (int edit = 1; founder().core().ledger().feeds().base(founder().id) == 1; edit++) {
            statePhone(2_000_000_000 + edit);
        }

        restore(backup, false);
        removePhone();
        sign(new TrustChange.SignRules("deny all to " + member.id + "\n", 0, false));
        heal();

        assertNoPhoneAndAConflict();
        assertThat(member.core().ledgerView().rules())
                .singleElement()
                .matches(rules -> rules.text().contains("deny all"));
    }

    @Test
    void aRestoreLeavesEditsThatKnewOfEachOtherAsTheyWere() {
        SimulatedNode backup = founder().copyAs(0);
        statePhone(2_000_000_000);
        removePhone();
        statePhone(2_000_000_001);

        restore(backup, false);
        heal();

        assertThat(Guest.in(member.core().ledgerView())).hasSize(1);
        assertThat(Conflicts.of(founder().core().ledger(), mesh.clock().wallMillis()))
                .isEmpty();
    }
}
