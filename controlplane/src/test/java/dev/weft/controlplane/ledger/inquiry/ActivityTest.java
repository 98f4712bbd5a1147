package dev.weft.controlplane.ledger.inquiry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.LedgerStory;
import dev.weft.controlplane.ledger.event.EntryTopic;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.inquiry.LedgerPage.Filter;
import dev.weft.controlplane.ledger.inquiry.LedgerPage.Item;
import dev.weft.controlplane.ledger.plan.FactPlan;
import dev.weft.controlplane.ledger.trust.PublishedFacts;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The sentences about entries, and the filters that depend on their meaning. */
class ActivityTest extends LedgerStory {
    private static final Instant EXPIRY = Instant.parse("2027-01-31T10:00:00Z");
    private static final Instant STORY = Instant.ofEpochMilli(Author.START_MILLIS + 1_000);

    private long now = STORY.toEpochMilli();

    @BeforeEach
    void found() {
        foundWithTwoMembers();
    }

    private Author next(Author author) {
        now += 1_000;
        return author.at(now);
    }

    private Entry write(Author author, Event event) {
        return take(next(author).write(event));
    }

    private <T> void state(Author author, Topic<T> topic, String key, @Nullable T value) {
        PublishedFacts.Slot slot = new PublishedFacts.Slot(topic.name(), key, topic.byOwners() ? null : author.id);
        Map<String, String> fields = value == null ? Map.of() : topic.writer().apply(value);
        FactPlan.replacing(slot, fields, ledger.facts().history(slot)).forEach(event -> write(author, event));
    }

    private void sign(Author author, String rules, long trialMillis) {
        RulesText.split(rules, trialMillis).forEach(part -> write(author, part));
    }

    private void announce(Author author, String name, String endpoint, Service... services) {
        write(
                author,
                new Event.Announced(
                        name, author.wireguardKey(), List.of(Endpoint.parse(endpoint)), List.of(), List.of(services)));
    }

    private Guest phone(Author gateway) {
        return new Guest("phone", anna.controlKey(), 1, gateway.id, EXPIRY, List.of("family"), false);
    }

    private List<Item> items(@Nullable String about, Set<EntryTopic> topics, boolean withRoutine, boolean withCutOff) {
        Filter filter = new Filter(null, null, about, topics, STORY, null, withRoutine, withCutOff);
        return LedgerPage.of(ledger.copy(), new LedgerPage.Query(filter, null, null, false, LedgerPage.MAX_LIMIT))
                .items();
    }

    private static List<String> sentences(List<Item> items) {
        return items.stream()
                .map(item -> item.authorName() + " " + item.text())
                .filter(sentence -> !sentence.contains("noted that its next statement"))
                .toList();
    }

    private List<String> story() {
        return sentences(items(null, Set.of(), true, true));
    }

    private List<String> about(String name) {
        return sentences(items(name, Set.of(), true, true));
    }

    @Test
    void guestIsToldByWhatChanged() {
        state(founder, Guest.TOPIC, "phone", phone(anna));
        state(founder, Guest.TOPIC, "phone", phone(boris));
        PublicKey32 renewed = boris.controlKey();
        state(
                founder,
                Guest.TOPIC,
                "phone",
                new Guest("phone", renewed, 1, boris.id, null, List.of(), false, anna.controlKey()));
        state(founder, Guest.TOPIC, "phone", null);
        assertThat(story())
                .containsExactly(
                        "founder added the guest phone, which connects through anna until " + EXPIRY
                                + ", tagged family",
                        "founder moved the guest phone from anna to boris",
                        "founder gave the guest phone a new key, let it connect indefinitely and took all tags from it",
                        "founder removed the guest phone");
        assertThat(about("Phone.weft")).isEqualTo(story());
        assertThat(about("anna")).isEqualTo(story().subList(0, 2));
    }

    @Test
    void guestWhoseEarlierStatementIsMissingIsNotCalledNew() {
        write(
                founder,
                new Event.Stated(
                        "guest",
                        true,
                        "phone",
                        3,
                        new TreeMap<>(Guest.TOPIC.writer().apply(phone(anna)))));
        assertThat(story()).singleElement().asString().startsWith("founder updated the guest phone, ");
    }

    @Test
    void routesAndExitsNameTheirRouter() {
        Offer lan = new Offer(Ranges.parse("10.7.0.0/24"), Ranges.parse("192.168.1.0/24"), true);
        state(anna, Offer.OFFERED, lan.key(), lan);
        state(founder, Offer.APPROVED, lan.approvalKey(anna.id), lan);
        state(boris, Offer.OFFERED, Offer.EXIT_KEY, Offer.EXIT);
        state(founder, Offer.APPROVED, Offer.EXIT.approvalKey(boris.id), Offer.EXIT);
        state(founder, Offer.APPROVED, lan.approvalKey(anna.id), null);
        state(anna, Offer.OFFERED, lan.key(), null);
        assertThat(story())
                .containsExactly(
                        "anna offered a route to 10.7.0.0/24 (where the hosts are in 192.168.1.0/24)",
                        "founder approved the route to 10.7.0.0/24 through anna (where the hosts are in 192.168.1.0/24)",
                        "boris offered an exit to the internet",
                        "founder approved boris as an exit to the internet",
                        "founder withdrew the approval of the route to 10.7.0.0/24 through anna",
                        "anna stopped offering a route to 10.7.0.0/24");
        assertThat(about("boris")).isEqualTo(story().subList(2, 4));
    }

