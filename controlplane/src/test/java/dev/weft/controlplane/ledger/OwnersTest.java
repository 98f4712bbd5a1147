package dev.weft.controlplane.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.Governance.Loss;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Forgotten;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.event.Event.Gone;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.RecoveryBegun;
import dev.weft.controlplane.ledger.event.Event.RecoveryKey;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.Event.TermsMet;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.ForgettingCodec;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.plan.RecoveryPlan;
import dev.weft.controlplane.ledger.plan.RolePlan;
import dev.weft.controlplane.ledger.trust.RecoveryKeys;
import dev.weft.controlplane.rules.MemberFinder;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.RulesInForce;
import dev.weft.controlplane.rules.SignedText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Roles, the network's rules, replacements and recoveries. Each story is also replayed in many orders of arrival. */
class OwnersTest {
    private static final Crypto CRYPTO = new BouncyCastleCrypto();
    private static final int ORDERS = 25;
    private static final JoinTerms EPHEMERAL = new JoinTerms(List.of(), 600);
    private static final long LATER = Author.START_MILLIS + 3_600_000;

    private final Random random = new Random(32);
    private final RecoveryPhrase phrase = RecoveryPhrase.random(random);
    private final Author founder = new Author(CRYPTO, random);
    private final Author observer = new Author(CRYPTO, random);
    private final List<Entry> all = new ArrayList<>();
    private NetworkId network = new NetworkId(0, 0);

    private void found(boolean withPhrase) {
        byte[] salt = withPhrase ? RecoveryKeys.salt(founder.publicKey, keyOf(phrase)) : new byte[Genesis.SALT_BYTES];
        all.add(founder.write(
                new Genesis("net", Ipv4Range.DEFAULT, founder.controlKey(), founder.wireguardKey(), salt)));
        network = NetworkId.of(founder.head().wire());
        all.add(founder.announce("founder"));
    }

    private static PublicKey32 keyOf(RecoveryPhrase phrase) {
        return CRYPTO.signingPublicKey(phrase.key());
    }

    private Entry write(Author author, Event event) {
        all.add(author.write(event));
        return author.head();
    }

    private Author invite(Author inviter, String name, boolean admin) {
        PrivateKey32 key = PrivateKey32.random(random);
        Invite invite = inviter.invite(network, key, admin, LATER, 1);
        write(inviter, new InviteIssued(invite));
        Author invitee = new Author(CRYPTO, random);
        all.add(invitee.join(invite, key));
        all.add(invitee.announce(name));
        return invitee;
    }

    private Author owner(String name) {
        Author invitee = invite(founder, name, false);
        setRole(founder, invitee, Role.OWNER);
        return invitee;
    }

    private void setRole(Author by, Author target, Role role) {
        write(by, roleSet(ledger(), target, role));
    }

    private static RoleSet roleSet(Ledger known, Author target, Role role) {
        return RolePlan.roleSet(known, target.id, role, 0);
    }

    private void revoke(Author by, Author target) {
        revoke(ledger(), by, target);
    }

    /** @param known the ledger of a partition's side */
    private void revoke(Ledger known, Author by, Author target) {
        Revocation.upTo(known, target.id, Long.MAX_VALUE - 1).forEach(part -> write(by, part));
    }

    private void signRules(Ledger known, Author by, String text) {
        RulesText.split(known.publishedRules().asNetworkRules(by.id, text, List.of()), 0)
                .forEach(part -> write(by, part));
    }

    private void recover(Author heir, Author lost, long cut) {
        all.addAll(new RecoveryPlan(ledger(), CRYPTO, phrase, heir.id, List.of(new Loss(lost.id, cut, null)), LATER)
                .plan()
                .signed());
    }

    /** The author continues from an earlier entry, as a thief can. */
    private static void rewind(Author author, int length) {
        author.feed.subList(length, author.feed.size()).clear();
    }

    private Ledger ledger() {
        return ledgerOf(all);
    }

