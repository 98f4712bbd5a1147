package dev.weft.simulator.laws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.Governance;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.Reviews;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Review;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.inquiry.Conflicts;
import dev.weft.controlplane.ledger.plan.Plan;
import dev.weft.controlplane.ledger.plan.ReviewPlan;
import dev.weft.controlplane.ledger.trust.Limits;
import dev.weft.controlplane.routing.Guest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a removed owner has closed stays closed, by whichever way it reaches the remover, and within the limits. */
class UnheardClosingsTest {
    private static final String CLOSING = "deny all to all port 22";

    private final Stage stage = new Stage();
    private final World world = stage.world;
    private final Machine founder = stage.founder;
    private final Machine anna = stage.anna;
    private final Machine boris = stage.boris;

    private void close(Machine owner, String rule) {
        stage.sign(owner, new TrustChange.SignRules(rule, 0, false));
    }

    private void assertClosedBy(String rule) {
        stage.heal();
        assertThat(Outcome.of(founder.ledger).permanentRules())
                .anyMatch(rules -> rules.text().contains(rule));
    }

    private static List<Event> signedBy(Machine machine) {
        return machine.ledger.feeds().counting(machine.id).stream()
                .map(EventCodec::decode)
                .toList();
    }

    @Test
    void aMemberThatTheRemoverDidNotKnowBringsIt() {
        InviteToken token = stage.invite(founder, Role.MEMBER, null);
        stage.heal();
        Machine stranger = world.join(token, boris);
        close(boris, CLOSING);
        world.pull(stranger, boris);
        stage.sign(founder, new TrustChange.Revoke(boris.id));
        world.settle(List.of(founder, anna));
        assertThat(founder.ledger.reviews().cases()).singleElement().matches(each -> each.opening() == null);

        assertClosedBy(CLOSING);
    }

    @Test
    void aMemberThatHasConfirmedTheDemotionBringsWhatTheRestoredTargetHasForgotten() {
        List<Entry> backup = Stage.backup(boris);
        stage.setRole(founder, boris, Role.MEMBER);
        world.pull(anna, founder);
        close(boris, CLOSING);
        world.pull(anna, boris);
        Machine restored = stage.restore(boris, backup);
        world.settle(List.of(founder, restored));
        assertThat(founder.ledger.reviews().cases()).singleElement().matches(each -> each.opening() == null);

        assertClosedBy(CLOSING);
    }

    @Test
    void aMemberBringsItAfterTheRestoredTargetHasConfirmed() {
        List<Entry> backup = Stage.backup(boris);
        close(boris, CLOSING);
        world.pull(anna, boris);
        Machine restored = stage.restore(boris, backup);
        stage.setRole(founder, restored, Role.MEMBER);
        world.settle(List.of(founder, restored));
        assertThat(founder.ledger.reviews().cases()).singleElement().matches(each -> each.opening() == null);

        assertClosedBy(CLOSING);
    }

    @Test
    void aMemberThatARestoreHasMadeForgetTheRemovalBringsIt() {
        List<Entry> backup = Stage.backup(anna);
        close(boris, CLOSING);
        stage.sign(founder, new TrustChange.Revoke(boris.id));
        world.settle(List.of(founder, anna));

        world.pull(stage.restore(anna, backup), boris);

        assertClosedBy(CLOSING);
    }

    @Test
    void anotherOwnersTrialDoesNotTakeItsPlace() {
        close(boris, CLOSING);
        world.pull(anna, boris);
        stage.sign(anna, new TrustChange.SignRules("deny all to all port 23", 60_000, false));
        stage.sign(founder, new TrustChange.Revoke(boris.id));

        assertClosedBy(CLOSING);
    }

    @Test
    void aRecoveryKeepsWhatBothBranchesOfAForkHaveClosed() {
        List<Entry> backup = Stage.backup(boris);
        close(boris, CLOSING);
        world.pull(anna, boris);
        close(stage.restore(boris, backup), "deny all to all port 23");
        stage.heal();

        stage.sign(founder, new TrustChange.Recover(world.phrase, List.of(new Governance.Loss(boris.id, null, null))));

        assertClosedBy(CLOSING);
        assertClosedBy("deny all to all port 23");
    }

