package dev.weft.controlplane.nodeplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Account;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.MembershipEvent.Kind;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Observation.Reason;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.StopNotice;
import dev.weft.controlplane.StopNotice.Purpose;
import dev.weft.controlplane.View;
import dev.weft.controlplane.account.AccountEvents;
import dev.weft.controlplane.account.Accounts;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.LedgerStory;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.time.Moment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From the entries that reach the founder to what it tells of the others. */
class AccountsTest extends LedgerStory {
    private long now = Author.START_MILLIS + 1_000;
    private Accounts accounts = new Accounts(Map.of(), Instant.EPOCH, new Moment(now, now));
    private final List<MembershipEvent> events = new ArrayList<>();
    private final List<Kind> alerts = new ArrayList<>();
    private Snapshot shown;
    private boolean isHeard = true;

    @BeforeEach
    void found() {
        foundWithTwoMembers();
        shown = look();
    }

    private Snapshot look() {
        View view = ledger.view();
        Snapshot said = new Snapshot(
                0,
                founder.id,
                Snapshot.Standing.MEMBER,
                view,
                Reach.NONE,
                LedgerEvidence.of(view, ledger, node -> isHeard));
        return accounts.see(said, Set.of(), new Moment(now, now));
    }

    /** As under a coordinator, where the verdict of Boris is mere hearsay. */
    private Snapshot lookWithoutCheckingAnna() {
        View view = ledger.view();
        Map<NodeId, Account> said = new HashMap<>(LedgerEvidence.of(view, ledger, node -> isHeard));
        said.put(
                anna.id,
                Account.of(
                        member(anna),
                        new Observation(MemberStatus.DEAD, member(anna).since(), Reason.REPORTED, boris.id)));
        return accounts.see(
                new Snapshot(0, founder.id, Snapshot.Standing.MEMBER, view, Reach.NONE, said),
                Set.of(),
                new Moment(now, now));
    }

    private void pass(long millis) {
        now += millis;
        Snapshot before = shown;
        shown = look();
        for (MembershipEvent event : AccountEvents.between(before, shown, List.of())) {
            events.add(event);
            event.alert(shown).ifPresent(alert -> alerts.add(alert.kind()));
        }
    }

    private void arrive(Entry... entries) {
        take(entries);
        pass(100);
    }

    private void lose(Author author, Evidence evidence) {
        Entry suspicion = founder.at(now).write(new Event.Suspected(life(author), evidence));
        arrive(suspicion);
        arrive(founder.at(now).declareDead(life(author), suspicion));
    }

    private void stopAnna(Purpose purpose) {
        giveNotice(purpose);
        lose(anna, Evidence.REFUSED);
    }

    private void giveNotice(Purpose purpose) {
        giveNotice(purpose, now);
    }

    private void giveNotice(Purpose purpose, long signedAt) {
        long incarnation = life(anna).sequence();
        Map<String, String> fields = StopNotice.TOPIC.writer().apply(new StopNotice(purpose, incarnation));
        arrive(anna.at(signedAt)
                .write(new Event.Stated(
                        StopNotice.TOPIC.name(), false, StopNotice.KEY, incarnation, new TreeMap<>(fields))));
    }

    private void startAnna() {
        arrive(anna.at(now).announce("anna"));
    }

    private Account ofAnna() {
        return shown.account(member(anna));
    }

    @Test
    void aClearedSuspicionAlertsNobodyAndMovesNoTime() {
        Observation before = ofAnna().now();
        arrive(boris.at(now).suspect(life(anna)));
        assertThat(ofAnna().now().detail(shown)).isEqualTo("boris could not reach it");
        startAnna();

        assertThat(ofAnna().now()).isEqualTo(before);
        assertThat(alerts).isEmpty();
    }

