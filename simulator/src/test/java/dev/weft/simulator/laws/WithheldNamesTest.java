package dev.weft.simulator.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.Event.Superseding;
import dev.weft.controlplane.ledger.inquiry.Conflicts;
import dev.weft.controlplane.ledger.plan.Plan;
import dev.weft.controlplane.ledger.trust.PublishedFacts.Slot;
import dev.weft.controlplane.naming.Alias;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.rules.KnownNames;
import dev.weft.controlplane.rules.ReservedNames;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A name that no owner has freed stays reserved, and a domain's queries stay in the network. */
class WithheldNamesTest {
    private static final String PHOTOS = "photos";
    private static final DomainName OFFICE = new DomainName("office.internal");
    private static final List<Slot> SLOTS =
            List.of(new Slot("name", PHOTOS, null), new Slot("dns", OFFICE.text(), null));

    private final Stage stage = new Stage();
    private final Machine founder = stage.founder;
    private final Machine anna = stage.anna;
    private final Machine boris = stage.boris;

    /** @param server null to remove the alias and the servers */
    private void point(Machine owner, @Nullable Machine server) {
        stage.sign(
                owner,
                new TrustChange.State<>(Alias.TOPIC, PHOTOS, server == null ? null : new Alias(PHOTOS, server.id)));
        stage.sign(
                owner,
                new TrustChange.State<>(
                        DnsServers.TOPIC,
                        OFFICE.text(),
                        server == null ? null : new DnsServers(OFFICE, List.of(new DnsServers.OnMember(server.id)))));
    }

    private void assertWithheld() {
        View view = founder.ledger.view();
        assertThat(ReservedNames.in(view).contains(PHOTOS)).as("is reserved").isTrue();
        assertThat(KnownNames.in(view).host(PHOTOS)).isEmpty();
        assertThat(Alias.in(view)).allMatch(alias -> alias.memberIn(view).isEmpty());
        assertThat(DnsServers.in(view))
                .singleElement()
                .satisfies(servers -> assertThat(servers.addresses(view)).isEmpty());
    }

    @Test
    void conflictingMovesLeaveNobodyUntilAnOwnerDecides() {
        point(anna, anna);
        point(boris, boris);
        stage.heal();
        List.of(anna, boris).forEach(stage::checkpoint);
        stage.heal();

        assertWithheld();
        assertThat(String.join("\n", Conflicts.of(founder.ledger, stage.world.now())))
                .contains("weft name add photos", "weft dns add office.internal");

        point(founder, null);
        stage.heal();
        assertThat(ReservedNames.in(anna.ledger.view()).hosts()).isEmpty();
        assertThat(DnsServers.in(anna.ledger.view())).isEmpty();
    }

    @Test
    void aRemovalDoesNotFreeWhatAnotherOwnerHasMoved() {
        point(founder, founder);
        stage.heal();
        point(anna, null);
        point(boris, boris);
        stage.heal();

        assertWithheld();
    }

    @Test
    void twoRemovalsFreeIt() {
        point(founder, founder);
        stage.heal();
        point(anna, null);
        point(boris, null);
        stage.heal();

        assertThat(ReservedNames.in(founder.ledger.view()).hosts()).isEmpty();
        assertThat(DnsServers.in(founder.ledger.view())).isEmpty();
    }

    @Test
    void aHostAndAnAliasOfOneNameLeaveNobody() {
        point(anna, anna);
        point(boris, boris);
        stage.name(boris, PHOTOS, "10.0.0.1");
        stage.heal();

        assertWithheld();
    }

    @Test
    void aCutThatVoidsAMoveFreesNothing() {
        point(anna, anna);
        stage.heal();
        long cut = Stage.head(boris);
        point(boris, founder);
        stage.heal();
        stage.revoke(founder, boris, cut);

        assertWithheld();
    }

    @Test
    void aRestoredOwnersEditMeetsThatOfItsEarlierRun() {
        point(founder, founder);
        stage.heal();
        var backup = Stage.backup(anna);
        point(anna, anna);
        Stream.generate(() -> anna).limit(8).forEach(Machine::announce);
        stage.checkpoint(anna);
        stage.heal();
        point(stage.restore(anna, backup), boris);
        stage.heal();

        assertWithheld();
    }

    @Test
    void aRevokedServerFreesNothing() {
        Machine server = stage.join(founder, Role.MEMBER, null);
        point(founder, server);
        stage.sign(founder, new TrustChange.Revoke(server.id));

        assertWithheld();
    }

    @Test
    void theRemovalWithWhichVersion05EndsAConflictFreesNothing() {
        point(anna, anna);
        point(boris, boris);
        // What an agent of version 0.5 signs once it has heard of both.
        for (Slot slot : SLOTS) {
            Stated removal = new Stated(slot.topic(), true, slot.key(), 2 * Stated.VERSION_STEP, new TreeMap<>());
            List<Long> both = Stream.of(anna, boris)
                    .map(owner -> owner.ledger.facts().history(slot).heads().get(0))
                    .map(head -> head.entry().shortHash())
                    .toList();
            stage.world.write(
                    boris,
                    () -> boris.commit(Plan.of(List.of(new Superseding(removal.digest(), both, true), removal))));
        }
        stage.heal();

        assertWithheld();
    }
}