    @Test
    void aRevocationReturnsToForceWhenTheOneThatMadeItNeedlessIsVoided() {
        Machine laptop = stage.join(founder, Role.MEMBER, null);
        Machine witness = stage.join(founder, Role.MEMBER, null);
        stage.heal();
        stage.sign(anna, new TrustChange.Revoke(laptop.id));
        stage.sign(boris, new TrustChange.Revoke(laptop.id));
        stage.sign(founder, new TrustChange.Revoke(boris.id));
        world.pull(witness, boris);
        world.pull(witness, anna);
        world.pull(founder, anna);
        world.settle(List.of(founder, anna, witness));

        stage.sign(founder, new TrustChange.Recover(world.phrase, List.of(new Governance.Loss(anna.id, 1L, null))));
        stage.heal();

        assertThat(founder.ledger.trust().isMember(laptop.id)).isFalse();
    }

    @Test
    void anOwnerThatHasNotCaughtUpWithARecoveryDoesNotSignItAgain() {
        Machine heir = stage.join(anna, Role.MEMBER, null);
        world.settle(List.of(anna, boris, heir));
        close(boris, CLOSING);
        world.pull(anna, boris);
        stage.sign(heir, new TrustChange.Recover(world.phrase, List.of(new Governance.Loss(boris.id, null, null))));
        int signed = signedBy(founder).size();

        founder.lacking(boris, boris.id).forEach(entry -> founder.take(entry, boris));
        NodeId key = heir.ledger.recoveryKeys().signer();
        founder.lacking(heir, key).forEach(entry -> founder.take(entry, heir));
        founder.upkeepAmidSync();

        assertThat(signedBy(founder).stream().skip(signed)).noneMatch(Event.AccessRules.class::isInstance);
        assertClosedBy(CLOSING);
    }

    @Test
    void anEditThatItBeatsIsReportedAsAConflict() {
        stage.sign(founder, stage.newGuest(founder, "phone"));
        stage.heal();
        stage.sign(boris, new TrustChange.State<>(Guest.TOPIC, "phone", null));
        Map<String, String> fields = new HashMap<>(Guest.TOPIC
                .writer()
                .apply(Guest.in(anna.ledger.view()).getFirst().value()));
        fields.put("expires", Long.toString(world.now() / 1_000 + 3_600));
        stage.sign(
                anna,
                new TrustChange.State<>(
                        Guest.TOPIC, "phone", Guest.TOPIC.reader().apply("phone", fields)));
        world.pull(founder, anna);
        stage.setRole(founder, boris, Role.MEMBER);

        stage.heal();

        assertThat(Guest.in(anna.ledger.view())).isEmpty();
        assertThat(Conflicts.of(anna.ledger, world.now())).anyMatch(line -> line.contains("phone"));
    }

    @Test
    void aDemotedOwnerClosesNothingByRestoringItself() {
        List<Entry> backup = Stage.backup(boris);
        stage.setRole(founder, boris, Role.MEMBER);
        stage.heal();

        close(stage.restore(boris, backup), CLOSING);
        stage.heal();

        assertThat(Outcome.enforcedBy(founder.ledger).permanentRules()).isEmpty();
    }

    @Test
    void moreClosingsThanAreCopiedAtOnceAllArrive() {
        int count = ReviewPlan.MAX_COPIED + 10;
        IntStream.range(0, count).forEach(number -> stage.name(founder, "host" + number, "10.0.0.1"));
        stage.heal();
        IntStream.range(0, count).forEach(number -> stage.name(boris, "host" + number, null));
        world.pull(anna, boris);
        stage.sign(founder, new TrustChange.Revoke(boris.id));

        world.settle(List.of(founder, anna));

        assertThat(founder.ledger.reviews().cases()).singleElement().matches(each -> each.opening() == null);
        assertThat(Stage.names(founder)).isEmpty();
    }