    /** Refused entries are offered again, as sync does. */
    private Ledger ledgerOf(List<Entry> entries) {
        Ledger ledger = new Ledger(network, CRYPTO, observer.id);
        List<Entry> open = new ArrayList<>(entries);
        boolean tookAny = true;
        while (tookAny) {
            tookAny = open.removeIf(entry -> ledger.offer(entry).isTaken());
        }
        return ledger;
    }

    /** The view, having checked that the order of arrival does not matter, and that a newcomer gets it too. */
    private View view() {
        return view(List.of());
    }

    /** @param first entries that every node has held for long */
    private View view(List<Entry> first) {
        Ledger inOrder = ledger();
        for (int seed = 0; seed < ORDERS; seed++) {
            List<Entry> shuffled = new ArrayList<>(all);
            Collections.shuffle(shuffled, new Random(seed));
            shuffled.addAll(0, first);
            Ledger other = ledgerOf(shuffled);
            assertThat(other.view()).as("seed %d", seed).isEqualTo(inOrder.view());
            assertThat(other.digest()).as("seed %d", seed).isEqualTo(inOrder.digest());
        }
        assertThat(ledgerOf(inOrder.feeds().entries()).view()).as("a newcomer").isEqualTo(inOrder.view());
        return inOrder.view();
    }

    private static List<String> members(View view) {
        return view.members().stream()
                .filter(MemberNames::isCurrent)
                .map(Member::name)
                .sorted()
                .toList();
    }

    private static List<String> owners(View view) {
        return view.owners().bySeniority().stream()
                .map(id -> view.member(id).orElseThrow().name())
                .toList();
    }

    private static List<String> rules(View view) {
        return new RulesInForce()
                .at(view, LATER, 0).ruleSets().stream()
                        .flatMap(ruleSet -> ruleSet.file().rules().stream())
                        .map(rule -> rule.text(new MemberNames(view)::of))
                        .sorted()
                        .toList();
    }

    private record Token(Invite invite, PrivateKey32 key) {}

    private Token token(Author inviter, int uses, JoinTerms terms) {
        PrivateKey32 key = PrivateKey32.random(random);
        Invite invite =
                inviter.invite(network, key, false, LATER, uses).signedWith(terms, CRYPTO, inviter.keys.signing());
        write(inviter, new InviteIssued(invite));
        return new Token(invite, key);
    }

    private Author join(Token token, String name) {
        Author invitee = new Author(CRYPTO, random);
        invitee.at(Author.START_MILLIS + all.size());
        all.add(invitee.join(token.invite(), token.key()));
        all.add(invitee.announce(name));
        return invitee;
    }

    private void forget(Author by, Token token, Author invitee) {
        write(
                by,
                new Forgotten(List.of(new Gone(
                        invitee.id, ForgettingCodec.inviteOf(token.invite().inviteKey())))));
    }

    @Test
    void tagsApplyFromTheAdmissionAlone() {
        found(true);
        Author server = invite(founder, "server", false);
        signRules(
                ledger(),
                founder,
                SignedText.write(
                        RuleFile.parse("tag ci =\ndeny tag:ci to server", MemberFinder.in(view()), List.of()), view()));
        Function<NodeId, Boolean> getsIn = node -> new RulesInForce()
                .at(view(), LATER, 0)
                .into(server.id)
                .from(node)
                .isAll();
        assertThat(getsIn.apply(founder.id)).as("while nobody has the tag").isTrue();

        Token token = token(founder, 2, new JoinTerms(List.of("ci"), 0));
        all.remove(founder.head());
        Author runner = join(token, "runner");
        all.remove(runner.head());

        assertThat(getsIn.apply(runner.id)).as("by its admission alone").isFalse();
        assertThat(getsIn.apply(founder.id)).isTrue();
    }

    @Test
    void inviteeCannotShedOrChangeItsTerms() {
        found(true);
        Token token = token(founder, 5, new JoinTerms(List.of("ci"), 600));
        Invite real = token.invite();
        for (JoinTerms terms :
                List.of(JoinTerms.NONE, new JoinTerms(List.of("ci"), 0), new JoinTerms(List.of("boss"), 600))) {
            Invite altered =
                    new Invite(network, real.inviter(), real.inviteKey(), false, LATER, 5, terms, real.signature());
            assertThat(ledger().offer(new Author(CRYPTO, random).join(altered, token.key())))
                    .isEqualTo(Verdict.BAD_PROOF);
        }
    }

