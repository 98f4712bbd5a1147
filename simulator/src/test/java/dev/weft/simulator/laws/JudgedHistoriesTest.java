package dev.weft.simulator.laws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.Governance;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.trust.Limits;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The shortest histories in which the ledger or its checkpoints would break a law without one of their provisions. */
class JudgedHistoriesTest {
    private final Stage stage = new Stage(Limits.DEFAULT, false);
    private final World world = stage.world;
    private final Machine founder = stage.founder;
    private final Machine anna = stage.anna;
    private final Machine boris = stage.boris;

    @Test
    void checkpointDoesNotBringBackAStatementByNamingALastingEntryOfAnotherBranch() {
        List<Entry> backup = Stage.backup(anna);
        anna.announce();
        stage.name(anna, "printer", "10.0.0.1");
        stage.name(anna, "printer", "10.0.0.2");
        world.pull(founder, anna);
        stage.checkpoint(anna);
        world.pull(founder, anna);
        Machine restored = stage.restore(anna, backup);
        stage.setRole(restored, boris, Role.ADMIN);
        stage.heal();
        restored.announce();
        stage.checkpoint(restored);
        world.pull(founder, restored);
        assertThat(Stage.names(founder)).containsEntry("printer", "10.0.0.2");
    }

    @Test
    void recoveryThatTheHeirsFeedHasNoRoomForIsRefusedBeforeItBegins() {
        Stage small = new Stage(new Limits(100, 8, 8, 100, 4, 100, 200, 100));
        Machine heir = small.anna;
        long cut = Stage.head(small.boris);
        small.sign(small.boris, new TrustChange.SignRules("deny all to all port 1", 0, false));
        small.heal();
        small.sign(heir, new TrustChange.SignRules("deny all to all port 1\ndeny all to all port 2", 0, false));
        while (heir.ledger.feeds().heldCount(heir.id) < 100) {
            heir.announce();
        }
        TrustChange recovery =
                new TrustChange.Recover(small.world.phrase, List.of(new Governance.Loss(small.boris.id, cut, null)));

        assertThatThrownBy(() -> heir.plan(recovery)).hasMessageContaining("'weft recover' on another member");
    }

    @Test
    void restoredMachineWritesNoCheckpointBeforeEntriesThatItHasToName() {
        List<Entry> backup = Stage.backup(anna);
        List<String> names = List.of("printer", "scanner", "camera", "nas");
        names.forEach(name -> stage.name(anna, name, "10.0.0.1"));
        world.pull(founder, anna);
        Machine restored = stage.restore(anna, backup);
        restored.lacking(founder, anna.id).forEach(entry -> restored.take(entry, founder));
        restored.synced();
        world.keepHouse(restored, restored::retain);

        assertThat(restored.ledger.feeds().held())
                .allSatisfy(entry -> assertThat(
                                world.event(entry) instanceof Event.Checkpoint checkpoint
                                        ? checkpoint.kept()
                                        : List.<Long>of())
                        .allMatch(number -> number < entry.sequence()));
        stage.checkpoint(restored);
        assertThat(Stage.names(restored)).containsOnlyKeys(names);
    }

    @Test
    void entriesThatACutNamesAreTakenAlthoughAnotherBranchHasReleasedThem() {
        List<Entry> backup = Stage.backup(anna);
        IntStream.range(0, 2).forEach(any -> anna.announce());
        stage.checkpoint(anna);
        world.pull(boris, anna);
        Machine restored = stage.restore(anna, backup);
        Stream.of("printer", "scanner", "camera").forEach(name -> stage.name(restored, name, "10.0.0.1"));
        world.pull(founder, restored);
        stage.sign(founder, new TrustChange.Revoke(anna.id));
        world.pull(boris, founder);
        assertThat(Stage.names(boris)).hasSize(3).isEqualTo(Stage.names(founder));
    }