    @Test
    void aKeyThatGoesOnClosingDoesNotFillItsRemoversFeed() {
        stage.setRole(founder, boris, Role.MEMBER);
        for (int port = 1; port <= Reviews.MAX_STEPS + 5; port++) {
            close(boris, "deny all to all port " + port);
            world.pull(founder, boris);
            world.upkeep(founder);
        }

        assertThat(signedBy(founder)).filteredOn(Review.class::isInstance).hasSize(Reviews.MAX_STEPS);
        assertThat(Outcome.enforcedBy(founder.ledger).permanentRules())
                .anyMatch(rules -> rules.text().contains("port " + (Reviews.MAX_STEPS + 5)));
    }

    @Test
    void aPlainMemberCannotPileUpDecisions() {
        Stage small = new Stage(new Limits(100, 8, 8, 100, 4, 100, 16, 25_000));
        Machine member = small.join(small.founder, Role.MEMBER, null);

        assertThatThrownBy(() -> IntStream.rangeClosed(1, 16)
                        .forEach(port ->
                                small.sign(member, new TrustChange.SignRules("deny all to all port " + port, 0, true))))
                .hasMessageContaining("limit of 14");
    }

    @Test
    void aRemovalListsSoManyVoidDecisionsAtMost() {
        long beforeTheft = Stage.head(boris);
        boris.commit(Plan.of(IntStream.rangeClosed(0, ReviewPlan.MAX_LISTED)
                .mapToObj(number -> new Event.Stated(
                        Walk.NAMES.name(), true, "host" + number, Event.Stated.VERSION_STEP, new TreeMap<>()))
                .toList()));
        founder.lacking(boris, boris.id).forEach(entry -> founder.take(entry, boris));

        Plan plan = founder.plan(new TrustChange.Revoke(boris.id, OptionalLong.of(beforeTheft), Readmissions.NONE));

        assertThat(plan.events().stream()
                        .mapToInt(event -> event instanceof Review review
                                ? review.closings().size()
                                : 0)
                        .sum())
                .isEqualTo(ReviewPlan.MAX_LISTED);
    }

    @Test
    void aClosingThatTurnsUpAfterTheConfirmationsIsPassedOnOnlyOnce() {
        Stage own = new Stage();
        Machine member = own.join(own.founder, Role.MEMBER, null);
        own.heal();
        List<Entry> backup = Stage.backup(own.anna);
        own.sign(own.anna, new TrustChange.SignRules("deny all to all port 22", 0, false));
        own.world.pull(own.boris, own.anna);
        Machine restored = own.restore(own.anna, backup);
        own.setRole(own.founder, restored, Role.MEMBER);
        own.world.pull(restored, own.founder);
        own.world.pull(member, restored);
        long head = Stage.head(member);

        own.world.pull(member, own.boris);

        assertThat(Stage.head(member) - head).isEqualTo(1);
    }

    @Test
    void aMachineIsNotPromotedWhileItsVersionIsUnknown() {
        Stage own = new Stage();
        Machine member = own.join(own.founder, Role.MEMBER, null);
        Stream.of(own.founder, member)
                .flatMap(author -> own.anna.lacking(own.founder, author.id).stream())
                .filter(entry -> !entry.author().equals(member.id) || entry.sequence() == 1)
                .forEach(entry -> own.anna.take(entry, own.founder));

        assertThatThrownBy(() -> own.setRole(own.anna, member, Role.OWNER)).hasMessageContaining("has not announced");
        own.heal();
        own.setRole(own.anna, member, Role.OWNER);
    }

    @Test
    void aRevocationIsSignedAgainAlsoWhereNoCommandWouldHaveRoom() {
        Stage small = new Stage(new Limits(12, 6, 16, 100, 4, 9, 24, 160));
        Machine member = small.join(small.founder, Role.MEMBER, null);
        small.heal();
        small.sign(small.boris, new TrustChange.Revoke(member.id));
        small.world.pull(small.anna, small.boris);
        small.sign(small.founder, new TrustChange.Revoke(small.boris.id));
        small.founder.commit(Plan.of(LongStream.range(Stage.head(small.founder), 150)
                .mapToObj(Event.Heard::new)
                .toList()));

        small.heal();

        assertThat(Stage.roles(small.anna)).doesNotContainKey(member.id);
    }
}
