package dev.weft.simulator.laws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.weft.controlplane.Governance;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.ledger.inquiry.Conflicts;
import dev.weft.controlplane.ledger.plan.GuestPlan;
import dev.weft.controlplane.ledger.plan.RoutePlan;
import dev.weft.controlplane.ledger.trust.Limits;
import dev.weft.controlplane.naming.Alias;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.naming.OwnDomain;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.OfferedRoute;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shortest histories in which roles, plans or upkeep would break a law without one of their provisions. */
class SignedHistoriesTest {
    private final Stage stage = new Stage(Limits.DEFAULT, false);
    private final World world = stage.world;
    private final Machine founder = stage.founder;
    private final Machine anna = stage.anna;
    private final Machine boris = stage.boris;

    @Test
    void demotionBeatsDemotionsAndPromotionsThatDidNotKnowOfIt() {
        stage.setRole(founder, boris, Role.ADMIN);
        for (Role role : List.of(Role.ADMIN, Role.OWNER, Role.ADMIN, Role.OWNER)) {
            stage.setRole(anna, boris, role);
        }
        stage.heal();
        assertThat(Stage.roles(anna)).containsEntry(boris.id, Role.ADMIN);
        assertThat(Conflicts.of(anna.ledger, world.now()))
                .singleElement()
                .asString()
                .contains("the lesser role holds");

        stage.setRole(anna, boris, Role.OWNER);
        stage.heal();
        assertThat(Stage.roles(founder)).containsEntry(boris.id, Role.OWNER);
        assertThat(Conflicts.of(founder.ledger, world.now())).isEmpty();
    }

    @Test
    void namingDecidedApartKeepsOnlyWhatBothOwnersChose() {
        decideNaming(founder, "one.internal", List.of(founder, boris));
        decideNaming(anna, "other.internal", List.of(boris, anna));
        stage.heal();
        for (Machine each : List.of(founder, anna, boris)) {
            assertThat(OwnDomain.in(each.ledger.view())).isEmpty();
            assertThat(OwnDomain.withheld(each.ledger.view()))
                    .extracting(DomainName::text)
                    .containsExactly("one.internal", "other.internal");
            assertThat(Alias.in(each.ledger.view())).singleElement().matches(Alias::isWithheld);
            assertThat(DnsServers.in(each.ledger.view())).containsExactly(servers(List.of(boris)));
        }
        assertThat(String.join("\n", Conflicts.of(anna.ledger, world.now())))
                .containsPattern("the network's domain was changed twice.*weft domain set")
                .containsPattern("photos was changed twice.*--about photos")
                .containsPattern("DNS servers for everything was changed twice.*in common");
    }

    private void decideNaming(Machine owner, String domain, List<Machine> servers) {
        stage.sign(owner, new TrustChange.State<>(OwnDomain.TOPIC, OwnDomain.KEY, new DomainName(domain)));
        stage.sign(owner, new TrustChange.State<>(Alias.TOPIC, "photos", new Alias("photos", owner.id)));
        stage.sign(owner, new TrustChange.State<>(DnsServers.TOPIC, ".", servers(servers)));
    }

    private static DnsServers servers(List<Machine> machines) {
        return new DnsServers(
                DomainName.ROOT,
                machines.stream()
                        .<DnsServers.Server>map(each -> new DnsServers.OnMember(each.id))
                        .toList());
    }

    @Test
    void whatAnOwnerClosesHoldsAlthoughOwnersWhoWereApartHaveExceededTheirLimit() {
        Stage small = new Stage(new Limits(100, 5, 256, 100, 64, 1_000, 2_000, 25_000));
        List<Machine> appointers = List.of(small.founder, small.anna, small.boris);
        List<Machine> promoted = appointers.stream()
                .map(owner -> small.join(owner, Role.MEMBER, null))
                .toList();
        for (int side = 0; side < appointers.size(); side++) {
            small.setRole(appointers.get(side), promoted.get(side), Role.OWNER);
        }
        Machine junior = promoted.getLast();
        small.world.pull(junior, small.boris);
        small.sign(junior, new TrustChange.SignRules("deny all to all port 22", 0, false));
        small.heal();
        assertThat(small.founder.ledger.networkRules()).containsExactly("deny all to all port 22");
        Machine further = small.join(small.founder, Role.MEMBER, null);
        assertThatThrownBy(() -> small.setRole(small.founder, further, Role.OWNER))
                .hasMessageContaining("limit of 4 present and former owners");
    }

