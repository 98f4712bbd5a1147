package dev.weft.controlplane.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.plan.RolePlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Cost grows with the ledger and no faster. These tests count work instead of timing it. */
class CostTest {
    private static final int ENTRIES_PER_MACHINE = 30;

    /** A founder, a member that stays, and revoked machines that have accused that member. */
    private static final class History {
        final Crypto crypto = new StandInCrypto();
        final Random random = new Random(7);
        final Author founder = new Author(crypto, random);
        final Entry genesis = founder.found("net", Ipv4Range.DEFAULT);
        final Ledger ledger = new Ledger(NetworkId.of(genesis.wire()), crypto, founder.id);
        final Author member;

        History(int revoked) {
            take(genesis);
            member = join(founder);
            for (int i = 0; i < revoked; i++) {
                revoke(busyMachine());
            }
        }

        Entry take(Entry entry) {
            assertThat(ledger.offer(entry)).isEqualTo(Verdict.ACCEPTED);
            return entry;
        }

        Author join(Author inviter) {
            PrivateKey32 key = PrivateKey32.random(random);
            Invite invite = inviter.invite(ledger.network(), key, false, LedgerStory.LATER, 1);
            take(inviter.write(new Event.InviteIssued(invite)));
            Author machine = new Author(crypto, random);
            take(machine.join(invite, key));
            take(machine.announce("machine"));
            return machine;
        }

        Author busyMachine() {
            Author machine = join(founder);
            while (machine.feed.size() < ENTRIES_PER_MACHINE) {
                take(machine.announce("machine"));
                Incarnation life = Author.lifeOf(member.head());
                take(machine.declareDead(life, take(machine.suspect(life))));
                take(member.announce("member"));
            }
            return machine;
        }

        void revoke(Author machine) {
            revoke(machine, machine.feed.size());
        }

        void revoke(Author machine, long cut) {
            Revocation.upTo(ledger, machine.id, cut).forEach(part -> take(founder.write(part)));
        }

        Ledger replay(List<Entry> entries) {
            return Replay.ofHeld(ledger.network(), crypto, founder.id, entries);
        }

        Ledger replay() {
            return replay(ledger.feeds().held());
        }

        /** The entries that the action makes the records read. */
        long readsOf(Runnable action) {
            long before = ledger.reads();
            action.run();
            return ledger.reads() - before;
        }
    }

    @Test
    void aReplayBuildsTheRecordsAndSettlesTheFatesOnce() {
        History history = new History(60);
        Ledger replayed = history.replay();
        assertThat(replayed.view()).isEqualTo(history.ledger.view());
        assertThat(replayed.trust().judgements()).isEqualTo(replayed.records().size());
        // An invite, an admission and the newest announcement of each; no accusation that has been refuted.
        assertThat(replayed.reads()).isLessThanOrEqualTo(3L * replayed.records().size());
    }

    @Test
    void aRevocationReadsOnlyTheFeedOfItsTarget() {
        History history = new History(60);
        Author machine = history.busyMachine();
        assertThat(history.readsOf(() -> history.revoke(machine))).isLessThan(ENTRIES_PER_MACHINE);
        assertThat(history.ledger.view()).isEqualTo(history.replay().view());
    }

    @Test
    void aChangeOfRoleReadsNoFeed() {
        History history = new History(10);
        for (Role role : List.of(Role.OWNER, Role.MEMBER)) {
            Entry change = history.founder.write(RolePlan.roleSet(history.ledger, history.member.id, role, 0));
            assertThat(history.readsOf(() -> history.take(change))).isEqualTo(1);
            assertThat(history.ledger.view()).isEqualTo(history.replay().view());
        }
    }

