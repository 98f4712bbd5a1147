package dev.weft.agent.path;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.json.TunnelReportsJson;
import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import dev.weft.agent.world.Printed;
import dev.weft.controlplane.Endpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the manual promises about paths, case by case, in the world. */
class PathScenariosTest extends PathScenario {
    PathScenariosTest(@TempDir Path folder) {
        super(folder);
    }

    private void blockWireGuard(Node one, Node other) {
        List<Endpoint> ends = List.of(
                one.endpointOf(other).orElseThrow(), other.endpointOf(one).orElseThrow());
        world.drop((from, to) -> ends.contains(from) && ends.contains(to));
    }

    private static String relayOf(Node node, Node other) {
        return Objects.requireNonNull(Shown.by(node).tunnel(other).relay()).name();
    }

    /** In its own row of the map of tunnels, which it also gives to the others. */
    private static boolean tellsOfARelay(Node node, Node other) {
        Shown shown = Shown.by(node);
        String own = shown.member(node).orElseThrow().id();
        String peer = shown.member(other).orElseThrow().id();
        return node.ask(agent -> agent.get("/v1/tunnels", TunnelReportsJson.class)).reports().stream()
                .anyMatch(report -> report.id().equals(own) && report.relays().containsKey(peer));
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
        List<String> changes = changesOf(home);

        assertThat(shownWithin(
                        ofMinutes(10),
                        () -> Stream.of(hub, home)
                                .map(Shown::by)
                                .anyMatch(shown -> !shown.status(phone).equals("alive")
                                        || !shown.tunnel(phone).state().equals("up"))))
                .isFalse();

        assertThat(world.lostPings(home, phone, ofSeconds(1))).isZero();
        assertThat(changes).isEmpty();
    }