    @Test
    void earlierCutDoesNotLiftTheRulesThatALaterOneHasBroughtBack() {
        stage.sign(boris, new TrustChange.SignRules("deny all to all port 1", 0, false));
        long cut = Stage.head(boris);
        // Noise does not compress, so the first cut falls between the parts of this text, and leaves a gap.
        String noise = new Random(1)
                .longs(200)
                .mapToObj(number -> "\n# " + Long.toHexString(number))
                .collect(Collectors.joining());
        stage.sign(boris, new TrustChange.SignRules("deny all to all port 2" + noise, 0, false));
        stage.sign(boris, new TrustChange.SignRules("deny all to all port 3", 0, false));
        stage.heal();
        stage.sign(anna, new TrustChange.SignRules("deny all to all port 4", 0, false));
        stage.revoke(anna, boris, cut + 1);
        Outcome before = Outcome.of(anna.ledger);
        assertThat(before.rules()).map(Outcome.Rules::text).contains("deny all to all port 1");

        stage.revoke(anna, boris, cut);
        assertThat(Outcome.of(anna.ledger).rules()).containsAll(before.rules());
    }

    @Test
    void newcomerSeesTheSuccessorOfAMemberThatHasBecomeVoid() {
        long cut = Stage.head(boris);
        Machine old = stage.join(boris, Role.MEMBER, null);
        stage.heal();
        Machine successor = stage.join(founder, Role.MEMBER, old);
        stage.revoke(founder, boris, cut);
        assertThat(Stage.roles(stage.join(founder, Role.MEMBER, null))).containsKey(successor.id);
    }

    @Test
    void revocationTakesEffectWhenAPlainEntryCompletesItsCut() {
        List<Entry> backup = Stage.backup(boris);
        stage.name(boris, "nas", "10.0.0.3");
        stage.name(boris, "printer", "10.0.0.1");
        stage.name(boris, "scanner", "10.0.0.2");
        world.pull(anna, boris);
        List<Entry> revocation = stage.sign(anna, new TrustChange.Revoke(boris.id));
        Machine restored = stage.restore(boris, backup);
        stage.setRole(restored, anna, Role.MEMBER);
        world.pull(founder, restored);
        revocation.forEach(entry -> founder.take(entry, anna));
        assertThat(founder.ledger.rights().owners()).containsExactly(founder.id, boris.id);

        founder.lacking(anna, boris.id).forEach(entry -> founder.take(entry, anna));
        assertThat(founder.ledger.rights().owners()).containsExactly(founder.id, anna.id);
    }

    @Test
    void forgettingRegainsItsForceWhenAPlainEntryCompletesACut() {
        List<Entry> backup = Stage.backup(boris);
        stage.name(boris, "nas", "10.0.0.3");
        stage.name(boris, "printer", "10.0.0.1");
        stage.name(boris, "scanner", "10.0.0.2");
        world.pull(founder, boris);
        stage.sign(founder, new TrustChange.Revoke(boris.id));
        Machine visitor = world.join(
                founder.inviter.issue(new InviteRequest(Duration.ofHours(1), 1, false, new JoinTerms(List.of(), 60))),
                founder);
        world.sign(visitor, new TrustChange.Leave());
        world.pull(founder, visitor);
        for (int check = 0; check < 8; check++) {
            world.pass(Duration.ofSeconds(10));
            world.keepHouse(founder, founder::sweep);
        }
        Machine restored = stage.restore(boris, backup);
        stage.sign(restored, new TrustChange.Revoke(founder.id));
        anna.lacking(founder, founder.id).forEach(entry -> anna.take(entry, founder));
        assertThat(anna.ledger.tombstones().of(visitor.id)).isPresent();
        anna.lacking(restored, boris.id).forEach(entry -> anna.take(entry, restored));
        assertThat(anna.ledger.rights().owners()).doesNotContain(founder.id);

        anna.lacking(founder, boris.id).forEach(entry -> anna.take(entry, founder));
        assertThat(anna.ledger.rights().owners()).contains(founder.id);
        assertThat(anna.ledger.tombstones().of(visitor.id)).isPresent();
    }
}