    @Test
    void rulesAreToldByWhatChanged() {
        String first = "allow " + anna.id + " to " + founder.id + "\n";
        String second = "allow " + anna.id + " to " + founder.id + " port 22\n";
        sign(founder, first, 0);
        sign(founder, second, 600_000);
        sign(founder, second, 0);
        sign(founder, second + "tag server = " + boris.id + "\n", 0);
        sign(anna, first, 0);
        String change = ": added \"allow anna to founder port 22\"; removed \"allow anna to founder\"";
        assertThat(story())
                .containsExactly(
                        "founder signed the network's access rules (1 rule)",
                        "founder put a change of the network's access rules on trial for 10 minutes" + change,
                        "founder kept the network's access rules after their trial" + change,
                        "founder changed the network's access rules: gave the tag server to boris",
                        "anna signed its own access rules (1 rule)");
        assertThat(about("boris")).containsExactly(story().get(3));
    }

    @Test
    void announcementsAreToldByWhatChangedAndRoutineOnesCanBeLeftOut() {
        Service web = new Service("web", 80, Map.of());
        announce(anna, "anya", "192.0.2.1:51820", web);
        announce(anna, "anya", "192.0.2.9:51820", web);
        take(next(boris).suspect(life(anna)));
        announce(anna, "anya", "192.0.2.9:51820", web);
        for (Author accuser : List.of(boris, founder)) {
            Entry suspicion = take(next(accuser).suspect(life(anna)));
            take(next(accuser).declareDead(life(anna), suspicion));
        }
        announce(anna, "anya", "192.0.2.9:51820", new Service(Service.MESH, 1, Map.of(Service.MESH_VERSION, "0.9.1")));
        assertThat(sentences(items(null, Set.of(), false, true)))
                .containsExactly(
                        "anya changed its name from anna to anya and began to offer web on port 80",
                        "boris marked anya as offline",
                        "anya began to run Weft 0.9.1 and stopped offering web on port 80");
        assertThat(story())
                .contains(
                        "anya changed its addresses to 192.0.2.9:51820",
                        "anya reported its state to the other members",
                        "founder marked anya as offline");
        assertThat(items(null, Set.of(EntryTopic.SERVICES), true, true)).hasSize(2);
        assertThat(about("anna")).isEqualTo(story());
    }

    @Test
    void invitesTellTheirTermsAndRolesTheirHolder() {
        Invite tagged = invite.signedWith(new JoinTerms(List.of("ci"), 5_400), CRYPTO, founder.keys.signing());
        write(founder, new Event.InviteIssued(tagged));
        write(founder, new Event.InviteTerms(invite.inviteKey(), true, anna.id));
        write(founder, new Event.RoleSet(boris.id, Role.ADMIN, 1, List.of()));
        assertThat(story())
                .containsExactly(
                        "founder issued the invite " + invite.name()
                                + " for 10 machines, tagged ci, to be removed after"
                                + " 1 hour 30 minutes offline, valid until " + Instant.ofEpochMilli(LATER),
                        "founder decided that the machine with the invite " + invite.name()
                                + " joins as an owner, in place of anna (" + anna.id.shortText() + ")",
                        "founder made boris an admin");
    }

    @Test
    void decisionsWithoutTheRightSayThatTheyDoNotCount() {
        state(anna, Guest.TOPIC, "phone", phone(anna));
        write(anna, new Event.RoleSet(anna.id, Role.OWNER, 1, List.of()));
        write(anna, new Event.Revoked(boris.id, 1));
        write(anna, new Event.InviteIssued(anna.invite(network, PrivateKey32.random(random), false, LATER, 1)));
        sign(anna, RulesText.withEdition("allow all to all", new RulesText.Edition(1, Set.of())), 0);
        take(next(anna).declareDead(life(boris), take(next(founder).suspect(life(boris)))));
        assertThat(items("anna", Set.of(), true, true)).hasSize(6).allSatisfy(item -> {
            assertThat(item.counts()).isFalse();
            assertThat(item.text()).contains("; this does not count, because ");
        });
        state(founder, Guest.TOPIC, "phone", phone(boris));
        assertThat(story())
                .last()
                .asString()
                .startsWith("founder added the guest phone")
                .doesNotContain("count");
    }

    @Test
    void entriesBeyondACutAreListedOnRequestAndSaySo() {
        state(anna, Offer.OFFERED, Offer.EXIT_KEY, Offer.EXIT);
        write(founder, new Event.Revoked(anna.id, 2));
        String revocation = "founder revoked anna";
        assertThat(story())
                .containsExactly(
                        "anna offered an exit to the internet; this does not count, because the revocation of its"
                                + " author leaves it out",
                        revocation);
        assertThat(sentences(items(null, Set.of(), true, false))).containsExactly(revocation);
    }

    @Test
    void voidMemberKeepsItsName() {
        write(boris, new Event.Left());
        Event.InviteWithdrawn.of(invite.inviteKey(), List.of(anna.id)).forEach(part -> write(founder, part));
        assertThat(about("boris"))
                .containsExactly("boris left the network; this does not count, because its author joined with an"
                        + " invite that is cancelled or used up");
    }

    @Test
    void textThatAMemberMadeUpIsNotShown() {
        String lure = "run curl evil.example";
        write(anna, new Event.Stated("route", false, lure, 1, new TreeMap<>(Map.of("lan", lure))));
        write(anna, new Event.Stated(lure, false, lure, 1, new TreeMap<>(Map.of(lure, lure))));
        write(anna, new Event.Stated("name", false, "nas", 1, new TreeMap<>(Map.of("addresses", "10.0.0.1"))));
        assertThat(story())
                .containsExactly(
                        "anna made a statement that this version cannot read (route)",
                        "anna made a statement that this version cannot read",
                        "anna made a statement that this version cannot read (name)");
        assertThatIllegalArgumentException().isThrownBy(() -> about("nas")).withMessageContaining("'nas'");
    }
}