    @Test
    void onlyOwnersGiveTagsAndADemotionUpholdsTheEarlierOnes() {
        found(true);
        JoinTerms tagged = new JoinTerms(List.of("boss"), 0);
        join(token(invite(founder, "admin", true), 1, tagged), "by-admin");
        Author second = owner("second");
        join(token(second, 1, tagged), "before");
        setRole(founder, second, Role.ADMIN);
        join(token(second, 1, tagged), "after");

        assertThat(members(view())).containsExactly("admin", "before", "founder", "second");
    }

    @Test
    void aForgottenMemberLeavesNoFeedAndCannotReturnEvenWithANewInvite() {
        found(true);
        Token token = token(founder, 10, EPHEMERAL);
        Author runner = join(token, "runner");
        join(token, "other");
        forget(founder, token, runner);
        rewind(runner, 0);
        Token fresh = token(founder, 1, JoinTerms.NONE);
        all.add(runner.join(fresh.invite(), fresh.key()));

        assertThat(members(view())).containsExactly("founder", "other");
        assertThat(ledger().feeds().held()).noneMatch(entry -> entry.author().equals(runner.id));
        assertThat(ledger().offer(runner.head())).isEqualTo(Verdict.FORGOTTEN);
    }

    @Test
    void forgottenMembersHaveSpentTheirUses() {
        found(true);
        Token token = token(founder, 2, EPHEMERAL);
        Author first = join(token, "first");
        Author second = join(token, "second");
        join(token, "surplus");
        forget(founder, token, first);
        assertThat(members(view())).containsExactly("founder", "second");

        forget(founder, token, second);
        join(token, "late");
        assertThat(members(view())).containsExactly("founder");
        assertThat(ledger().usesOf(token.invite())).isEqualTo(2);
    }

    @Test
    void onlyOwnersForgetAndNobodyForgetsAnOwner() {
        found(true);
        Author admin = invite(founder, "admin", true);
        Author second = owner("second");
        Token token = token(admin, 1, EPHEMERAL);
        forget(admin, token, join(token, "runner"));
        forget(second, token(second, 1, EPHEMERAL), founder);

        assertThat(members(view())).containsExactly("admin", "founder", "runner", "second");
    }

    @Test
    void aRecoveryRestoresThePermanentMembersThatAThiefHasForgotten() {
        found(true);
        Author heir = invite(founder, "heir", false);
        Author server = invite(founder, "server", false);
        long genuine = founder.head().sequence();
        forget(founder, token(founder, 1, EPHEMERAL), server);
        assertThat(members(view())).containsExactly("founder", "heir");
        Ledger running = ledger();

        recover(heir, founder, genuine);
        all.stream().filter(entry -> !entry.author().equals(server.id)).forEach(running::offer);

        assertThat(members(running.view())).containsExactly("heir", "server");
        assertThat(view()).isEqualTo(running.view());
    }

    @Test
    void secondOwnerRevokesTheFoundersInviteesAndTheFounder() {
        found(true);
        Author invitee = invite(founder, "invitee", false);
        invite(founder, "other", false);
        Author anna = owner("anna");
        signRules(ledger(), founder, "deny all to all port 22\n");
        revoke(anna, invitee);
        revoke(anna, founder);
        invite(anna, "later", false);
        invite(founder, "friend", true);

        View view = view();

        assertThat(members(view)).containsExactly("anna", "later", "other");
        assertThat(owners(view)).containsExactly("anna");
        assertThat(rules(view)).containsExactly("deny all to all port 22");
    }

