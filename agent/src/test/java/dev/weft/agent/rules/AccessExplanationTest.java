package dev.weft.agent.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.hosts.GivenNames;
import dev.weft.agent.hosts.NamedHost;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.routing.Resident;
import dev.weft.controlplane.rules.MemberFinder;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers that the rules alone do not decide. node2 is a router, an exit and the gateway of the guests. */
class AccessExplanationTest {
    private static final long NOW = 1_800_000_000;

    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
    private final int router = mesh.join("node2");
    private final int third = mesh.join("node3");

    private AccessJson explain(String from, String to) {
        Rulebook rulebook = new RulesInForce().at(mesh.view(), NOW * 1_000, 0);
        return new AccessExplanation(SampleLedger.snapshot(mesh.copy()), rulebook, from, to, Map.of(), null, NOW)
                .of(0, null);
    }

    private void addPhone(@Nullable Instant expires, boolean exit) {
        mesh.add(new Guest("phone", Samples.key(9), 7, mesh.id(router), expires, List.of(), exit));
    }

    private static void assertBlocked(AccessJson answer, String obstacle, String remedy) {
        assertThat(answer.allowed()).isFalse();
        assertThat(answer.obstacle()).contains(obstacle);
        assertThat(answer.wayOut()).contains(remedy);
    }

    @Test
    void expiredGuestNeitherReachesNorIsReached() {
        addPhone(Instant.ofEpochSecond(NOW + 1), false);
        assertThat(explain("phone", "node3").allowed()).isTrue();

        addPhone(Instant.ofEpochSecond(NOW), false);
        assertBlocked(explain("phone", "node3"), "has expired", "weft guest set phone --expires");
        assertBlocked(explain("node3", "phone"), "has expired", "weft guest set phone --expires");
    }

    @Test
    void orphanedGuestNeitherReachesNorIsReached() {
        addPhone(null, false);
        mesh.leave(router);

        assertBlocked(
                explain("phone", "node3"), "has been replaced or revoked, or has left", "weft guest renew phone --via");
        assertBlocked(
                explain("node3", "phone"), "has been replaced or revoked, or has left", "weft guest renew phone --via");
    }

    @Test
    void guestReachesTheInternetOnlyIfItsGatewayIsItsExit() {
        mesh.route(router, Offer.EXIT);
        mesh.route(third, Offer.EXIT);
        addPhone(null, false);
        assertBlocked(explain("phone", "44.0.0.9"), "uses no exit", "--via node2 --exit");

        addPhone(null, true);
        assertThat(explain("phone", "44.0.0.9").allowed()).isTrue();

        mesh.state(1, Offer.APPROVED, Offer.EXIT.approvalKey(mesh.id(router)), null);
        assertBlocked(explain("phone", "44.0.0.9"), "node2 is no approved exit", "weft exit approve node2");
    }

    /** node3 announces 198.18.0.4. */
    @ParameterizedTest
    @ValueSource(strings = {"198.18.0", "10.201.1"})
    void anAddressThatAMemberOnlyAnnouncesIsWarnedOfUntilTheRemedyIsSigned(String shownAs) {
        mesh.route(router, new Offer(Ranges.parse(shownAs + ".0/24"), Ranges.parse("198.18.0.0/24"), true));
        mesh.applyRules("deny node1 to node3");
        String remedy = "deny all to " + shownAs + ".4";

        assertThat(explain("node1", shownAs + ".4").allowed()).isTrue();
        assertThat(List.of("node3", shownAs + ".4"))
                .allSatisfy(to -> assertThat(explain("node1", to).caveats()).anyMatch(note -> note.contains(remedy)));
        assertThat(explain("node1", shownAs + ".20").caveats()).noneMatch(note -> note.contains("deny all"));

        mesh.applyRules("deny node1 to node3\n" + remedy);
        assertThat(explain("node1", shownAs + ".4").allowed()).isFalse();
        assertThat(explain("node1", "node3").caveats()).noneMatch(note -> note.contains("deny all"));
    }

    @Test
    void anAddressAtWhichTheRouterHasFoundAMemberNeedsTheConsentOfBothRules() {
        IpPrefix lan = Ranges.parse("198.18.0.0/24");
        mesh.route(router, new Offer(lan, lan, true));
        List<Resident> found = List.of(new Resident(mesh.id(third), Ranges.parse("198.18.0.4")));
        addPhone(null, false);
        mesh.applyRules("allow node1 to node3");

        mesh.state(third, Resident.TOPIC, "0", found);
        assertThat(explain("phone", "198.18.0.4").allowed())
                .as("only the router's word counts")
                .isTrue();

        mesh.state(router, Resident.TOPIC, "0", found);
        AccessJson refused = explain("phone", "198.18.0.4");
        assertThat(refused.allowed()).isFalse();
        assertThat(refused.wayOut()).endsWith("allow phone to node3");
        assertThat(explain("node1", "198.18.0.4").allowed()).isTrue();

        mesh.applyRules("allow node1 to node3\ndeny node1 to 198.18.0.0/24");
        assertThat(explain("node1", "198.18.0.4").allowed()).isFalse();
    }

    /** The router announces 198.18.0.3. */
    @ParameterizedTest
    @ValueSource(strings = {"198.18.0", "10.201.1"})
    void ownAddressOfARouterFollowsTheRulesOfTheMember(String shownAs) {
        mesh.route(router, new Offer(Ranges.parse(shownAs + ".0/24"), Ranges.parse("198.18.0.0/24"), true));

        mesh.applyRules("allow node1 to node2\nallow node3 to " + shownAs + ".0/24");
        assertThat(explain("node3", shownAs + ".20").allowed()).isTrue();
        assertThat(explain("node3", shownAs + ".3").allowed()).isFalse();

        assertThat(explain("node1", shownAs + ".20").allowed()).isFalse();
        assertThat(explain("node1", shownAs + ".3").allowed()).isTrue();
    }

    @Test
    void givenNameStandsForItsHostAlthoughAMemberHasTakenIt() {
        mesh.route(router, new Offer(Ranges.parse("192.168.1.0/24"), Ranges.parse("192.168.1.0/24"), true));
        mesh.state(1, GivenNames.TOPIC, "nas", new NamedHost("nas", GivenNames.addresses(List.of("192.168.1.20"))));
        mesh.announce(third, "nas");
        MemberFinder finder = MemberFinder.in(mesh.view());

        assertThat(explain("node1", "nas.weft").to()).isEqualTo("192.168.1.20");
        assertThatThrownBy(() -> finder.find("nas")).hasMessageContaining("has given to a host");
        assertThat(finder.find("nas-" + mesh.id(third).shortText())).isEqualTo(mesh.id(third));
    }
}