    @Test
    void noEntryOfARecoveryLetsInWhomItsHeirHasRevoked() {
        Machine laptop = stage.join(founder, Role.MEMBER, null);
        stage.heal();
        long beforeTheft = Stage.head(anna);
        Stream.of(Role.ADMIN, Role.OWNER, Role.ADMIN, Role.OWNER).forEach(role -> stage.setRole(anna, boris, role));
        stage.sign(boris, new TrustChange.Revoke(laptop.id));
        world.pull(founder, boris);
        stage.setRole(founder, boris, Role.ADMIN);
        stage.heal();
        // The world checks each entry.
        stage.sign(
                boris,
                new TrustChange.Recover(
                        stage.phraseFor(boris), List.of(new Governance.Loss(anna.id, beforeTheft, null))));
        assertThat(Stage.roles(boris)).containsEntry(boris.id, Role.OWNER).doesNotContainKey(laptop.id);
    }

    @Test
    void aDemotionDoesNotUpholdARevocationThatHasLost() {
        Machine heir = stage.join(founder, Role.ADMIN, null);
        stage.heal();
        stage.revoke(boris, heir, Stage.head(heir));
        stage.revoke(anna, boris, 1);
        stage.sign(heir, new TrustChange.Recover(stage.phraseFor(heir), List.of()));
        stage.revoke(heir, anna, 2);
        world.pull(heir, boris);
        world.pull(heir, anna);
        stage.setRole(heir, boris, Role.MEMBER);
        world.checkNewcomer(heir);
        assertThat(Stage.roles(heir)).containsEntry(heir.id, Role.OWNER);
    }

    @Test
    void anOfferStaysWithdrawnWhenAVoidedPromotionPutsItsMemberBeyondTheLimit() {
        Stage small = new Stage(new Limits(100, 16, 256, 100, 64, 1_000, 8, 25_000));
        Machine router = small.join(small.founder, Role.MEMBER, null);
        small.heal();
        long beforePromotion = Stage.head(small.anna);
        small.setRole(small.anna, router, Role.ADMIN);
        small.heal();
        new RoutePlan(router.ledger.view(), router.id)
                .offer("10.1.0.0/16", null, true, false)
                .forEach(change -> small.sign(router, change));
        for (int port = 1; port <= 8; port++) {
            small.sign(router, new TrustChange.SignRules("deny all to all port " + port, 0, true));
        }
        new RoutePlan(router.ledger.view(), router.id)
                .remove(router.id.toString(), "10.1.0.0/16")
                .forEach(change -> small.sign(router, change));
        small.heal();
        small.revoke(small.founder, small.anna, beforePromotion);
        small.heal();

        small.checkpoint(router);
        small.heal();

        assertThat(OfferedRoute.in(small.founder.ledger.view())).isEmpty();
    }

    @Test
    void promotionGivesNoForceToAnAppointmentThatWasSignedWithoutTheRight() {
        Machine member = stage.join(founder, Role.ADMIN, null);
        stage.heal();
        stage.setRole(founder, anna, Role.ADMIN);
        stage.setRole(anna, member, Role.OWNER);
        stage.heal();

        stage.setRole(founder, anna, Role.OWNER);
        stage.heal();
        stage.name(anna, "printer", "10.0.0.1");
        stage.heal();

        assertThat(Stage.roles(founder)).containsEntry(anna.id, Role.OWNER).containsEntry(member.id, Role.ADMIN);
        assertThat(Stage.names(founder)).containsKey("printer");
    }

    @Test
    void demotionsAreRefusedBeforeARevocationCouldDisplaceOne() {
        int removals = 16;
        Stage small = new Stage(new Limits(100, 16, removals, 100, 64, 1_000, 2_000, 25_000));
        Throwable refusal = catchThrowable(() -> {
            for (int round = 0; round < removals; round++) {
                small.setRole(small.founder, small.anna, Role.OWNER);
                small.setRole(small.founder, small.anna, Role.ADMIN);
            }
        });
        Role before = Stage.roles(small.founder).get(small.anna.id);

        small.revoke(small.founder, small.boris, Stage.head(small.boris));

        assertThat(Stage.roles(small.founder))
                .containsEntry(small.anna.id, before)
                .doesNotContainKey(small.boris.id);
        assertThat(refusal).hasMessageContaining("limit of 14 demotions and revocations");
    }

