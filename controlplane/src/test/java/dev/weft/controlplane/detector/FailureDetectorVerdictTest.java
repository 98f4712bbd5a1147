package dev.weft.controlplane.detector;

import static dev.weft.controlplane.detector.DetectorStage.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Other nodes' verdicts are verified by a local probe, and dead members are retried. */
class FailureDetectorVerdictTest {
    private static final DetectorConfig CONFIG = DetectorConfig.DEFAULT;
    private static final long PROBE = CONFIG.probeTimeoutMillis() + CONFIG.indirectTimeoutMillis();

    private static final long STANDSTILL = CONFIG.standstillMillis(10);

    private final DetectorStage stage = new DetectorStage(10, 0);
    private final NodeId target = id(7);

    /** Others have accused the node and found it dead. */
    private void condemn(NodeId node) {
        stage.members.accuse(node, id(1), Evidence.SILENT);
        stage.become(node, MemberStatus.DEAD);
    }

    @Test
    void verdictThatAwaitsItsReviewIsNotShown() {
        stage.start();
        stage.members.accuse(target, id(1), Evidence.SILENT);
        stage.members.become(target, MemberStatus.DEAD);

        assertThat(stage.detector.isShownDead(target)).isFalse();
    }

    @Test
    void accusationByAnEarlierRunIsNoEvidence() {
        stage.start();
        NodeId gone = id(8);
        NodeId condemned = id(9);
        stage.silent.add(gone);
        for (NodeId node : List.of(target, gone, condemned)) {
            stage.members.accuse(node, stage.self, Evidence.REFUSED);
            stage.accuse(node, Evidence.REFUSED, id(1));
        }
        stage.become(condemned, MemberStatus.DEAD);
        assertThat(stage.detector.isShownDead(condemned)).isFalse();

        stage.run(PROBE - 1);
        assertThat(stage.deeds(Deed.DeclareDead.class)).isEmpty();
        stage.run(10_000);
        assertThat(stage.deeds(Deed.DeclareDead.class))
                .map(Deed.DeclareDead::target)
                .containsExactly(gone);
    }

    @Test
    void receivedVerdictIsNotShownUntilLocalProbesFail() {
        stage.start();
        stage.silent.add(target);
        condemn(target);
        long heardAt = stage.now;
        assertThat(stage.detector.isShownDead(target)).isFalse();
        stage.run(0);
        assertThat(stage.deeds(Deed.Ping.class, target)).as("at once").hasSize(1);
        stage.runUntil(heardAt + 2 * PROBE - 1);
        assertThat(stage.detector.isShownDead(target))
                .as("after one probe it may only be stalled")
                .isFalse();
        stage.run(1);
        assertThat(stage.detector.isShownDead(target)).isTrue();
        assertThat(stage.deeds(Deed.ConfirmedDead.class))
                .containsExactly(new Deed.ConfirmedDead(heardAt + 2 * PROBE, target));
        stage.run(20_000);
        assertThat(stage.deeds(Deed.ConfirmedDead.class)).hasSize(1);
        assertThat(stage.deeds(Deed.Suspect.class)).isEmpty();
        assertThat(stage.deeds(Deed.Ping.class, target)).as("two probes").hasSize(2 * (2 + CONFIG.pingRepeats()));
    }

    @Test
    void aRefusalIsEnoughToAgreeWithAVerdict() {
        stage.start();
        stage.silent.add(target);
        condemn(target);
        stage.run(0);
        Deed.Ping ping = stage.deeds(Deed.Ping.class, target).get(0);
        stage.detector.refused(target, ping.probeId() + 1, stage.now);
        assertThat(stage.detector.isShownDead(target)).as("of another probe").isFalse();
        stage.detector.refused(target, ping.probeId(), stage.now);
        assertThat(stage.detector.isShownDead(target)).isTrue();
        stage.run(5_000);
        assertThat(stage.deeds(Deed.ConfirmedDead.class)).hasSize(1);
        assertThat(stage.deeds(Deed.Ask.class)).isEmpty();
    }

    @Test
    void condemnedMemberThatAnswersIsRecheckedAndNotShownDead() {
        stage.start();
        condemn(target);
        long heardAt = stage.now;
        for (int period = 1; period <= 10; period++) {
            stage.runUntil(heardAt + period * CONFIG.probePeriodMillis() - 1);
            assertThat(stage.deeds(Deed.Ping.class, target)).hasSize(period);
            assertThat(stage.detector.isShownDead(target)).isFalse();
        }
        stage.silent.add(target);
        stage.run(2_000);
        assertThat(stage.detector.isShownDead(target))
                .as("in the end it is dead")
                .isTrue();
    }

