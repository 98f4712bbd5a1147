package dev.weft.simulator.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Governance;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.inquiry.Conflicts;
import dev.weft.controlplane.ledger.trust.Limits;
import dev.weft.controlplane.ledger.trust.PublishedFacts;
import dev.weft.controlplane.ledger.trust.Retaggings;
import dev.weft.controlplane.routing.Guest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Two decisions that did not know of each other open nothing that either has closed. */
class ConcurrentDecisionsTest {
    private static final String CLOSING = "deny all to all port 22";

    private final Stage stage = new Stage();
    private final World world = stage.world;
    private final Machine founder = stage.founder;
    private final Machine anna = stage.anna;
    private final Machine boris = stage.boris;

    private void signRules(Machine owner, String text) {
        stage.sign(owner, new TrustChange.SignRules(text, 0, false));
    }

    private static List<String> enforcedRules(Machine machine) {
        return Outcome.enforcedBy(machine.ledger).permanentRules().stream()
                .map(Outcome.Rules::text)
                .toList();
    }

    private Machine joined(Machine inviter, Role role) {
        Machine newcomer = world.join(
                inviter.inviter.issue(new InviteRequest(Duration.ofDays(1), 1, role == Role.ADMIN)), inviter);
        stage.heal();
        return newcomer;
    }

    @Test
    void anAdminsRevocationBeatsAPromotion() {
        Machine admin = joined(founder, Role.ADMIN);
        Machine builder = joined(admin, Role.MEMBER);
        stage.sign(admin, new TrustChange.Revoke(builder.id));
        stage.setRole(anna, builder, Role.OWNER);

        world.pull(admin, anna);
        assertThat(Outcome.enforcedBy(admin.ledger).roles())
                .as("before an owner has heard of it")
                .doesNotContainKey(builder.id);
        stage.heal();

        assertThat(Stage.roles(boris)).doesNotContainKey(builder.id);
        assertThat(Conflicts.of(anna.ledger, world.now())).anyMatch(line -> line.contains("was made an owner"));
    }

    @Test
    void anAdminsRevocationBeatsAPromotionAlsoIfThatAdminIsLost() {
        Machine admin = joined(founder, Role.ADMIN);
        Machine builder = joined(admin, Role.MEMBER);
        stage.sign(admin, new TrustChange.Revoke(builder.id));
        world.pull(boris, admin);
        stage.setRole(founder, builder, Role.OWNER);
        stage.sign(founder, new TrustChange.Revoke(admin.id));

        world.pull(boris, founder);
        stage.heal();

        assertThat(Stage.roles(anna)).doesNotContainKey(builder.id);
    }

    @Test
    void anAdminThatHasHeardOfAPromotionCannotBackdateARevocation() {
        Machine admin = joined(founder, Role.ADMIN);
        Machine builder = joined(admin, Role.MEMBER);
        List<Entry> backup = Stage.backup(admin);
        stage.setRole(anna, builder, Role.OWNER);
        stage.heal();

        stage.sign(stage.restore(admin, backup), new TrustChange.Revoke(builder.id));
        stage.heal();

        assertThat(Outcome.enforcedBy(boris.ledger).roles()).containsEntry(builder.id, Role.OWNER);
    }

    @Test
    void theWithdrawalOfAnOwnersInviteBeatsWhoeverHasUsedIt() {
        InviteToken token = stage.invite(founder, Role.OWNER, null);
        stage.heal();
        stage.sign(anna, new TrustChange.Withdraw(token.invite().name()));
        Machine thief = world.join(token, founder);
        assertThat(Stage.roles(founder)).containsEntry(thief.id, Role.OWNER);
        world.pull(thief, founder);
        stage.name(thief, "nas", "10.0.0.66");

        stage.heal();

        assertThat(Stage.roles(boris)).doesNotContainKey(thief.id);
        assertThat(Stage.names(boris)).isEmpty();
    }

    @Test
    void aPromotionToAdminKeepsWhatTheSameMachineHasClosedAsAnOwner() {
        Machine member = joined(founder, Role.MEMBER);
        stage.setRole(anna, member, Role.OWNER);
        world.pull(member, anna);
        signRules(member, CLOSING);
        stage.setRole(founder, member, Role.ADMIN);

        stage.heal();

        assertThat(Stage.roles(anna)).containsEntry(member.id, Role.ADMIN);
        assertThat(enforcedRules(anna)).contains(CLOSING);
    }

    @Test
    void aBeatenPromotionIsReportedAlthoughTheOtherOwnerHasChangedTheRoleAgain() {
        Machine member = joined(founder, Role.MEMBER);
        stage.setRole(anna, member, Role.OWNER);
        stage.setRole(founder, member, Role.ADMIN);

        stage.setRole(founder, member, Role.MEMBER);

        stage.heal();

        assertThat(Conflicts.of(anna.ledger, world.now())).anyMatch(line -> line.contains("the lesser role holds"));
    }

