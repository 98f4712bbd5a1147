package dev.weft.controlplane.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Facts;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.Left;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.ledger.trust.PublishedFacts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Which facts are in force. Every result is checked in many orders of arrival. */
class PublishedFactsTest {
    private static final Crypto CRYPTO = new BouncyCastleCrypto();
    private static final long LATER = Author.START_MILLIS + 3_600_000;
    private static final long YEARS_LATER = LATER + 1_000 * 86_400_000L;
    private static final Topic<Integer> OWN = topic(false);
    private static final Topic<Integer> SHARED = topic(true);

    private final Random random = new Random(35);
    private final Author founder = new Author(CRYPTO, random);
    private final List<Entry> all = new ArrayList<>();
    private final NetworkId network;

    PublishedFactsTest() {
        write(
                founder,
                new Genesis(
                        "net",
                        Ipv4Range.DEFAULT,
                        founder.controlKey(),
                        founder.wireguardKey(),
                        new byte[Genesis.SALT_BYTES]));
        network = NetworkId.of(founder.head().wire());
    }

    private static Topic<Integer> topic(boolean byOwners) {
        return new Topic<>(
                "size",
                byOwners,
                size -> Map.of("n", size.toString()),
                (key, fields) -> Integer.valueOf(Topic.required(fields, "n")));
    }

    private Entry write(Author author, Event event) {
        all.add(author.write(event));
        return author.head();
    }

    private Author member(Role role) {
        PrivateKey32 key = PrivateKey32.random(random);
        Invite invite = founder.invite(network, key, false, LATER, 1);
        write(founder, new InviteIssued(invite));
        Author invitee = new Author(CRYPTO, random);
        all.add(invitee.join(invite, key));
        if (role != Role.MEMBER) {
            write(founder, new RoleSet(invitee.id, role, 1, List.of()));
        }
        return invitee;
    }

    /** @param value empty for a removal */
    private Entry state(Author author, Topic<?> topic, String key, long version, String value) {
        Map<String, String> fields = value.isEmpty() ? Map.of() : Map.of("n", value);
        return write(author, new Stated(topic.name(), topic.byOwners(), key, version, new TreeMap<>(fields)));
    }

    private Ledger ledgerOf(List<Entry> entries) {
        Ledger ledger = new Ledger(network, CRYPTO, new Author(CRYPTO, new Random(1)).id);
        List<Entry> open = new ArrayList<>(entries);
        // Looking at the view in between fills the caches that must be emptied again.
        boolean tookAny = true;
        while (tookAny) {
            tookAny = open.removeIf(entry ->
                    ledger.offer(entry).isTaken() && ledger.view().network().equals(network));
        }
        return ledger;
    }

    private List<Integer> values(Topic<Integer> topic) {
        Facts inOrder = ledgerOf(all).view().facts();
        for (int seed = 0; seed < 10; seed++) {
            List<Entry> shuffled = new ArrayList<>(all);
            Collections.shuffle(shuffled, new Random(seed));
            assertThat(ledgerOf(shuffled).view().facts()).as("seed %d", seed).isEqualTo(inOrder);
        }
        return inOrder.of(topic).stream().map(Fact::value).toList();
    }

    private List<Long> kept(Author author, long wallMillis) {
        return Checkpoints.next(ledgerOf(all), author.id, wallMillis).kept();
    }

    @Test
    void eachMemberHasItsOwnFactsUntilItLeaves() {
        Author member = member(Role.MEMBER);
        state(founder, OWN, "a", 1, "1");
        Entry old = state(member, OWN, "a", 1, "2");
        Entry current = state(member, OWN, "a", 2, "3");
        state(member, OWN, "b", 1, "not a number");
        assertThat(values(OWN)).containsExactlyInAnyOrder(1, 3);
        assertThat(values(SHARED)).isEmpty();
        assertThat(kept(member, LATER)).contains(current.sequence()).doesNotContain(old.sequence());

        write(member, new Left());
        assertThat(values(OWN)).containsExactly(1);
    }

    @Test
    void onlyOwnersDecideSharedFacts() {
        state(member(Role.MEMBER), SHARED, "a", 9, "1");
        state(member(Role.ADMIN), SHARED, "a", 9, "2");
        assertThat(values(SHARED)).isEmpty();

        Author owner = member(Role.OWNER);
        state(
                owner,
                SHARED,
                "a",
                ledgerOf(all)
                                .facts()
                                .history(new PublishedFacts.Slot("size", "a", null))
                                .nextVersion()
                        - 1,
                "3");
        write(owner, new Left());
        assertThat(values(SHARED)).containsExactly(3);
    }

    @Test
    void removalBeatsAConcurrentChangeAndOutlivesTheRemovedFact() {
        Author owner = member(Role.OWNER);
        state(founder, SHARED, "a", 1, "1");
        Entry removal = state(owner, SHARED, "a", 2, "");
        state(founder, SHARED, "a", 2, "2");
        assertThat(values(SHARED)).isEmpty();

        write(owner, Checkpoints.next(ledgerOf(all), owner.id, YEARS_LATER));
        assertThat(ledgerOf(all).feeds().counting(owner.id)).contains(removal);
        assertThat(values(SHARED)).isEmpty();
    }

    @Test
    void aDemotedOwnerKeepsWhatIsUpheldAndAddsNothing() {
        Author owner = member(Role.OWNER);
        Entry before = state(owner, SHARED, "a", 1, "1");
        write(founder, new RoleSet(owner.id, Role.MEMBER, 2, List.of(before.shortHash())));
        state(owner, SHARED, "b", 1, "2");
        assertThat(values(SHARED)).containsExactly(1);
    }

    @Test
    void aMemberStatesALimitedNumberOfFacts() {
        for (int n = 0; n <= LedgerLimits.MAX_OWN_FACTS; n++) {
            state(founder, OWN, "key" + n, 1, Integer.toString(n));
        }
        assertThat(ledgerOf(all).view().facts().of(OWN))
                .hasSize(LedgerLimits.MAX_OWN_FACTS)
                .noneMatch(fact -> fact.value() == LedgerLimits.MAX_OWN_FACTS);
    }

    @Test
    void theLargestFactFitsIntoAnEntry() {
        TreeMap<String, String> fields = new TreeMap<>();
        for (char name = 'a'; name < 'a' + 16; name++) {
            fields.put(String.valueOf(name), "x".repeat(42));
        }
        Entry entry = write(founder, new Stated("t".repeat(8), true, "k".repeat(24), Stated.MAX_VERSION, fields));
        assertThat(entry.wire().length).isLessThanOrEqualTo(LedgerLimits.MAX_ENTRY_BYTES);
        assertThatThrownBy(() -> new Stated("t".repeat(9), true, "k".repeat(24), 1, fields))
                .hasMessageContaining("720 characters");
        assertThatThrownBy(() -> state(founder, OWN, "line\nbreak", 1, "1")).hasMessageContaining("printable");
    }
}
