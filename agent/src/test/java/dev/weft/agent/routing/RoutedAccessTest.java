package dev.weft.agent.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.reconcile.Worlds;
import dev.weft.agent.testing.SampleFacts;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Facts;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Owners;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.PortSet;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.SignedText;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which offers count, and what the rules let into them. node1 is the founder, node2 the router, node3 a laptop. */
class RoutedAccessTest {
    private static final NodeId OWNER = Worlds.node(1);
    private static final NodeId ROUTER = Worlds.node(2);
    private static final NodeId LAPTOP = Worlds.node(3);
    private static final Offer LAN = offer("192.168.1.0/24");

    private Snapshot snapshot = founded();

    private static Snapshot founded() {
        View plain = Worlds.view(IntStream.of(1, 2, 3)
                .mapToObj(number -> Worlds.member(number, MemberStatus.ALIVE))
                .toArray(Member[]::new));
        Owners owners = new Owners(OWNER, List.of(OWNER), null, false, false, List.of());
        return Plain.snapshot(
                1,
                OWNER,
                Snapshot.Standing.MEMBER,
                new View(
                        plain.network(),
                        "lab",
                        plain.ipv4Range(),
                        plain.ipv6Range(),
                        plain.members(),
                        List.of(),
                        owners,
                        Facts.NONE,
                        Map.of()));
    }

    private static Offer offer(String range) {
        return new Offer(Ranges.parse(range), Ranges.parse(range), true);
    }

    private void offers(NodeId router, Offer offer) {
        snapshot = SampleFacts.withValue(snapshot, Offer.OFFERED, router, offer.key(), offer);
    }

    private void approves(NodeId router, Offer offer) {
        snapshot = SampleFacts.withValue(snapshot, Offer.APPROVED, OWNER, offer.approvalKey(router), offer);
    }

    private Topology topology(NodeId self) {
        return Topology.of(snapshot.view(), self, 0);
    }

    private String signed(String rules) {
        View view = snapshot.view();
        return SignedText.write(new Rulebook(view, List.of()).parse(rules, OWNER, view), view);
    }

    private Rulebook rulebook(String rules) {
        return new Rulebook(
                snapshot.view(), List.of(new AuthorRules(OWNER, RuleFile.parseSigned(signed(rules)), null)));
    }

    private static String text(PortSet ports) {
        return ports.isAll() ? "all" : ports.isEmpty() ? "none" : ports.toString();
    }