    @Test
    void whatAMachineClosedBeforeItsTheftOutlastsAnotherOwnersLowerCut() {
        signRules(boris, CLOSING);
        long beforeTheft = Stage.head(boris);
        stage.name(boris, "nas", "10.0.0.66");
        world.pull(anna, boris);
        stage.sign(founder, new TrustChange.Revoke(boris.id));
        stage.revoke(anna, boris, beforeTheft);

        stage.heal();

        assertThat(enforcedRules(founder)).containsExactly(CLOSING);
        assertThat(Stage.names(founder)).isEmpty();
    }

    @Test
    void rulesFromBeforeATheftApplyWhereADemotionMeetsTheCut() {
        Machine member = joined(founder, Role.MEMBER);
        signRules(boris, CLOSING);
        long beforeTheft = Stage.head(boris);
        signRules(boris, "allow all to all");
        stage.heal();
        stage.setRole(founder, boris, Role.MEMBER);
        stage.revoke(anna, boris, beforeTheft);

        world.pull(member, founder);
        world.pull(member, anna);

        assertThat(enforcedRules(member))
                .as("before an owner has heard of both")
                .contains(CLOSING);
    }

    @Test
    void aRevocationThatIsSignedAgainKeepsItsTargetsClosingsToo() {
        Machine member = joined(founder, Role.MEMBER);
        long beforeTheft = Stage.head(anna);
        signRules(boris, CLOSING);
        world.pull(member, boris);
        stage.sign(anna, new TrustChange.Revoke(boris.id));
        world.pull(founder, anna);
        stage.revoke(founder, anna, beforeTheft);
        world.upkeep(founder);

        stage.heal();

        assertThat(enforcedRules(founder)).contains(CLOSING);
    }

    @Test
    void aRecoveryGivesNoForceToWhatItsHeirSignedWithoutTheRight() {
        stage.setRole(founder, boris, Role.MEMBER);
        signRules(founder, CLOSING);
        stage.name(boris, "nas", "10.0.0.66");
        stage.heal();

        stage.sign(boris, new TrustChange.Recover(world.phrase, List.of(new Governance.Loss(founder.id, null, null))));
        stage.name(boris, "printer", "10.0.0.1");
        stage.heal();

        assertThat(Stage.names(anna)).containsOnlyKeys("printer");
    }

    @Test
    void aPromotedSeniorAnswersFromBeyondTheCutOfAnOwnerThatMissedTheRecovery() {
        stage.setRole(founder, boris, Role.MEMBER);
        stage.heal();
        stage.sign(founder, new TrustChange.Revoke(boris.id));
        stage.sign(boris, new TrustChange.Recover(world.phrase, List.of()));
        stage.sign(boris, new TrustChange.Revoke(founder.id));
        world.pull(anna, founder);

        world.pull(anna, boris);

        assertThat(anna.ledger.rights().owners()).containsExactly(boris.id, anna.id);
    }

    @Test
    void removalsBeyondTheLimitTakeEffect() {
        Stage small = new Stage(new Limits(100, 8, 8, 100, 4, 100, 16, 25_000));
        Machine carl = small.join(small.founder, Role.OWNER, null);
        small.heal();
        List<Machine> removers = List.of(small.founder, small.anna, small.boris);
        for (Machine remover : removers) {
            small.setRole(remover, carl, Role.ADMIN);
            small.setRole(remover, carl, Role.MEMBER);
            small.setRole(remover, carl, Role.ADMIN);
        }
        small.sign(small.boris, new TrustChange.Revoke(carl.id));

        small.heal();

        assertThat(small.founder.ledger.rights().removals()).isGreaterThan(8);
        assertThat(Stage.roles(small.founder)).doesNotContainKey(carl.id);
    }

    private void retag(Machine owner, String... tags) {
        Guest guest = Guest.TOPIC
                .reader()
                .apply(
                        "phone",
                        owner.ledger
                                .facts()
                                .history(new PublishedFacts.Slot("guest", "phone", null))
                                .fields());
        stage.sign(owner, new TrustChange.State<>(Guest.TOPIC, "phone", guest.tagged(List.of(tags))));
    }

    private void addTaggedGuest() {
        stage.sign(founder, stage.newGuest(founder, "phone"));
        retag(founder, "kids");
        stage.heal();
    }

    private boolean isExpired(Machine machine) {
        return Guest.in(machine.ledger.view()).getFirst().value().hasExpired(world.now() / 1_000);
    }

    @Test
    void aGuestWhoseTagsAndRulesChangedApartIsExpiredUntilAnOwnerDecides() {
        addTaggedGuest();
        signRules(anna, "deny tag:kids to all");
        retag(boris);
        stage.heal();
        assertThat(isExpired(founder)).isTrue();
        assertThat(Conflicts.of(founder.ledger, world.now())).anyMatch(line -> line.contains("weft guest set phone"));

        signRules(anna, "deny tag:kids to all port 22");
        assertThat(isExpired(anna))
                .as("after rules, whose preview shows no guest's terms")
                .isTrue();
        retag(anna);
        stage.heal();
        assertThat(isExpired(boris)).isFalse();
    }

