package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.testing.SampleFacts;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 routes a network. Node 2 is a server, perhaps in that network, which the rules close to node 3. */
class MemberInLanTest {
    private static final String SERVER = "192.168.1.20";
    private static final String ELSEWHERE = "198.18.0.2";

    private final FakeKernel kernel = FakeKernel.withTwoNetworks();
    private TestAgent agent;
    private Member router;
    private Offer offer = Role.OWN_LAN;
    private long receivedBytes;

    @BeforeEach
    void start(@TempDir Path folder) {
        agent = new TestAgent(kernel.machine(), folder, Set.of());
        router = agent.snapshot.view().member(Role.SELF).orElseThrow();
    }

    private static Endpoint endpoint(String address) {
        return new Endpoint(Endpoint.parseAddress(address), 51_820);
    }

    private static Member announcing(int number, MemberStatus status, String address) {
        return LargeViews.current(Worlds.member(number, status, Worlds.key(number), endpoint(address)));
    }

    private Snapshot network(Member server, Member third) {
        return Role.owned(Worlds.withRules(
                Worlds.snapshot(1, router, server, third), 1, "deny " + Role.THIRD + " to " + Role.SECOND));
    }

    private Snapshot network(MemberStatus status, String address) {
        return network(announcing(2, status, address), announcing(3, MemberStatus.ALIVE, "198.18.0.3"));
    }

    private void serverAnnounces(MemberStatus status, String address) {
        agent.snapshot = Role.routing(network(status, address), Role.SELF, offer);
        agent.run(2);
    }

    /** WireGuard takes the source of each authentic packet as the peer's endpoint. */
    private void hear(int member, String address) {
        kernel.type("wg set wg0 peer " + Worlds.key(member) + " endpoint " + endpoint(address));
        receivedBytes += 1_000;
        kernel.setCounters("wg0", Worlds.key(member), Worlds.NOW_SECONDS, receivedBytes, 0);
        agent.run(1);
    }

    private void serverIsInTheLan() {
        serverAnnounces(MemberStatus.ALIVE, SERVER);
        hear(2, SERVER);
    }

    /** Whether the table has a chain for that address, and there a verdict of its own for node 3. */
    private boolean keepsThirdFrom(String address) {
        String table = kernel.table("weft_wg0");
        Matcher chain = Pattern.compile("daddr \\{? ?"
                        + Pattern.quote(Endpoint.parseAddress(address).getHostAddress())
                        + "\\b[^\\n]* goto (to\\d+_)incoming")
                .matcher(table);
        return chain.find()
                && Pattern.compile("map " + chain.group(1) + "senders4 \\{[^}]*10\\.86\\.1\\.19 : goto")
                        .matcher(table)
                        .find();
    }

    @ParameterizedTest
    @CsvSource({
        "192.168.1.0/24, 192.168.1.0/24, 192.168.1.20, 192.168.1.20",
        "10.201.1.0/24,  192.168.1.0/24, 192.168.1.20, 10.201.1.20",
        "fd00:1::/64,    fd00:1::/64,    fd00:1::20,   fd00:1::20"
    })
    void rulesOfAMemberHoldWhereItsTunnelEnds(String range, String lan, String address, String shownAs) {
        offer = new Offer(Ranges.parse(range), Ranges.parse(lan), true);
        serverAnnounces(MemberStatus.ALIVE, address);
        hear(2, address);

        assertThat(keepsThirdFrom(shownAs)).isTrue();
    }

    @Test
    void theyHoldFromTheFirstPassOfANewRoute() {
        agent.snapshot = network(MemberStatus.ALIVE, SERVER);
        agent.run(2);
        hear(2, SERVER);

        agent.snapshot = Role.routing(agent.snapshot, Role.SELF, offer);
        agent.passAtOnce();

        assertThat(keepsThirdFrom(SERVER)).isTrue();
    }

    @Test
    void aClaimClosesNothingThoughTheRouterTriesThatAddress() {
        serverAnnounces(MemberStatus.ALIVE, ELSEWHERE);
        hear(2, ELSEWHERE);
        serverAnnounces(MemberStatus.ALIVE, SERVER);
        kernel.type("wg set wg0 peer " + Worlds.key(2) + " endpoint " + endpoint(SERVER));
        agent.run(3);

        assertThat(kernel.table("weft_wg0")).isEmpty();
    }

    @Test
    void aGatewayThatTranslatesAMembersPacketsIsNotThatMember() {
        serverAnnounces(MemberStatus.ALIVE, ELSEWHERE);
        hear(2, "192.168.1.254");

        assertThat(kernel.table("weft_wg0")).isEmpty();
    }

    @Test
    void aMemberThatCopiesTheKeyAndAddressOfAnotherIsNotThere() {
        Member copy = LargeViews.current(Worlds.member(3, MemberStatus.ALIVE, Worlds.key(2), endpoint(SERVER)));
        Snapshot closingTheCopy = Worlds.withRules(
                Worlds.snapshot(1, router, announcing(2, MemberStatus.ALIVE, SERVER), copy),
                1,
                "allow " + Role.SELF + " to " + Role.THIRD);
        agent.snapshot = Role.routing(Role.owned(closingTheCopy), Role.SELF, offer);
        agent.run(2);
        hear(2, SERVER);

        assertThat(kernel.table("weft_wg0")).isEmpty();
    }

    @Test
    void anOpenMemberAtTheSameAddressOpensNothing() {
        agent.snapshot = Role.routing(
                network(announcing(2, MemberStatus.ALIVE, SERVER), announcing(3, MemberStatus.ALIVE, SERVER)),
                Role.SELF,
                offer);
        agent.run(2);
        hear(2, SERVER);
        hear(3, SERVER);

        assertThat(keepsThirdFrom(SERVER)).isTrue();
    }

    @Test
    void theyHoldWhileTheMemberIsOfflineOrGone() {
        serverIsInTheLan();

        for (MemberStatus status : List.of(MemberStatus.DEAD, MemberStatus.LEFT, MemberStatus.REVOKED)) {
            serverAnnounces(status, SERVER);
            assertThat(keepsThirdFrom(SERVER)).as("%s", status).isTrue();
        }
    }

    @Test
    void theyHoldUntilBothTheTunnelAndTheAnnouncementHaveMoved() {
        serverIsInTheLan();

        serverAnnounces(MemberStatus.ALIVE, ELSEWHERE);
        assertThat(keepsThirdFrom(SERVER)).as("only the announcement").isTrue();

        serverAnnounces(MemberStatus.ALIVE, SERVER);
        hear(2, ELSEWHERE);
        assertThat(keepsThirdFrom(SERVER)).as("only the tunnel").isTrue();

        serverAnnounces(MemberStatus.ALIVE, ELSEWHERE);
        assertThat(kernel.table("weft_wg0")).isEmpty();
    }

    @Test
    void aRebootedRouterGoesByWhatItHasStated() {
        agent.snapshot = SampleFacts.with(
                Role.routing(network(MemberStatus.DEAD, SERVER), Role.SELF, offer),
                new Topic<String>("residents", false, text -> Map.of(), (key, fields) -> key),
                Role.SELF,
                "2",
                Map.of("members", Role.SECOND + "@" + SERVER));
        agent.passAtOnce();

        assertThat(keepsThirdFrom(SERVER)).isTrue();
    }
}
