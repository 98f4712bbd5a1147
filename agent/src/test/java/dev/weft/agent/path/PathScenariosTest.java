package dev.weft.agent.path;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.path.TunnelState.Status;
import dev.weft.agent.path.simulated.Kind;
import dev.weft.agent.path.simulated.Node;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.MemberStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the manual promises about paths, case by case, in the simulated network. */
class PathScenariosTest extends PathScenario {
    PathScenariosTest(@TempDir Path folder) {
        super(folder);
    }

    private void blockWireGuard(Node one, Node other) {
        List<Endpoint> ends = List.of(
                one.endpointOf(other).orElseThrow(), other.endpointOf(one).orElseThrow());
        world.drop((from, to) -> ends.contains(from) && ends.contains(to));
    }

    @Test
    void peersFollowANewAddressOfAMachineThatSendsNothing() {
        Node other = add("other", Kind.PUBLIC);
        Node server = add("server", Kind.PUBLIC);
        for (int move = 0; move < 3; move++) {
            server.moveTo(world.place(Kind.PUBLIC));
            assertThat(world.reaches(other, server, ofSeconds(1))).isTrue();
            world.run(ofSeconds(5));
        }
    }

    @Test
    void peerBehindANatFollowsAMoveWithoutARelay() {
        add("hub", Kind.PUBLIC);
        Node home = add("home", Kind.EASY);
        Node laptop = add("laptop", Kind.EASY);

        laptop.moveTo(world.place(Kind.EASY));

        assertThat(world.reaches(home, laptop, ofSeconds(15))).isTrue();
    }

    @Test
    void idleTunnelsKeepTheirNatsOpenAndNobodyIsAccused() {
        Node hub = add("hub", Kind.PUBLIC);
        Node home = add("home", Kind.DOUBLE);
        Node phone = add("phone", Kind.EASY, "metered = true\n");
        home.takeChanges();

        assertThat(world.within(
                        ofMinutes(10),
                        () -> Stream.of(hub, home)
                                .anyMatch(node -> !node.shows(phone, MemberStatus.ALIVE)
                                        || node.tunnelTo(phone).status() != Status.UP)))
                .isFalse();

        assertThat(world.lostPings(home, phone, ofSeconds(1))).isZero();
        assertThat(home.takeChanges()).isEmpty();
    }