    @Test
    void soIsOneWhoseRulesTheRemoverOfTheirSignerHasSignedAgain() {
        addTaggedGuest();
        signRules(boris, "deny tag:kids to all");
        world.pull(anna, boris);
        retag(founder);
        stage.sign(founder, new TrustChange.Revoke(boris.id));

        stage.heal();

        assertThat(isExpired(anna)).isTrue();
    }

    @Test
    void aGuestStaysWhereEachChangeKnewOfTheOtherOrTheRulesDoNotUseItsTag() {
        addTaggedGuest();
        signRules(anna, "deny tag:kids to all");
        stage.heal();
        retag(boris);
        stage.heal();
        signRules(anna, "deny tag:kids to all port 22");
        retag(boris, "staff");
        stage.heal();

        assertThat(isExpired(founder)).isFalse();
    }

    @Test
    void aStatementNamesSoManyOwnersAtMost() {
        IntStream.rangeClosed(0, Retaggings.MAX_SEEN).forEach(number -> {
            Machine owner = stage.join(founder, Role.OWNER, null);
            world.pull(owner, founder);
            owner.commit(owner.plan(new TrustChange.SignRules("deny all to all port " + (number + 1), 0, false)));
            world.pull(founder, owner);
        });

        assertThat(founder.ledger.retaggings().seenByGuest(founder.id)).hasSize(1 + Retaggings.MAX_SEEN);
    }

    @Test
    void aTheftKeepsWhatAnotherOwnersDemotionWasStillKeeping() {
        stage.name(founder, "nas", "10.0.0.1");
        stage.heal();
        long beforeTheft = Stage.head(boris);
        stage.setRole(anna, boris, Role.MEMBER);
        stage.name(boris, "nas", null);
        world.pull(founder, anna);
        world.pull(founder, boris);

        stage.revoke(founder, boris, beforeTheft);
        world.upkeep(founder);
        stage.heal();

        assertThat(Stage.names(anna)).doesNotContainEntry("nas", "10.0.0.1");
    }

    @Test
    void aRecoveryKeepsWhatWasClosedOnAnotherBranchBeforeTheTheft() {
        Machine honestly = joined(founder, Role.MEMBER);
        Machine byThief = joined(founder, Role.MEMBER);
        List<Entry> backup = Stage.backup(boris);
        IntStream.range(0, 9).forEach(host -> stage.name(boris, "host" + host, "10.0.0.1"));
        stage.heal();
        Machine restored = stage.restore(boris, backup);
        stage.sign(restored, new TrustChange.Revoke(honestly.id));
        stage.heal();
        Instant theft = Instant.ofEpochMilli(world.now() + 1_000);
        stage.sign(restored, new TrustChange.Revoke(byThief.id));
        stage.heal();

        stage.sign(anna, new TrustChange.Recover(world.phrase, List.of(new Governance.Loss(boris.id, null, theft))));

        assertThat(Outcome.enforcedBy(anna.ledger).roles()).doesNotContainKey(honestly.id);
        world.upkeep(anna);
        stage.heal();
        assertThat(Stage.roles(founder)).doesNotContainKey(honestly.id).containsKey(byThief.id);
    }

    @Test
    void aDemotionHoldsAlthoughNoOwnerIsLeftToRepeatIt() {
        Machine admin = joined(founder, Role.ADMIN);
        stage.sign(anna, new TrustChange.Leave());
        stage.setRole(boris, admin, Role.MEMBER);
        stage.setRole(founder, boris, Role.ADMIN);
        stage.sign(founder, new TrustChange.Leave());
        stage.heal();

        Machine newcomer = joined(admin, Role.MEMBER);

        assertThat(Outcome.enforcedBy(boris.ledger).roles())
                .containsEntry(admin.id, Role.MEMBER)
                .doesNotContainKey(newcomer.id);
    }

    @Test
    void whatAnOwnerClosedHoldsAlthoughItsAppointerWasDemotedAndHasDemotedItSince() {
        Machine admin = joined(founder, Role.ADMIN);
        stage.name(founder, "nas", "10.0.0.1");
        stage.heal();
        stage.setRole(founder, anna, Role.ADMIN);
        stage.setRole(anna, admin, Role.OWNER);
        world.pull(admin, anna);
        stage.name(admin, "nas", null);
        world.pull(anna, admin);
        stage.setRole(anna, admin, Role.MEMBER);

        stage.heal();

        assertThat(Stage.names(founder)).doesNotContainEntry("nas", "10.0.0.1");
    }

    @Test
    void aCutKeepsTheStricterOfTwoWithdrawals() {
        InviteToken token = anna.inviter.issue(new InviteRequest(Duration.ofDays(1), 2, false));
        stage.heal();
        long beforeTheft = Stage.head(boris);
        stage.sign(boris, new TrustChange.Withdraw(token.invite().name()));
        Machine late = world.join(token, anna);
        stage.sign(anna, new TrustChange.Withdraw(token.invite().name()));
        world.pull(founder, boris);
        world.pull(founder, anna);

        stage.revoke(founder, boris, beforeTheft);
        stage.heal();

        assertThat(Stage.roles(founder)).doesNotContainKey(late.id);
    }
}