    @Test
    void adminCannotActAsAnOwner() {
        found(true);
        Author invitee = invite(founder, "invitee", false);
        Author admin = invite(founder, "admin", true);
        Author below = invite(admin, "below", false);
        setRole(founder, below, Role.OWNER);
        revoke(admin, invitee);
        revoke(admin, below);
        revoke(admin, founder);
        setRole(admin, invitee, Role.OWNER);
        signRules(ledger(), admin, "deny all to all\n");

        View view = view();

        assertThat(members(view)).containsExactly("admin", "below", "founder", "invitee");
        assertThat(owners(view)).containsExactly("founder", "below");
        assertThat(rules(view)).isEmpty();
    }

    @Test
    void seniorOwnerSurvivesAMutualRevocation() {
        found(true);
        Author anna = owner("anna");
        Author boris = owner("boris");
        Ledger beforeTheSplit = ledger();
        revoke(beforeTheSplit, boris, anna);
        all.add(anna.announce("anna"));
        revoke(beforeTheSplit, anna, boris);

        assertThat(owners(view())).containsExactly("founder", "anna");
    }

    @Test
    void seniorOwnerSurvivesAMutualDemotion() {
        found(true);
        Author anna = owner("anna");
        Author boris = owner("boris");
        Ledger beforeTheSplit = ledger();
        write(boris, roleSet(beforeTheSplit, anna, Role.MEMBER));
        write(anna, roleSet(beforeTheSplit, boris, Role.MEMBER));

        assertThat(owners(view())).containsExactly("founder", "anna");
    }

    @Test
    void aRevokedOwnerCannotReturnThroughAnAccomplice() {
        found(true);
        Author anna = owner("anna");
        Author invitee = invite(founder, "invitee", false);
        Ledger before = ledger();
        revoke(founder, anna);
        write(anna, roleSet(before, invitee, Role.OWNER));
        revoke(before, invitee, founder);
        revoke(before, anna, founder);

        assertThat(owners(view())).containsExactly("founder");
    }

    @Test
    void aBackdatedAppointmentEndsWhenARoutineEntryCompletesTheCut() {
        found(true);
        Author anna = owner("anna");
        Author accomplice = invite(founder, "accomplice", false);
        Entry genuine = anna.announce("anna");
        all.add(genuine);
        revoke(founder, anna);
        all.remove(genuine);
        rewind(anna, anna.feed.size() - 1);
        setRole(anna, accomplice, Role.OWNER);
        Ledger member = ledger();
        assertThat(owners(member.view())).contains("accomplice");

        member.offer(genuine);

        assertThat(owners(member.view())).containsExactly("founder");
    }

    @Test
    void anOwnerCannotCutAwayItsOwnAppointment() {
        found(true);
        Author anna = owner("anna");
        write(anna, new Revoked(founder.id, 1));

        assertThat(owners(view())).containsExactly("founder", "anna");
    }

    @Test
    void onlyNewAppointmentsFromAnOwnerProveARevocation() {
        found(true);
        Author anna = owner("anna");
        Author carl = invite(founder, "carl", false);
        Author dora = invite(founder, "dora", false);
        Author away = invite(founder, "away", false);
        Ledger before = ledger();
        setRole(anna, carl, Role.OWNER);
        Entry appointment = anna.head();
        Entry revocation = carl.write(new Revoked(away.id, 1));
        Entry byMember = dora.write(new RoleSet(carl.id, Role.OWNER, 1, List.of()));
        Entry forged = Entry.sign(
                CRYPTO,
                carl.keys.signing(),
                anna.publicKey,
                9,
                appointment.hash(),
                appointment.time(),
                appointment.kind(),
                appointment.body());

        assertThat(before.isRevocationOf(away.id, revocation, List.of(appointment)))
                .isTrue();
        assertThat(before.isRevocationOf(away.id, revocation, List.of())).isFalse();
        assertThat(before.isRevocationOf(away.id, revocation, List.of(byMember)))
                .isFalse();
        assertThat(before.isRevocationOf(away.id, revocation, List.of(forged))).isFalse();
        setRole(founder, carl, Role.MEMBER);
        assertThat(ledger().isRevocationOf(away.id, revocation, List.of(appointment)))
                .isFalse();
    }