    @Test
    void aRefutationEndsTheChecks() {
        stage.start();
        condemn(target);
        stage.run(500);
        stage.refute(target);
        int before = stage.deeds(Deed.Ping.class, target).size();
        stage.run(2 * 9 * CONFIG.roundMillis(10));
        assertThat(stage.deeds(Deed.Ping.class, target).size() - before)
                .as("twice by the schedule")
                .isEqualTo(2);
        condemn(target);
        assertThat(stage.detector.isShownDead(target))
                .as("the next life's verdict is checked again")
                .isFalse();
    }

    @Test
    void theVerdictOfAnotherAccuserNeedsNoFurtherProbe() {
        stage.start();
        stage.silent.add(target);
        stage.accuse(target, Evidence.SILENT, stage.self);
        stage.run(STANDSTILL);
        int before = stage.deeds(Deed.Ping.class, target).size();
        condemn(target);
        assertThat(stage.detector.isShownDead(target)).isTrue();
        stage.run(5_000);
        assertThat(stage.deeds(Deed.Ping.class, target)).hasSize(before);
        assertThat(stage.deeds(Deed.DeclareDead.class)).isEmpty();
    }

    @Test
    void localAccusationConfirmsNoVerdictIfTheSuspectWasHeardSince() {
        stage.start();
        stage.accuse(target, Evidence.SILENT, stage.self);
        stage.detector.heardFrom(target, stage.now);
        condemn(target);
        assertThat(stage.detector.isShownDead(target)).isFalse();
        stage.run(5_000);
        assertThat(stage.detector.isShownDead(target)).isFalse();
        stage.silent.add(target);
        stage.run(2_000);
        assertThat(stage.detector.isShownDead(target)).isTrue();
    }

    @Test
    void probeThatFailedDuringTheSuspicionConfirmsTheVerdict() {
        stage.start();
        stage.silent.add(target);
        stage.accuse(target, Evidence.SILENT, id(1), id(2), id(4), id(5));
        stage.run(STANDSTILL);
        assertThat(stage.deeds(Deed.Suspect.class))
                .as("enough others accuse it")
                .isEmpty();
        condemn(target);
        assertThat(stage.detector.isShownDead(target)).isTrue();
    }

    @Test
    void failedProbeConfirmsNoVerdictIfTheSuspectWasHeardSince() {
        stage.start();
        stage.silent.add(target);
        stage.accuse(target, Evidence.SILENT, id(1), id(2), id(4), id(5));
        stage.run(PROBE);
        stage.detector.heardFrom(target, stage.now);
        condemn(target);
        assertThat(stage.detector.isShownDead(target)).isFalse();
    }

    @Test
    void verdictsThatAreKnownAtTheStartCountAsChecked() {
        stage.members.accuse(target, id(1), Evidence.SILENT);
        stage.members.become(target, MemberStatus.DEAD);
        assertThat(stage.detector.isShownDead(target)).isTrue();
        stage.start();
        stage.detector.review(target, stage.now);
        stage.run(5_000);
        assertThat(stage.detector.isShownDead(target)).isTrue();
        assertThat(stage.deeds(Deed.Ping.class, target)).isEmpty();
        assertThat(stage.deeds(Deed.Contact.class, target)).hasSize(5);
    }

    @Test
    void onlyDeadMembersAreContactedPeriodically() {
        for (int dead : new int[] {2, 4, 6}) {
            stage.members.become(id(dead), MemberStatus.DEAD);
        }
        stage.members.become(id(8), MemberStatus.LEFT);
        stage.start();
        stage.run(60_000);
        assertThat(stage.deeds(Deed.Contact.class)).hasSize(60);
        assertThat(stage.deeds(Deed.Contact.class).stream().map(Deed.Contact::target))
                .contains(id(2), id(4), id(6))
                .containsOnly(id(2), id(4), id(6));
    }

    @Test
    void verdictsAreCheckedInBoundedBatches() {
        int count = 2 * DetectorConfig.MAX_PROBES;
        DetectorStage many = new DetectorStage(count + 10, 0).start();
        for (int i = 10; i < count + 10; i++) {
            many.silent.add(id(i));
            many.members.accuse(id(i), id(1), Evidence.SILENT);
            many.become(id(i), MemberStatus.DEAD);
        }
        many.run(0);
        assertThat(many.deeds(Deed.Ping.class)).hasSize(DetectorConfig.MAX_PROBES);
        many.run(5_000);
        assertThat(many.deeds(Deed.ConfirmedDead.class)).hasSize(count);
    }
}