    @Test
    void cutThatWouldHideTheSignersAppointmentFromNewcomersIsRefused() {
        founder.announce();
        founder.announce();
        stage.name(founder, "old", "10.0.0.2");
        founder.announce();
        long cut = Stage.head(founder);
        stage.name(founder, "new", "10.0.0.3");
        stage.checkpoint(founder);
        stage.heal();
        stage.checkpoint(anna);
        assertThatThrownBy(() -> stage.revoke(anna, founder, cut)).hasMessageContaining("a newcomer could not verify");

        stage.revoke(anna, founder, Stage.head(founder));
        world.checkNewcomer(anna);
    }

    @Test
    void newcomerThatNeverGetsItsVoidInviterSeesThatTheInviteIsUsedUp() {
        InviteToken token = stage.invite(anna, Role.ADMIN, null);
        Machine heir = world.join(token, anna);
        stage.sign(
                heir,
                new TrustChange.Recover(stage.phraseFor(heir), List.of(new Governance.Loss(founder.id, 1L, null))));

        assertThat(world.join(token, heir).isRunning()).isFalse();
    }

    @Test
    void removalByAnOwnerWhoseAppointmentIsVoidCountsWhenItArrivesLast() {
        long beforeBorisWasAppointed = Stage.head(founder) - 1;
        Machine carl = stage.join(founder, Role.OWNER, null);
        stage.setRole(founder, carl, Role.ADMIN);
        world.pull(anna, founder);
        stage.revoke(anna, founder, beforeBorisWasAppointed);
        stage.setRole(boris, anna, Role.ADMIN);

        world.pull(anna, boris);

        assertThat(Stage.roles(anna)).containsEntry(founder.id, Role.OWNER).containsEntry(anna.id, Role.ADMIN);
    }

    @Test
    void recoveryKeepsItsHeirAnOwnerBetweenItsEntries() {
        stage.sign(anna, new TrustChange.SignRules("deny all to all", 0, false));
        List<Entry> written = stage.sign(
                anna,
                new TrustChange.Recover(stage.phraseFor(anna), List.of(new Governance.Loss(founder.id, 1L, null))));
        assertThat(written)
                .filteredOn(entry -> !entry.author().equals(anna.id))
                .extracting(Entry::kind)
                .filteredOn(kind -> kind != EventCodec.REVIEW)
                .containsExactly(EventCodec.RECOVERY_BEGUN, EventCodec.ROLE_SET, EventCodec.REVOKED);
        assertThat(anna.ledger.rules()).hasSize(1);
    }

    @Test
    void seniorsDemotionOfItsRevokersAppointerIsTakenFromBeyondTheCut() {
        stage.setRole(anna, founder, Role.ADMIN);
        Machine junior = stage.join(founder, Role.OWNER, null);
        world.pull(junior, founder);
        stage.sign(junior, new TrustChange.Revoke(anna.id));
        world.pull(boris, junior);
        assertThat(Stage.roles(boris)).doesNotContainKey(anna.id);

        world.pull(boris, anna);
        assertThat(boris.ledger.rights().owners()).containsExactly(anna.id, boris.id);
    }

    @Test
    void revocationThatRestsOnAnAppointmentBeyondItsCutIsRefused() {
        stage.setRole(boris, anna, Role.ADMIN);
        stage.heal();
        long cut = Stage.head(founder);
        Machine junior = stage.join(founder, Role.OWNER, null);
        stage.heal();
        stage.setRole(junior, anna, Role.OWNER);
        stage.heal();
        assertThatThrownBy(() -> stage.revoke(anna, founder, cut)).hasMessageContaining("would cancel the appointment");
    }

    @Test
    void cutIsRefusedIfItCannotAlsoKeepARevokedOwnerOut() {
        // The founder's last entry has made Boris an owner.
        long beforeBoris = Stage.head(founder) - 1;
        long cut = Stage.head(anna);
        stage.revoke(anna, founder, beforeBoris);
        stage.setRole(anna, boris, Role.OWNER);
        stage.heal();
        assertThatThrownBy(() -> stage.revoke(boris, anna, cut))
                .hasMessageContainingAll("keep up the removal of " + founder.name, "--restore");

        Readmissions restored = new Readmissions(Map.of(founder.id, founder.name), Set.of(), Set.of());
        stage.sign(boris, new TrustChange.Revoke(anna.id, OptionalLong.of(cut), restored));
        assertThat(Stage.roles(boris)).containsOnlyKeys(founder.id, boris.id);
    }