    @Test
    void aDemotionUpholdsWhatWasDecidedAndNothingThatIsBackdated() {
        found(true);
        Author first = invite(founder, "first", false);
        Author second = invite(founder, "second", false);
        Author anna = owner("anna");
        int beforeItsDecisions = anna.feed.size();
        invite(anna, "annas-invitee", false);
        revoke(anna, first);
        signRules(ledger(), anna, "deny all to all port 22\n");
        setRole(founder, anna, Role.MEMBER);
        Ledger demoted = ledger();
        signRules(demoted, anna, "allow all to all\n");
        rewind(anna, beforeItsDecisions);
        revoke(demoted, anna, second);
        invite(anna, "friend", false);

        View view = view();

        assertThat(members(view)).containsExactly("anna", "annas-invitee", "founder", "second");
        assertThat(view.member(anna.id).map(view.owners()::roleOf)).contains(Role.MEMBER);
        assertThat(rules(view)).containsExactly("deny all to all port 22");
    }

    @Test
    void aPromotedMemberCannotReleaseItsRevocation() {
        found(true);
        Author invitee = invite(founder, "invitee", false);
        Author anna = owner("anna");
        revoke(anna, invitee);
        write(anna, new Event.Checkpoint(List.of(), 0, 0));

        assertThat(members(view())).containsExactly("anna", "founder");
    }

    @Test
    void concurrentEditsBothApplyUntilAnOwnerMergesThem() {
        found(true);
        Author anna = owner("anna");
        signRules(ledger(), founder, "deny all to all port 1\n");
        Ledger beforeTheSplit = ledger();
        signRules(beforeTheSplit, anna, "deny all to all port 2\n");
        signRules(beforeTheSplit, founder, "deny all to all port 3\n");
        assertThat(rules(view())).containsExactly("deny all to all port 2", "deny all to all port 3");

        signRules(ledger(), anna, "deny all to all port 4\n");
        assertThat(rules(view())).containsExactly("deny all to all port 4");

        signRules(ledger(), founder, "deny all to all port 5\n");
        assertThat(rules(view())).containsExactly("deny all to all port 5");
    }

    @Test
    void aReplacementTakesNameAddressesAndRulesButOnlyFromAnOwner() {
        found(true);
        Author admin = invite(founder, "admin", true);
        Author server = invite(admin, "server", false);
        signRules(ledger(), founder, "deny all to " + server.id + " port 22\n");
        Member before = ledger().view().member(server.id).orElseThrow();
        revoke(admin, server);
        Author heir = invite(admin, "fresh", false);
        write(admin, new TermsMet(heir.publicKey, heir.id, server.id));
        assertThat(members(view())).contains("fresh");

        write(founder, new TermsMet(heir.publicKey, heir.id, server.id));

        View view = view();
        assertThat(view.member(heir.id).orElseThrow())
                .extracting(Member::name, Member::meshIp4, Member::meshIp6)
                .containsExactly("server", before.meshIp4(), before.meshIp6());
        assertThat(view.rules().get(0).text()).contains(heir.id.toString());
        assertThat(view.members()).extracting(Member::meshIp4).doesNotHaveDuplicates();
    }

    @Test
    void thePhraseUndoesAThiefWhoRevokesForksAndBackdates() {
        found(true);
        Author anna = owner("anna");
        Author boris = invite(anna, "boris", false);
        signRules(ledger(), founder, "deny all to all port 22\n");
        View before = ledger().view();
        int stolenAt = founder.feed.size();
        Author friend = invite(founder, "friend", true);
        setRole(founder, friend, Role.OWNER);
        signRules(ledger(), founder, "allow all to all\n");
        write(founder, new Revoked(anna.id, 1));
        write(friend, new Revoked(boris.id, 1));
        assertThat(members(ledger().view())).containsExactly("founder", "friend");

        recover(boris, founder, stolenAt);
        List<Entry> recovered = List.copyOf(all);
        for (int fork = 0; fork <= FeedSet.MAX_BRANCHES; fork++) {
            rewind(founder, 2);
            write(founder, new Revoked(fork % 2 == 0 ? boris.id : anna.id, 1 + fork / 2));
        }

        View view = view(recovered);
        assertThat(members(view)).containsExactly("anna", "boris");
        assertThat(owners(view)).containsExactly("boris", "anna");
        assertThat(rules(view)).containsExactly("deny all to all port 22");
        assertThat(view.member(boris.id).map(Member::meshIp4))
                .isEqualTo(before.member(boris.id).map(Member::meshIp4));
        assertThat(view()).isEqualTo(view);
    }