    @Test
    void anApprovalCoversOneRouterAndOneOffer() {
        approves(ROUTER, LAN);
        assertThat(topology(OWNER).routes()).as("nobody offers it").isEmpty();
        offers(LAPTOP, LAN);
        offers(ROUTER, new Offer(LAN.range(), LAN.lan(), false));
        assertThat(topology(OWNER).routes())
                .as("another router, and other terms")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.0/8",
                "10.86.3.0/24",
                "169.254.169.254",
                "127.0.0.0/8",
                "128.0.0.0/1",
                "fe80::/64",
                "fd00::/8"
            })
    void approvalCannotRouteTheMeshOrUnroutableRanges(String range) {
        offers(ROUTER, offer(range));
        approves(ROUTER, offer(range));
        assertThat(topology(OWNER).routes()).isEmpty();
    }

    @Test
    void routersOfOneRangeDoNotSendItToEachOther() {
        for (NodeId router : List.of(ROUTER, LAPTOP)) {
            offers(router, LAN);
            approves(router, LAN);
        }
        assertThat(topology(ROUTER).remoteRoutes()).isEmpty();
        assertThat(topology(OWNER).remoteRoutes().get(LAN.range())).hasSize(2);
    }

    @Test
    void anExitCannotSpeakForMembersOrGuests() {
        Topology topology = topology(LAPTOP);
        assertThat(topology.internet())
                .noneMatch(range -> Stream.concat(topology.mesh().stream(), topology.guestRanges().stream())
                        .anyMatch(range::overlaps));
        assertThat(Stream.of("1.1.1.1", "10.85.255.255", "10.87.0.0", "203.0.113.9", "2001:db8::1")
                        .map(IpPrefix::parse))
                .allMatch(host -> topology.internet().stream().anyMatch(range -> range.contains(host)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            allow node3 to node1                                        | all  | all  | all
            allow node3 to 192.168.1.20 port 445                        | 445  | none | all
            allow node1 to 192.168.1.0/24                               | none | none | all
            allow node3 to 192.168.0.0/16; deny node3 to 192.168.1.21   | all  | none | all
            allow node3 to node2                                        | none | none | none
            allow node3 to all port 22                                  | 22   | 22   | 22
            deny node3 to node2                                         | none | none | none
            allow node3 to route:exit port 443                          | all  | all  | 443
            allow node3 to 203.0.113.9                                  | all  | all  | all
            allow node3 to 44.0.0.9                                     | all  | all  | none
            allow node1 to 44.0.0.9                                     | all  | all  | none
            allow node1 to 44.0.0.9; allow all to route:exit            | all  | all  | all
            deny node3 to 44.0.0.9                                      | all  | all  | all
            deny node3 to 203.0.113.0/24                                | all  | all  | none
            allow node1 to node2; allow node3 to route:exit             | none | none | all
            """)
    void hostsBehindARouterInheritItsRestrictionsButNotItsRights(
            String rules, String nas, String neighbour, String internet) {
        Rulebook rulebook = rulebook(rules.replace("; ", "\n"));
        assertThat(Stream.of(
                                rulebook.behind(ROUTER, LAN, IpPrefix.parse("192.168.1.20")),
                                rulebook.behind(ROUTER, LAN, IpPrefix.parse("192.168.1.21")),
                                rulebook.behind(ROUTER, Offer.EXIT, IpPrefix.parse("203.0.113.9")))
                        .map(incoming -> text(incoming.from(LAPTOP))))
                .containsExactly(nas, neighbour, internet);
    }

    @Test
    void aLineAboutARangeClosesNoMember() {
        String rules = "allow node3 to FD00:1::/64 port 445/tcp\ndeny node3 to route:exit";
        assertThat(rulebook(rules).into(ROUTER).isFree()).isTrue();
        assertThat(new MemberNames(snapshot.view()).write(RuleFile.parseSigned(signed(rules))))
                .isEqualTo(rules.toLowerCase(Locale.ROOT) + "\ndefault allow\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            allow node3 to 192.168.1.5/24  | did you mean 192.168.1.0/24?
            allow node3 to 192.168.1/24    | not an address or a range
            allow node3 to 192.168.1.0/33  | not an address or a range
            deny node3 to 10.86.0.18       | rules name by name or tag
            allow node3 to 0.0.0.0/0        | route:exit
            allow 192.168.1.0/24 to node3  | name the router
            """)
    void aMistakenRangeIsExplained(String rule, String message) {
        assertThatThrownBy(() -> signed(rule)).hasMessageContaining(message);
    }

    @Test
    void aGuestHasItsTagsAndNotItsGatewaysRights() {
        Guest phone =
                new Guest("phone", Samples.key(9), 7, ROUTER, Instant.ofEpochSecond(100), List.of("visitors"), false);
        Guest twin = new Guest("twin", Samples.key(8), 7, ROUTER, null, List.of(), false);
        for (Guest guest : List.of(phone, twin)) {
            snapshot = SampleFacts.withValue(snapshot, Guest.TOPIC, OWNER, guest.name(), guest);
        }
        assertThat(text(rulebook("allow node2 to all\nallow tag:visitors to node3 port 80")
                        .into(LAPTOP)
                        .from(phone.id())))
                .isEqualTo("80");
        assertThat(topology(ROUTER).ownGuests()).as("one guest for an address").containsExactly(phone);
        assertThat(Topology.of(snapshot.view(), ROUTER, 100).guests()).isEmpty();
    }
}