    @Test
    void cutKeepsARoleDownThatOnlyAnOwnerWhomItKeepsDemotedHadLoweredToo() {
        Machine admin = stage.join(founder, Role.ADMIN, null);
        stage.heal();
        long cut = Stage.head(anna);
        stage.setRole(boris, admin, Role.MEMBER);
        stage.setRole(anna, admin, Role.MEMBER);
        stage.setRole(anna, boris, Role.MEMBER);
        stage.heal();
        stage.revoke(founder, anna, cut);
        assertThat(Stage.roles(founder)).containsEntry(boris.id, Role.MEMBER).containsEntry(admin.id, Role.MEMBER);
    }

    @Test
    void cutThatKeepsAnOwnerDemotedKeepsTheGuestThatItHadAddedAndAnotherHasEdited() {
        stage.sign(anna, stage.newGuest(anna, "tablet"));
        stage.heal();
        long cut = Stage.head(boris);
        stage.setRole(boris, anna, Role.MEMBER);
        stage.heal();
        new GuestPlan(founder.ledger.view(), founder.id, world.now() / 1_000)
                .set("tablet", 86_400L, null)
                .forEach(change -> stage.sign(founder, change));
        stage.revoke(founder, boris, cut);
        assertThat(Guest.in(founder.ledger.view())).hasSize(1);
    }

    @Test
    void promotionGivesNoForceToADemotionThatItsSignerHasNotHeardOf() {
        stage.setRole(boris, anna, Role.MEMBER);
        stage.setRole(anna, boris, Role.MEMBER);
        world.pull(founder, anna);
        stage.setRole(founder, boris, Role.OWNER);

        stage.heal();

        assertThat(Stage.roles(anna)).containsEntry(anna.id, Role.OWNER).containsEntry(boris.id, Role.OWNER);
    }

    @Test
    void promotionByTheFounderKeepsBothVersionsOfTheRules() {
        stage.setRole(boris, anna, Role.ADMIN);
        stage.sign(anna, new TrustChange.SignRules("deny all to all port 22", 0, false));
        stage.sign(founder, new TrustChange.SignRules("deny all to all port 23", 0, false));
        stage.setRole(founder, boris, Role.ADMIN);
        stage.heal();
        stage.setRole(founder, anna, Role.ADMIN);
        Set<Outcome.Rules> both = Outcome.of(founder.ledger).permanentRules();
        stage.setRole(founder, boris, Role.OWNER);
        assertThat(Outcome.of(founder.ledger).permanentRules()).hasSize(2).isEqualTo(both);
    }

    @Test
    void heirOutlastsADemotionThatAVoidCutHadHidden() {
        Machine heir = stage.join(founder, Role.ADMIN, null);
        stage.heal();
        long cut = Stage.head(founder);
        stage.setRole(founder, heir, Role.MEMBER);
        stage.heal();
        RecoveryPhrase phrase = stage.phraseFor(heir);
        stage.setRole(anna, boris, Role.MEMBER);
        // Without this, Boris would sign the demotion again.
        Readmissions role = new Readmissions(Map.of(), Set.of(), Set.of("role:" + heir.name));
        stage.sign(boris, new TrustChange.Revoke(founder.id, OptionalLong.of(cut), role));
        world.pull(heir, boris);
        stage.sign(heir, new TrustChange.Recover(phrase, List.of(new Governance.Loss(founder.id, null, null))));
        stage.heal();
        assertThat(Stage.roles(anna)).containsEntry(heir.id, Role.OWNER);
    }

    @Test
    void demotionThatOvertakesTheRulesWhichItUpholdsUndoesNoEarlierOnes() {
        stage.sign(boris, new TrustChange.SignRules("deny all to all port 22", 0, false));
        stage.heal();
        stage.sign(anna, new TrustChange.SignRules("deny all to all port 22\ndeny all to all port 23", 0, false));
        stage.heal();
        stage.sign(boris, new TrustChange.SignRules("deny all to all port 24", 0, false));
        world.pull(founder, boris);
        stage.sign(founder, new TrustChange.SetRole(boris.id, Role.MEMBER)).forEach(entry -> anna.take(entry, founder));

        assertThat(world.write(anna, anna::upkeepAmidSync)).noneMatch(entry -> entry.kind() == EventCodec.ACCESS_RULES);
        stage.heal();
        assertThat(Outcome.of(anna.ledger).permanentRules())
                .singleElement()
                .matches(rules -> rules.text().contains("port 24"));
    }