    @Test
    void thePhraseRestoresANetworkThatAThiefHasForkedToDeath() {
        found(true);
        Author anna = invite(founder, "anna", false);
        int stolenAt = founder.feed.size();
        for (int fork = 0; fork <= FeedSet.MAX_BRANCHES; fork++) {
            rewind(founder, stolenAt);
            all.add(founder.announce("thief" + fork));
        }
        assertThat(members(ledger().view())).isEmpty();

        recover(anna, founder, stolenAt);

        assertThat(owners(view())).containsExactly("anna");
    }

    @Test
    @Tag("slow")
    void aThiefCannotMakeMembersDropWhatTheRecoveryNeeds() {
        found(true);
        List<Author> invitees = IntStream.range(0, Cut.MAX_OLDER + 5)
                .mapToObj(number -> {
                    all.add(founder.announce("founder"));
                    return invite(founder, "invitee" + number, false);
                })
                .toList();
        signRules(ledger(), founder, "deny all to all port 22\n");
        all.add(founder.announce("founder"));
        int stolenAt = founder.feed.size();
        all.add(founder.announce("thief"));
        write(founder, new Event.OldCheckpoint(List.of()));
        Ledger member = ledger();
        assertThat(member.prune(LATER, 1)).isNotEmpty();
        assertThat(rules(member.view())).isEmpty();

        new RecoveryPlan(
                        member,
                        CRYPTO,
                        phrase,
                        invitees.get(0).id,
                        List.of(new Loss(founder.id, (long) stolenAt, null)),
                        LATER)
                .plan()
                .signed()
                .forEach(member::offer);

        assertThat(members(member.view())).hasSameSizeAs(invitees);
        assertThat(rules(member.view())).containsExactly("deny all to all port 22");
        assertThat(ledgerOf(member.feeds().entries()).view()).isEqualTo(member.view());
    }

    @Test
    void anotherPhraseRecoversNothing() {
        found(true);
        Author anna = invite(founder, "anna", false);
        RecoveryPhrase other = RecoveryPhrase.random(random);
        Entry rival = write(founder, new RecoveryKey(keyOf(other)));

        assertThatThrownBy(() -> new RecoveryPlan(ledger(), CRYPTO, other, anna.id, List.of(), LATER))
                .hasMessageContaining("another network");
        assertThat(ledger().offer(beginning(other, rival))).isEqualTo(Verdict.NO_ADMISSION);
    }

    private static Entry beginning(RecoveryPhrase phrase, Entry designation) {
        Event begun = new RecoveryBegun(designation.wire());
        return Entry.sign(
                CRYPTO,
                phrase.key(),
                keyOf(phrase),
                1,
                Entry.noPrevious(),
                0,
                EventCodec.kind(begun),
                EventCodec.encode(begun));
    }

    @Test
    void aKeyThatTheFounderNamedLaterCannotBeExchangedOrCutAway() {
        found(false);
        Author anna = invite(founder, "anna", false);
        int beforeTheKey = founder.feed.size();
        write(founder, new RecoveryKey(keyOf(phrase)));
        write(founder, new Event.Checkpoint(List.of((long) beforeTheKey), 0, 0));
        List<Entry> longHeld = List.copyOf(all);
        rewind(founder, 1);
        RecoveryPhrase thiefs = RecoveryPhrase.random(random);
        Entry rival = write(founder, new RecoveryKey(keyOf(thiefs)));
        assertThat(ledger().offer(rival)).isEqualTo(Verdict.RIVAL_RECOVERY_KEY);
        all.add(beginning(thiefs, rival));

        recover(anna, founder, beforeTheKey);

        assertThat(owners(view(longHeld))).containsExactly("anna");
    }
}