    @Test
    void whatAMemberWroteWhileCutOffIsNoEvent() {
        Entry unheard = boris.at(now).suspect(life(anna));
        lose(boris, Evidence.SILENT);
        Entry stillAway = boris.at(now).announce("boris");
        pass(30_000);
        Instant healed = Instant.ofEpochMilli(now);
        arrive(unheard, stillAway);
        startAnna();

        assertThat(events).allMatch(event -> event.member().id().equals(boris.id));
        assertThat(shown.account(member(boris)).now().since()).isAfter(healed);
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 0", "true, 240000"})
    void anAnnouncementThatWasMissedWaitsForWhatHasFollowedIt(boolean hasFailedSince, long aheadMillis) {
        lose(anna, Evidence.SILENT);
        Entry missed = anna.at(now + aheadMillis).announce("anna");
        pass(60_000);
        isHeard = false;
        arrive(missed);
        assertThat(accounts.nextWakeMillis()).isEqualTo(now + 2_000);
        if (hasFailedSince) {
            Entry suspicion = boris.at(now - 30_000).suspect(life(anna));
            arrive(suspicion);
            assertThat(ofAnna().now().status()).isEqualTo(MemberStatus.DEAD);
            arrive(boris.at(now - 28_000).declareDead(life(anna), suspicion));
        }
        pass(2_000);

        assertThat(alerts).isEqualTo(hasFailedSince ? List.of(Kind.DEAD) : List.of(Kind.DEAD, Kind.RECOVERED));
        assertThat(ofAnna().now().reason()).isEqualTo(hasFailedSince ? Reason.SILENT : Reason.NONE);
    }

    @Test
    void anOldNoticeBesideAnOldSuspicionWaitsForTheStartThatFollowedIt() {
        long then = now;
        pass(600_000);
        arrive(boris.at(then + 120_000).suspect(life(anna)));
        pass(2_000);
        giveNotice(Purpose.SHUTDOWN, then);
        assertThat(ofAnna().now().reason()).isEqualTo(Reason.REPORTED);

        pass(2_000);
        assertThat(ofAnna().now().reason()).as("if no start follows").isEqualTo(Reason.STOPPED);
    }

    @Test
    void aMemberThatNobodyCheckedStaysUnknownUntilTheCoordinatorReports() {
        Observation alive = Observation.of(member(anna));
        Observation unknown = Observation.of(member(anna).withStatus(MemberStatus.UNKNOWN));

        assertThat(Stream.of(unknown, alive.because(Reason.UNCHECKED), alive)
                        .map(said -> Map.of(anna.id, Account.of(member(anna), said)))
                        .map(told ->
                                new Snapshot(0, founder.id, Snapshot.Standing.MEMBER, ledger.view(), Reach.NONE, told))
                        .map(said -> accounts.see(said, Set.of(), new Moment(now, now)))
                        .map(seen -> seen.account(member(anna)).now().status()))
                .containsExactly(MemberStatus.UNKNOWN, MemberStatus.UNKNOWN, MemberStatus.ALIVE);
    }

    @Test
    void aCoordinatorsOldVerdictWaitsAlsoForAMemberThatNobodyChecked() {
        for (MemberStatus status : List.of(MemberStatus.UNKNOWN, MemberStatus.DEAD)) {
            Observation said = Observation.of(member(anna).withStatus(status))
                    .because(status == MemberStatus.DEAD ? Reason.COORDINATOR : Reason.UNCHECKED);
            Map<NodeId, Account> told = Map.of(anna.id, Account.of(member(anna), said));
            shown = accounts.see(
                    new Snapshot(0, founder.id, Snapshot.Standing.MEMBER, ledger.view(), Reach.NONE, told),
                    Set.of(),
                    new Moment(now, now));

            assertThat(ofAnna().now().status()).isEqualTo(MemberStatus.UNKNOWN);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, true, ALIVE", "0, false, SUSPECT", "90000, true, ALIVE", "90000, false, SUSPECT"})
    void anOldSuspicionWaitsForItsRefutation(long sinceStart, boolean isRefuted, MemberStatus atLast) {
        Entry old = boris.at(now).suspect(life(anna));
        Entry refutation = anna.at(now).announce("anna");
        now += 600_000;
        accounts = new Accounts(Map.of(), Instant.EPOCH, new Moment(now, now));
        pass(sinceStart);

        arrive(old);
        assertThat(ofAnna().now().status()).isEqualTo(MemberStatus.ALIVE);
        if (isRefuted) {
            arrive(refutation);
        }
        pass(2_000);
        assertThat(ofAnna().now().status()).isEqualTo(atLast);
    }

    /** A member whose clock is minutes ahead draws the others' times along, so their old entries can seem fresh. */
    @ParameterizedTest
    @ValueSource(longs = {-5_000, 5_000})
    void aSuspicionThatAStartBringsWaitsUnlessItIsDatedInThisRun(long aheadMillis) {
        now += 240_000;
        accounts = new Accounts(shown.accounts(), Instant.EPOCH, new Moment(now, now));
        pass(0);

        arrive(boris.at(now + aheadMillis).suspect(life(anna)));
        assertThat(ofAnna().now().status()).isEqualTo(MemberStatus.ALIVE);
        pass(2_000);
        assertThat(ofAnna().now().status()).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    void anOwnVerdictThatARestoredMachineGetsBackWaitsForItsRefutation() {
        Entry suspicion = founder.at(now).write(new Event.Suspected(life(anna), Evidence.REFUSED));
        Entry verdict = founder.at(now).declareDead(life(anna), suspicion);
        Entry refutation = anna.at(now).announce("anna");
        now += 600_000;
        accounts = new Accounts(shown.accounts(), Instant.EPOCH, new Moment(now, now));
        isHeard = false;
        pass(0);

        arrive(suspicion, verdict);
        arrive(refutation);
        pass(10_000);
        assertThat(alerts).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingIsToldOfAViewAmidACatchUpUnlessThatTakesLong(boolean isStuck) {
        accounts.setCatchingUp(true, new Moment(now, now));
        long limit = now + 2_000;
        lose(anna, Evidence.REFUSED);
        assertThat(ofAnna().now().status()).isEqualTo(MemberStatus.ALIVE);
        assertThat(accounts.nextWakeMillis()).isEqualTo(limit);

        if (!isStuck) {
            startAnna();
        }
        accounts.setCatchingUp(isStuck, new Moment(now, now));
        pass(limit - now);
        assertThat(alerts).isEqualTo(isStuck ? List.of(Kind.DEAD) : List.of());
    }

    @Test
    void aRemovalDoesNotWaitForACatchUp() {
        accounts.setCatchingUp(true, new Moment(now, now));
        arrive(anna.write(new Event.Left()));

        assertThat(ofAnna().now().status()).isEqualTo(MemberStatus.LEFT);
    }

    @Test
    void aSwitchToAMembersFileDoesNotWaitForACatchUp() {
        accounts.setCatchingUp(true, new Moment(now, now));
        View unchecked = ledger.view().withMembers(List.of(member(anna).withStatus(MemberStatus.UNKNOWN)));
        shown = accounts.see(
                new Snapshot(0, founder.id, Snapshot.Standing.MEMBER, unchecked, Reach.NONE, Map.of()),
                Set.of(),
                new Moment(now, now));

        assertThat(ofAnna().now().status()).isEqualTo(MemberStatus.UNKNOWN);
    }

    @Test
    void anOldVerdictThatNothingChecksWaitsForItsRefutation() {
        Entry suspicion = boris.at(now).suspect(life(anna));
        Entry verdict = boris.at(now).declareDead(life(anna), suspicion);
        pass(600_000);
        take(suspicion, verdict);

        assertThat(lookWithoutCheckingAnna().account(member(anna)).now().status())
                .isEqualTo(MemberStatus.ALIVE);
        now += 2_000;
        assertThat(lookWithoutCheckingAnna().account(member(anna)).now().status())
                .isEqualTo(MemberStatus.DEAD);
    }

    @Test
    void anOldAnnouncementOfAMemberUnderACoordinatorWaitsForAProbe() {
        pass(120_000);
        lose(anna, Evidence.SILENT);
        List<Service> services = List.of(new Service(Service.MESH, 1, Map.of(Service.MESH_PLANE, "coordinator")));
        Entry missed =
                anna.at(now).write(new Event.Announced("anna", anna.wireguardKey(), List.of(), List.of(), services));
        pass(45_000);
        isHeard = false;
        arrive(missed);
        pass(2_100);
        lose(anna, Evidence.SILENT);

        assertThat(alerts).containsExactly(Kind.DEAD);
    }

    @Test
    void aReturnWithAWrongDateWaitsForAProbeIfThisMachineWasOff() {
        lose(anna, Evidence.SILENT);
        Entry missed = anna.at(now + 240_000).announce("anna");
        Instant ranUntil = Instant.ofEpochMilli(now);
        now += 120_000;
        accounts = new Accounts(shown.accounts(), ranUntil, new Moment(now, now));
        pass(0);
        isHeard = false;
        arrive(missed);
        pass(4_000);
        lose(anna, Evidence.SILENT);

        assertThat(alerts).containsExactly(Kind.DEAD);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReturnOfTheTimeWhenThisMachineWasOffWaitsForWhatHasFollowedIt(boolean hasFailedSince) {
        lose(anna, Evidence.SILENT);
        Instant ranUntil = Instant.ofEpochMilli(now);
        long returned = now + 30_000;
        now += 120_000;
        accounts = new Accounts(shown.accounts(), ranUntil, new Moment(now, now));
        pass(0);
        isHeard = false;
        arrive(anna.at(returned).announce("anna"));
        if (hasFailedSince) {
            Entry suspicion = boris.at(returned + 30_000).suspect(life(anna));
            arrive(suspicion, boris.at(returned + 30_000).declareDead(life(anna), suspicion));
        }
        pass(2_000);

        assertThat(alerts).isEqualTo(hasFailedSince ? List.of(Kind.DEAD) : List.of(Kind.DEAD, Kind.RECOVERED));
        assertThat(ofAnna().now().since().toEpochMilli()).isEqualTo(returned + (hasFailedSince ? 30_000 : 0));
    }

    @Test
    void theEndOfALifeThatWasMissedExplainsNoLaterAbsence() {
        lose(anna, Evidence.SILENT);
        long then = now;
        pass(60_000);
        isHeard = false;
        take(anna.at(then).announce("anna"));
        Entry suspicion = boris.at(then).write(new Event.Suspected(life(anna), Evidence.REFUSED));
        arrive(suspicion, boris.at(then).declareDead(life(anna), suspicion));
        arrive(anna.at(then).announce("anna"));

        assertThat(ofAnna().now().reason()).isEqualTo(Reason.SILENT);
    }

    @Test
    void anOlderVerdictOnTheSameLifeExplainsNoLaterAbsence() {
        long then = now;
        pass(300_000);
        lose(anna, Evidence.SILENT);
        pass(60_000);
        Entry suspicion = boris.at(then).write(new Event.Suspected(life(anna), Evidence.REFUSED));
        arrive(suspicion, boris.at(then).declareDead(life(anna), suspicion));

        assertThat(ofAnna().now().reason()).isEqualTo(Reason.SILENT);
    }

    @Test
    void anOwnOutageThatEndsWithoutAnAnswerRevivesNobodyAtOnce() {
        Service mesh = new Service(Service.MESH, 1, Map.of(FeatureLevel.ATTRIBUTE, "" + FeatureLevel.OUTAGES));
        arrive(anna.write(new Event.Announced("anna", anna.wireguardKey(), List.of(), List.of(), List.of(mesh))));
        pass(60_000);
        arrive(founder.at(now).write(new Event.Outage(0, 0, List.of(life(anna).shortHash()))));
        isHeard = false;
        arrive(founder.at(now).write(new Event.Outage(0, 1, List.of())));
        pass(9_000);
        assertThat(alerts).containsExactly(Kind.DEAD);

        pass(1_000);
        assertThat(alerts).containsExactly(Kind.DEAD, Kind.RECOVERED);
    }

    @Test
    void anOwnVerdictThatARestoredMachineDropsRevivesNobodyAtOnce() {
        pass(60_000);
        long head = ledger.feeds().headSequence(founder.id);
        lose(anna, Evidence.SILENT);
        isHeard = false;
        var _ = ledger.dropOwnAfter(head);
        pass(100);
        pass(9_000);
        assertThat(alerts).containsExactly(Kind.DEAD);

        pass(1_000);
        assertThat(alerts).containsExactly(Kind.DEAD, Kind.RECOVERED);
    }

    @Test
    void aNoticeThatWasMissedWaitsForWhatHasFollowedIt() {
        lose(anna, Evidence.SILENT);
        pass(60_000);
        giveNotice(Purpose.SHUTDOWN);
        assertThat(ofAnna().now().reason()).isEqualTo(Reason.SILENT);

        pass(2_000);
        assertThat(ofAnna().now().reason()).isEqualTo(Reason.STOPPED);
    }

    @Test
    void aLifeThatWasMissedAndHasGivenNoticeIsNoReturn() {
        lose(anna, Evidence.SILENT);
        long then = now;
        pass(60_000);
        isHeard = false;
        arrive(anna.at(then).announce("anna"));
        giveNotice(Purpose.SHUTDOWN, then);
        pass(2_000);
        pass(10_000);
        assertThat(alerts).containsExactly(Kind.DEAD);

        lose(anna, Evidence.REFUSED);
        assertThat(ofAnna().now().reason()).isEqualTo(Reason.STOPPED);
    }

    @Test
    void aMemberThatIsHeardIsBackAtOnceWhateverItsClockSays() {
        lose(anna, Evidence.SILENT);
        long stuck = now;
        pass(60_000);
        arrive(anna.at(stuck).announce("anna"));

        assertThat(alerts).containsExactly(Kind.DEAD, Kind.RECOVERED);
    }

    @Test
    void aVerdictFromBehindASplitThatNothingChecksIsASuspicion() {
        Entry suspicion = boris.at(now).suspect(life(anna));
        Entry verdict = boris.at(now).declareDead(life(anna), suspicion);
        lose(boris, Evidence.SILENT);
        take(suspicion, verdict);

        shown = lookWithoutCheckingAnna();

        assertThat(ofAnna().now().status()).isEqualTo(MemberStatus.SUSPECT);
        assertThat(ofAnna().now().detail(shown)).isEqualTo("boris could not reach it");
    }

    @Test
    void aPlannedStopAlertsOnlyAfterTheGrace() {
        stopAnna(Purpose.RESTART);
        pass(59_000);
        startAnna();
        stopAnna(Purpose.RESTART);
        assertThat(alerts).isEmpty();
        assertThat(accounts.nextWakeMillis()).isEqualTo(now + 60_000);

        pass(60_000);
        assertThat(ofAnna().now().reason()).isEqualTo(Reason.OVERDUE);
        startAnna();
        assertThat(alerts).containsExactly(Kind.DEAD, Kind.RECOVERED);
    }

    @ParameterizedTest
    @CsvSource({"false, 49000", "true, 49000", "false, 5000"})
    void aSlowClockDatesNoDeathIntoATimeInWhichThisMachineSawTheMember(boolean hasRestarted, long lagMillis) {
        pass(50_000);
        long stuck = now - lagMillis;
        if (hasRestarted) {
            accounts = new Accounts(shown.accounts(), Instant.ofEpochMilli(now), new Moment(now, now));
        }
        Entry suspicion = boris.at(stuck).suspect(life(anna));
        arrive(suspicion, boris.at(stuck).declareDead(life(anna), suspicion));
        // Just after a start, an old verdict waits for its refutation.
        pass(hasRestarted ? 2_000 : 0);

        assertThat(ofAnna().now().since().toEpochMilli()).isEqualTo(now);
    }

    @Test
    void aSlowClockDatesNoReturnIntoThisRun() {
        lose(anna, Evidence.REFUSED);
        pass(60_000);
        accounts = new Accounts(shown.accounts(), Instant.ofEpochMilli(now), new Moment(now, now));
        pass(3_000);
        long stuck = now;
        pass(15_000);
        arrive(anna.at(stuck).announce("anna"));

        assertThat(ofAnna().now().status()).isEqualTo(MemberStatus.ALIVE);
        assertThat(ofAnna().now().since().toEpochMilli()).isEqualTo(now);
    }

    @Test
    void aStopWhoseNoticeCameJustBeforeThisMachinesOwnIsDatedThen() {
        pass(20_000);
        giveNotice(Purpose.SHUTDOWN);
        Instant ranUntil = Instant.ofEpochMilli(now);
        now += 3_600_000;
        accounts = new Accounts(shown.accounts(), ranUntil, new Moment(now, now));
        pass(0);
        pass(12_000);
        lose(anna, Evidence.SILENT);

        assertThat(ofAnna().now().reason()).isEqualTo(Reason.STOPPED);
        assertThat(ofAnna().now().since()).isEqualTo(ranUntil);
    }

    @Test
    void anOldNoticeExcusesNoCrash() {
        stopAnna(Purpose.SHUTDOWN);
        startAnna();
        lose(anna, Evidence.REFUSED);

        assertThat(ofAnna().now().reason()).isEqualTo(Reason.REFUSED);
        assertThat(alerts).containsExactly(Kind.DEAD);
    }

    @Test
    void anAgentThatKeepsRestartingIsReportedOnceUnlessItsSettingsChange() {
        for (Purpose purpose : List.of(Purpose.SETTINGS, Purpose.SHUTDOWN)) {
            for (int restarts = 1; restarts <= 10; restarts++) {
                stopAnna(purpose);
                startAnna();
                assertThat(ofAnna().keepsRestarting()).isEqualTo(purpose == Purpose.SHUTDOWN && restarts >= 5);
            }
        }
        pass(180_000);

        assertThat(ofAnna().keepsRestarting()).isFalse();
        assertThat(alerts).containsExactly(Kind.UPDATED);
        assertThat(ofAnna().history()).hasSize(32);
    }

    @Test
    void anEventSaysWhatHasChangedEvenIfItIsAReturn() {
        lose(anna, Evidence.SILENT);
        List<Endpoint> moved = List.of(Endpoint.parse("192.0.2.9:51820"));
        arrive(anna.at(now).write(new Event.Announced("anna", anna.wireguardKey(), moved, List.of(), List.of())));

        MembershipEvent last = events.get(events.size() - 1);
        assertThat(last.kind()).isEqualTo(Kind.RECOVERED);
        assertThat(last.changes()).isEqualTo(Map.of("endpoints", "changed its addresses to 192.0.2.9:51820"));
    }
}