    @Test
    void whatIsInEffectStaysWhenACheckpointOvertakesAnIncompleteOne() {
        stage.name(anna, "printer", "10.0.0.1");
        stage.checkpoint(anna);
        boris.take(anna.ledger.feeds().head(anna.id).orElseThrow(), anna);
        stage.sign(anna, new TrustChange.State<>(Walk.NAMES, "nas", "10.0.0.2"))
                .forEach(entry -> boris.take(entry, anna));
        assertThat(Stage.names(boris)).isEqualTo(Map.of("nas", "10.0.0.2"));

        stage.name(anna, "nas", "10.0.0.3");
        stage.checkpoint(anna);
        boris.take(anna.ledger.feeds().head(anna.id).orElseThrow(), anna);
        assertThat(Stage.names(boris)).isEqualTo(Map.of("nas", "10.0.0.2"));
    }

    @Test
    void factFarIntoAFeedStaysInEffectOnAMemberThatPrunesAndRestartsWhileItCatchesUp() {
        while (Stage.head(anna) <= LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT) {
            IntStream.range(0, 500).forEach(any -> anna.announce());
            stage.checkpoint(anna);
        }
        stage.name(anna, "nas", "10.0.0.2");
        stage.checkpoint(anna);
        world.pull(boris, anna);
        stage.name(anna, "nas", "10.0.0.3");
        stage.checkpoint(anna);
        boris.take(anna.ledger.feeds().head(anna.id).orElseThrow(), anna);

        stage.checkpoint(boris);

        assertThat(Stage.names(world.restart(boris, Stage.backup(boris)))).isEqualTo(Map.of("nas", "10.0.0.2"));
    }

    @Test
    void factThatAConflictHadRemovedStaysRemovedAfterAnEarlyCut() {
        stage.name(anna, "printer", "10.0.0.1");
        stage.name(boris, "printer", "10.0.0.2");
        long cut = Stage.head(boris);
        world.pull(boris, anna);
        stage.name(boris, "printer", null);
        stage.heal();
        stage.revoke(founder, boris, cut);
        stage.checkpoint(anna);
        world.pull(founder, anna);
        assertThat(Stage.names(founder)).isEmpty();
    }

    @Test
    void revocationRemovesAReturningFactBeforeItsDemotionUpholdsIt() {
        stage.name(boris, "printer", "10.0.0.1");
        long cut = Stage.head(anna);
        stage.setRole(anna, boris, Role.MEMBER);
        stage.heal();
        stage.revoke(founder, anna, cut);
        assertThat(Stage.names(founder)).isEmpty();
        assertThat(Stage.roles(founder)).containsEntry(boris.id, Role.MEMBER);
    }

    @Test
    void promotionDoesNotAdmitAVoidInviteeThatAWithdrawalLetsStay() {
        long cut = Stage.head(founder);
        Machine junior = stage.join(founder, Role.OWNER, null);
        stage.heal();
        InviteToken token = junior.inviter.issue(
                new InviteRequest(Duration.ofDays(1), 2, false, new JoinTerms(List.of("servers"), 0)));
        Machine tagged = world.join(token, junior);
        stage.sign(junior, new TrustChange.Withdraw(token.invite().name()));
        stage.heal();
        // The cut leaves the junior's invite in, and its promotion out.
        stage.revoke(anna, founder, cut + 2);
        assertThat(Stage.roles(anna)).containsEntry(junior.id, Role.ADMIN).doesNotContainKey(tagged.id);

        stage.setRole(anna, junior, Role.OWNER);
        assertThat(Stage.roles(anna)).containsEntry(junior.id, Role.OWNER).doesNotContainKey(tagged.id);
    }