    @Test
    void brokenPathGivesWayToTheRelayAndIsTakenAgainWithoutLoss() {
        add("hub", Kind.PUBLIC, RELAY);
        Node one = add("one", Kind.EASY);
        Node two = add("two", Kind.EASY);

        blockWireGuard(one, two);
        assertThat(world.reaches(one, two, ofSeconds(15))).isTrue();
        assertThat(one.tunnelTo(two).status()).isEqualTo(Status.RELAYED);

        world.lose(0);
        assertThat(world.lostPings(one, two, ofSeconds(20))).isZero();
        assertThat(one.tunnelTo(two).status()).isEqualTo(Status.UP);
        assertThat(one.tunnelTo(two).account()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void relayThatFailsIsReplacedWithinTenSeconds(boolean vanishes) {
        List<Node> relays = List.of(add("first", Kind.PUBLIC, RELAY), add("second", Kind.PUBLIC, RELAY));
        Node one = add("one", Kind.SYMMETRIC);
        Node two = add("two", Kind.SYMMETRIC);
        assertThat(world.lostPings(one, two, ofSeconds(3))).isZero();
        Node used = relays.stream()
                .filter(relay -> one.tunnelTo(two).relay().equals(Optional.of(relay.key())))
                .findFirst()
                .orElseThrow();

        if (vanishes) {
            used.cutPower();
        } else {
            used.dropForwarded();
        }

        assertThat(world.reaches(one, two, ofSeconds(10))).isTrue();
    }

    @Test
    void othersAreToldOfARelayOnlyIfItCarries() {
        add("hub", Kind.PUBLIC, RELAY).dropForwarded();
        Node one = add("one", Kind.SYMMETRIC);
        Node two = add("two", Kind.SYMMETRIC);
        two.killAgent();
        two.startAgent();
        assertThat(world.within(ofSeconds(60), () -> two.tellsOfARelayTo(one))).isFalse();
        assertThat(world.reaches(two, one, ofSeconds(5))).isFalse();

        add("second", Kind.PUBLIC, RELAY);
        assertThat(world.within(ofSeconds(60), () -> two.tellsOfARelayTo(one))).isTrue();
        assertThat(world.lostPings(two, one, ofSeconds(3))).isZero();
    }

    @Test
    void relayCarriesOnWhileAgentsAreDownAndStartAgain() {
        Node hub = add("hub", Kind.PUBLIC, RELAY);
        Node one = add("one", Kind.SYMMETRIC);
        Node two = add("two", Kind.SYMMETRIC);
        for (Node node : List.of(hub, two)) {
            node.killAgent();
            assertThat(world.lostPings(one, two, ofMinutes(4))).isZero();
            node.startAgent();
            assertThat(world.lostPings(one, two, ofSeconds(30))).isZero();
        }
    }

    @Test
    void tunnelIsNeverNestedInOneThatIsNestedItself() {
        Node first = add("first", Kind.PUBLIC, RELAY);
        Node one = add("one", Kind.SYMMETRIC);
        Node two = add("two", Kind.SYMMETRIC);
        Node second = add("second", Kind.PUBLIC, RELAY);

        blockWireGuard(one, first);
        assertThat(world.reaches(one, first, ofSeconds(20))).isTrue();
        world.lostPings(one, two, ofSeconds(20));

        assertThat(world.lostPings(one, two, ofSeconds(10))).isZero();
        assertThat(one.tunnelTo(two).relay()).contains(second.key());
    }

    @Test
    void busyTunnelMovesToACableAndBack() {
        add("hub", Kind.PUBLIC);
        Node server = add("server", Kind.PORT_FORWARD);
        Node laptop = add("laptop", Kind.SYMMETRIC);

        laptop.plug(server.place());
        assertThat(world.lostPings(laptop, server, ofSeconds(10))).isLessThan(3);
        assertThat(laptop.endpointOf(server)).contains(Endpoint.parse("192.168.1.101:51820"));
        assertThat(laptop.kernel().filterTables()).isEmpty();

        laptop.unplug(server.place());
        assertThat(world.reaches(laptop, server, ofSeconds(5))).isTrue();
    }

    @Test
    void lanThatOnlyLooksBetterCostsAFewShortStalls() {
        add("hub", Kind.PUBLIC, RELAY);
        Node one = add("one", Kind.EASY);
        one.place().isolateClients();
        Node two = world.add("two", one.place(), "");
        assertThat(world.reaches(one, two, ofSeconds(10))).isTrue();

        assertThat(world.lostPings(one, two, ofMinutes(6))).isLessThanOrEqualTo(2 * 4 * 5);
        assertThat(world.lostPings(one, two, ofMinutes(6))).isZero();
    }

    @Test
    void pairBeginsAgainAfterAnEarlyPacketHasTakenThePort() {
        add("hub", Kind.PUBLIC);
        Node home = add("home", Kind.ACCEPTING);
        Node laptop = add("laptop", Kind.ACCEPTING);

        laptop.moveTo(world.place(Kind.ACCEPTING));

        assertThat(world.reaches(home, laptop, ofMinutes(5))).isTrue();
    }

    @Test
    void tableForPunchingIsPlannedAndGoesWithTheAgent() {
        add("hub", Kind.PUBLIC);
        add("home", Kind.SYMMETRIC);
        Node laptop = world.add("laptop", Kind.EASY);
        assertThat(world.within(
                        ofSeconds(2), () -> !laptop.kernel().filterTables().isEmpty()))
                .isTrue();

        laptop.kernel().type("nft delete table inet weft_wg0.punch");
        assertThat(laptop.plan()).contains("set the table inet weft_wg0.punch of nftables");
        assertThat(world.within(
                        ofSeconds(2), () -> !laptop.kernel().filterTables().isEmpty()))
                .isTrue();

        laptop.stopAgent();
        assertThat(laptop.kernel().filterTables()).isEmpty();
    }

    @Test
    void machineWithoutNftStillConnects() {
        add("hub", Kind.PUBLIC);
        Node home = add("home", Kind.EASY);
        Node laptop = world.add("laptop", Kind.EASY);
        laptop.kernel().missingPrograms.add("nft");

        assertThat(world.reaches(laptop, home, ofSeconds(5))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"0, -1", "1, -1", "0, 1"})
    void tunnelOutlivesAClockThatIsSet(int which, int hours) {
        List<Node> pair = List.of(add("one", Kind.PUBLIC), add("two", Kind.PUBLIC));

        pair.get(which).setClock(Duration.ofHours(hours));

        assertThat(world.lostPings(pair.get(0), pair.get(1), ofMinutes(7))).isLessThanOrEqualTo(1);
    }

    @Test
    void newKeyCostsLessThanASecond() {
        Node one = add("one", Kind.PUBLIC);
        Node two = add("two", Kind.EASY);
        for (Node node : List.of(one, two, one, two)) {
            node.rotateKey();
            assertThat(world.lostPings(one, two, ofSeconds(5))).isLessThan(10);
        }
    }

    @Test
    void userIsToldWhatWasTriedAndWhatComesNext() {
        add("hub", Kind.DUAL_STACK);
        add("other", Kind.PUBLIC);
        Node home = add("home", Kind.EASY);
        Node modern = add("modern", Kind.IPV6_ONLY);
        Node laptop = add("laptop", Kind.SYMMETRIC);

        assertThat(laptop.tunnelTo(home).account())
                .containsExactly(
                        "198.18.0.5:51820 has not answered.",
                        "192.168.1.101:51820 has not answered, and can only from within its own network.",
                        "This machine is seen at a different port by each peer, so a direct path needs a port forward at one end.",
                        "Next: its endpoints are tried in turn; no other member offers a relay.");
        assertThat(laptop.tunnelTo(modern).account().get(0))
                .endsWith("cannot be tried, since this machine has no route there.");
    }

    @Test
    void sleeperNeedsATokenWhenTheOnlyMemberInReachWasReplaced() {
        Node owner = add("owner", Kind.PUBLIC);
        Node server = add("server", Kind.PUBLIC);
        Node laptop = add("laptop", Kind.EASY);
        laptop.sleep();
        Node successor = world.replace(server, world.place(Kind.PUBLIC));
        world.run(ofSeconds(15));
        owner.moveTo(world.place(Kind.EASY));
        world.run(ofMinutes(5));

        laptop.wake();
        laptop.moveTo(world.place(Kind.EASY));
        laptop.locate(successor);
        assertThat(world.reaches(laptop, successor, ofMinutes(1)))
                .as("it knows only the former key")
                .isFalse();

        laptop.takeTokenOf(owner);
        assertThat(world.reaches(laptop, successor, ofMinutes(1))).isTrue();
    }
}