    @Test
    void brokenPathGivesWayToTheRelayAndIsTakenAgainWithoutLoss() {
        add("hub", Kind.PUBLIC, RELAY);
        Node one = add("one", Kind.EASY);
        Node two = add("two", Kind.EASY);

        blockWireGuard(one, two);
        assertThat(world.reaches(one, two, ofSeconds(15))).isTrue();
        assertShown(one, two, "relayed");

        world.lose(0);
        assertThat(world.lostPings(one, two, ofSeconds(20))).isZero();
        assertShown(one, two, "up");
        assertThat(Shown.by(one).tunnel(two).account()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void relayThatFailsIsReplacedWithinTenSeconds(boolean vanishes) {
        List<Node> relays = List.of(add("first", Kind.PUBLIC, RELAY), add("second", Kind.PUBLIC, RELAY));
        Node one = add("one", Kind.SYMMETRIC);
        Node two = add("two", Kind.SYMMETRIC);
        assertThat(world.lostPings(one, two, ofSeconds(3))).isZero();
        String name = relayOf(one, two);
        Node used = relays.stream()
                .filter(relay -> relay.toString().equals(name))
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
        assertThat(shownWithin(ofSeconds(60), () -> tellsOfARelay(two, one))).isFalse();
        assertThat(world.reaches(two, one, ofSeconds(5))).isFalse();

        add("second", Kind.PUBLIC, RELAY);
        assertThat(shownWithin(ofSeconds(60), () -> tellsOfARelay(two, one))).isTrue();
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
        assertThat(relayOf(one, two)).isEqualTo(second.toString());
    }

    @Test
    void busyTunnelMovesToACableAndBack() {
        add("hub", Kind.PUBLIC);
        Node server = add("server", Kind.PORT_FORWARD);
        Node laptop = add("laptop", Kind.SYMMETRIC);

        laptop.plug(server.place());
        assertThat(world.lostPings(laptop, server, ofSeconds(10))).isLessThan(3);
        assertThat(laptop.endpointOf(server)).contains(Endpoint.parse("192.168.1.101:51820"));
        assertThat(laptop.kernel().filterTables()).singleElement().asString().endsWith(".addresses");

        laptop.unplug(server.place());
        assertThat(world.reaches(laptop, server, ofSeconds(5))).isTrue();
    }

    @Test
    void lanThatOnlyLooksBetterCostsAFewShortStalls() {
        add("hub", Kind.PUBLIC, RELAY);
        Node one = add("one", Kind.EASY);
        one.place().isolateClients();
        Node two = join("two", one.place(), NO_RELAY);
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
        Node laptop = join("laptop", world.place(Kind.EASY), NO_RELAY);
        assertThat(world.within(
                        ofSeconds(2), () -> laptop.kernel().filterTables().contains("weft_wg0.punch")))
                .isTrue();

        laptop.kernel().type("nft delete table inet weft_wg0.punch");
        assertThat(laptop.weft("plan")).contains("set the table inet weft_wg0.punch of nftables");
        assertThat(world.within(
                        ofSeconds(2), () -> laptop.kernel().filterTables().contains("weft_wg0.punch")))
                .isTrue();

        laptop.stopAgent();
        assertThat(laptop.kernel().filterTables()).singleElement().asString().endsWith(".addresses");
    }

    @Test
    void machineWithoutNftStillConnects() {
        add("hub", Kind.PUBLIC);
        Node home = add("home", Kind.EASY);
        Node laptop = join("laptop", world.place(Kind.EASY), NO_RELAY);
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

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 0"})
    void tunnelOutlivesAClockThatWasAheadAndIsPutRight(int wrong, int right) {
        List<Node> pair = List.of(add("one", Kind.PUBLIC), add("two", Kind.PUBLIC));
        pair.get(wrong).setClock(Duration.ofHours(3));
        assertThat(world.lostPings(pair.get(wrong), pair.get(right), ofMinutes(3)))
                .isLessThanOrEqualTo(1);

        pair.get(wrong).setClock(Duration.ZERO);

        assertThat(world.lostPings(pair.get(wrong), pair.get(right), ofMinutes(7)))
                .isLessThanOrEqualTo(1);
    }

    @Test
    void newKeyCostsLessThanASecond() {
        Node one = add("one", Kind.PUBLIC);
        Node two = add("two", Kind.EASY);
        for (Node node : List.of(one, two, one, two)) {
            AtomicInteger lost = new AtomicInteger(50);
            // The pings go on while the command runs.
            for (int ping = 0; ping < 50; ping++) {
                world.after(100L * ping, () -> one.ping(two, lost::decrementAndGet));
            }
            node.weft("rotate-key");
            world.run(ofSeconds(5));
            assertThat(lost.get()).isLessThan(10);
        }
    }

    @Test
    void userIsToldWhatWasTriedAndWhatComesNext() {
        add("hub", Kind.DUAL_STACK);
        add("other", Kind.PUBLIC);
        Node home = add("home", Kind.EASY);
        Node modern = add("modern", Kind.IPV6_ONLY);
        Node laptop = add("laptop", Kind.SYMMETRIC);

        assertThat(Shown.by(laptop).tunnel(home).account())
                .containsExactly(
                        "198.18.0.5:51820 has not answered.",
                        "192.168.1.101:51820 has not answered, and can only from within its own network.",
                        "This machine is seen at a different port by each peer, so a direct path needs a port forward at one end.",
                        "Next: its endpoints are tried in turn; no other member offers a relay.");
        assertThat(Shown.by(laptop).tunnel(modern).account().get(0))
                .endsWith("cannot be tried, since this machine has no route there.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sleeperNeedsATokenOrAnAddressWhenTheOnlyMemberInReachWasReplaced(boolean getsToken) {
        Node owner = add("owner", Kind.PUBLIC);
        Node server = add("server", Kind.PUBLIC);
        Node laptop = add("laptop", Kind.EASY);
        laptop.sleep();
        Node successor = replace(server, world.place(Kind.PUBLIC));
        world.run(ofSeconds(15));
        owner.moveTo(world.place(Kind.EASY));
        world.run(ofMinutes(5));

        laptop.wake();
        laptop.moveTo(world.place(Kind.EASY));
        assertThat(world.reaches(laptop, successor, ofMinutes(1)))
                .as("it knows only the former machine")
                .isFalse();

        Printed help = getsToken
                ? laptop.attempt(owner.weft("invite"), List.of("join", "-", "--no-start"))
                : laptop.attempt(
                        "", List.of("locate", "server", successor.address().getHostAddress()));
        assertThat(help.exitCode()).as(help::all).isZero();
        assertThat(world.reaches(laptop, successor, ofMinutes(1))).isTrue();
    }
}