    @Test
    void demotionLeavesTheInviteOfAForgottenMemberUsedUp() {
        InviteToken token =
                anna.inviter.issue(new InviteRequest(Duration.ofDays(1), 1, false, new JoinTerms(List.of(), 60)));
        Machine visitor = world.join(token, anna);
        stage.sign(visitor, new TrustChange.Leave());
        stage.heal();
        for (int check = 0; check < 9; check++) {
            world.pass(Duration.ofSeconds(10));
            world.keepHouse(founder, founder::sweep);
        }
        world.pull(boris, founder);
        stage.setRole(boris, founder, Role.MEMBER);
        assertThat(boris.ledger.tombstones().usesOf(token.invite())).isOne();
    }

    @Test
    void checkpointKeepsWhatReplacesAStatementThatSharesItsNumberWithAnotherBranch() {
        List<Entry> backup = Stage.backup(anna);
        anna.announce();
        stage.name(anna, "scanner", "10.0.0.1");
        stage.heal();
        Machine restored = stage.restore(anna, backup);
        stage.name(restored, "printer", "10.0.0.2");
        stage.name(restored, "printer", "10.0.0.3");
        stage.heal();
        stage.checkpoint(restored);
        assertThat(Stage.names(restored)).isEqualTo(Map.of("scanner", "10.0.0.1", "printer", "10.0.0.3"));
    }

    @Test
    void restoredOwnersEditCountsBeforeACheckpointOfItsEarlierRun() {
        List<Entry> backup = Stage.backup(anna);
        IntStream.range(0, 4).forEach(any -> anna.announce());
        stage.checkpoint(anna);
        stage.heal();
        Machine restored = stage.restore(anna, backup);
        stage.name(restored, "printer", "10.0.0.1");
        stage.heal();
        assertThat(Stage.names(founder)).isEqualTo(Map.of("printer", "10.0.0.1"));
    }

    @Test
    void restoredMachinesOwnRulesCountBeforeACheckpointOfItsEarlierRun() {
        List<Entry> backup = Stage.backup(anna);
        IntStream.range(0, 4).forEach(any -> anna.announce());
        stage.checkpoint(anna);
        stage.heal();
        stage.sign(stage.restore(anna, backup), new TrustChange.SignRules("deny all to all", 0, true));
        stage.heal();
        assertThat(Outcome.of(founder.ledger).rules())
                .containsExactly(new Outcome.Rules(anna.id, "deny all to all", 0));
    }

    @Test
    void neitherATrialNorOwnRulesTakeThePlaceOfTheNetworksRulesOfARestoredOwner() {
        List<Entry> backup = Stage.backup(anna);
        anna.announce();
        stage.checkpoint(anna);
        stage.heal();
        Machine restored = stage.restore(anna, backup);
        stage.sign(restored, new TrustChange.SignRules("deny all to all port 22", 0, false));
        stage.sign(restored, new TrustChange.SignRules("deny all to all port 23", 0, true));
        stage.sign(restored, new TrustChange.SignRules("deny all to all port 24", 60_000, false));
        stage.heal();
        assertThat(Outcome.of(founder.ledger).permanentRules())
                .anyMatch(rules -> rules.text().contains("port 22"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rulesCountThatLieAcrossACheckpointOfAnEarlierRun(boolean areOwn) {
        List<Entry> backup = Stage.backup(anna);
        anna.announce();
        stage.checkpoint(anna);
        stage.heal();
        Machine restored = stage.restore(anna, backup);
        // Noise does not compress.
        String noise =
                new Random(1).longs(120).mapToObj(Long::toHexString).collect(Collectors.joining("\n# ", "\n# ", ""));
        assertThat(stage.sign(restored, new TrustChange.SignRules("deny all to all port 22" + noise, 0, areOwn)))
                .hasSizeGreaterThan(1);
        stage.heal();
        assertThat(Outcome.of(founder.ledger).permanentRules())
                .anyMatch(rules -> rules.text().contains("port 22"));
    }

    @Test
    void restoredMachineWritesNoCheckpointWhileItsEarlierRunArrives() {
        List<Entry> backup = Stage.backup(anna);
        stage.name(anna, "printer", "10.0.0.1");
        stage.checkpoint(anna);
        stage.heal();
        Machine restored = world.restart(anna, backup);
        restored.synced();
        assertThat(restored.take(founder.ledger.feeds().head(anna.id).orElseThrow(), founder))
                .isEqualTo(Verdict.JUMPED);
        restored.announce();
        stage.checkpoint(restored);
        stage.heal();
        assertThat(Stage.names(founder)).containsKey("printer");
    }
}