    @Test
    void aCutTakesBackTheAccusationsBeyondIt() {
        History history = new History(1);
        Author machine = history.busyMachine();
        Incarnation life = Author.lifeOf(history.member.head());
        history.take(machine.declareDead(life, history.take(machine.suspect(life))));
        NodeRecord accused = history.ledger.record(history.member.id).orElseThrow();
        assertThat(accused.status()).isEqualTo(MemberStatus.DEAD);
        history.revoke(machine, machine.feed.size() - 1);
        assertThat(accused.status()).isEqualTo(MemberStatus.SUSPECT);
        history.revoke(machine, 2);
        assertThat(accused.status()).isEqualTo(MemberStatus.ALIVE);
        assertThat(history.ledger.view()).isEqualTo(history.replay().view());
    }

    /** A newcomer gets a revoked member's feed after the revocation. */
    @Test
    void theEntriesOfARevokedMachineSettleNoFates() {
        History history = new History(20);
        List<Entry> held = history.ledger.feeds().held();
        Ledger newcomer = history.replay(held.stream()
                .filter(entry -> entry.sequence() == 1 || entry.author().equals(history.founder.id))
                .toList());
        long before = newcomer.trust().judgements();
        held.forEach(newcomer::offer);
        assertThat(newcomer.view()).isEqualTo(history.ledger.view());
        assertThat(newcomer.trust().judgements()).isEqualTo(before);
    }

    /** The plan of a revocation compares a ledger with its replay, and a recovery may need that admission. */
    @Test
    void aReplayHoldsTheVoidInviteesOfAPromotedMember() {
        History history = new History(0);
        Author admin = history.join(history.founder);
        history.take(history.founder.write(RolePlan.roleSet(history.ledger, admin.id, Role.ADMIN, 0)));
        Author invitee = history.join(admin);
        history.revoke(admin, 2);
        assertThat(history.ledger.outcasts()).containsOnlyKeys(invitee.id);
        Ledger twin = history.ledger.twins().get();
        assertThat(twin.feeds().held()).isEqualTo(history.ledger.feeds().held());
        assertThat(twin.copy()).isEqualTo(history.ledger.copy());
        List<Entry> held = new ArrayList<>(history.ledger.feeds().held());
        for (int round = 0; round < 10; round++) {
            Collections.shuffle(held, history.random);
            Ledger replayed = history.replay(held);
            assertThat(replayed.feeds().held()).isEqualTo(history.ledger.feeds().held());
            assertThat(replayed.outcasts()).isEqualTo(history.ledger.outcasts());
        }
    }

    @Test
    void aTwinAndItsOriginalChangeApart() {
        History history = new History(3);
        Author machine = history.busyMachine();
        Supplier<Ledger> twins = history.ledger.twins();
        View before = history.ledger.view();
        long digest = history.ledger.digest();
        history.revoke(machine, 5);
        Ledger twin = twins.get();
        assertThat(twin.view()).isEqualTo(before);
        assertThat(twin.offer(history.founder.head())).isEqualTo(Verdict.ACCEPTED);
        assertThat(twin.view()).isEqualTo(history.ledger.view());
        assertThat(twin.digest()).isEqualTo(history.ledger.digest());
        assertThat(twins.get().digest()).isEqualTo(digest);
    }

    @Test
    void whomAnAccusationIsAgainstIsReadAsTheCodecWritesIt() {
        History history = new History(0);
        for (long sequence : List.of(1L, 23L, 24L, 255L, 256L, 65_535L, 65_536L, (1L << 32) - 1, 1L << 32, 1L << 62)) {
            Incarnation life = new Incarnation(history.member.id, sequence, -1);
            Entry suspicion = history.founder.suspect(life);
            Entry timed = history.founder.write(new Event.Suspected(life, Event.Evidence.REFUSED, 5));
            for (Entry entry : List.of(suspicion, timed, history.founder.declareDead(life, suspicion))) {
                assertThat(Accused.in(entry)).contains(new EntryRef(history.member.id, sequence));
            }
        }
        assertThat(Accused.in(history.founder.write(EventCodec.DEAD, new byte[20])))
                .isEmpty();
        assertThat(Accused.in(history.genesis)).isEmpty();
    }
}
