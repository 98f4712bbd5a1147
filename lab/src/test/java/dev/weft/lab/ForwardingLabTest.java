package dev.weft.lab;

import static dev.weft.lab.ForwardingDraw.PLAIN;
import static dev.weft.lab.ForwardingLab.EXIT;
import static dev.weft.lab.ForwardingLab.FAR_HOST;
import static dev.weft.lab.ForwardingLab.INTERNET;
import static dev.weft.lab.ForwardingLab.ROUTER;
import static dev.weft.lab.ForwardingLab.USER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.lab.ForwardingDraw.Host;
import dev.weft.lab.ForwardingDraw.Terms;
import dev.weft.lab.ForwardingDraw.Uplinks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Routes and exits on hosts that get in their way. */
@Tag("lab")
@Timeout(180)
class ForwardingLabTest {
    private static final String NAS = "192.168.1.20";
    private static final String LAN = "192.168.1.0/24";

    private static ForwardingLab lab;

    @BeforeAll
    static void begin(@TempDir Path scratch) throws IOException {
        lab = new ForwardingLab("forwarding", scratch);
    }

    @AfterAll
    static void end() {
        lab.close();
    }

    private static void await(String what, BooleanSupplier condition) {
        lab.network.await(USER, what, condition);
    }

    private static void awaitConnection(int from, String host) {
        await("node" + from + " reaches " + host, () -> lab.connects(from, host));
    }

    @Test
    void anExitThatTheRulesCloseIsNotShownAsWorking() {
        lab.setUp(PLAIN.usingExit("allow node2 to route:exit", "default allow"));
        await("the exit refuses", () -> !lab.connects(USER, INTERNET));

        assertThat(lab.state(USER, "exit")).isEqualTo(RoutesJson.BLOCKED);
        assertThat(lab.network.weft(USER, "status").replaceAll("\\s+", " "))
                .contains("nothing reaches the internet", "the access rules")
                .doesNotContain("leaves at");
    }

    @Test
    void theSecondExitTakesOverFromOneThatHasLostItsUplink() {
        lab.setUp(PLAIN.with(Host.PLAIN, Host.PLAIN.with(Uplinks.SECOND), Host.PLAIN));
        new LabRouting(lab.network).offer(ROUTER, "exit", true);
        try {
            for (Uplinks lost : List.of(Uplinks.NONE, Uplinks.UNPLUGGED_SECOND_AND_FIRST)) {
                lab.setUp(EXIT, Host.PLAIN.with(Uplinks.SECOND));
                lab.network.weft(USER, "exit", "use", "node3");
                await("the first exit carries", () -> lab.findings(USER).contains("exit-in-use"));
                awaitConnection(USER, INTERNET);
                lab.network.weft(USER, "exit", "use", "node3", "node2");

                long start = System.nanoTime();
                lab.setUp(EXIT, Host.PLAIN.with(lost));
                await(
                        "a ping passes again",
                        () -> lab.network
                                        .lab
                                        .attempt(USER, List.of("ping", "-c1", "-W0.3", INTERNET))
                                        .exitCode()
                                == 0);
                Duration took = Duration.ofNanos(System.nanoTime() - start);

                Figures.report("from an exit's lost uplink (" + lost + ") to a ping through the next: "
                        + took.toMillis() + " ms");
                assertThat(took).isLessThan(Duration.ofSeconds(10));
                assertThat(lab.connects(USER, INTERNET)).isTrue();
                assertThat(lab.sites.sh(EXIT, "weft doctor || true")).contains("[way-blocked]");
            }
        } finally {
            lab.network.weft(ROUTER, "exit", "remove");
        }
    }

    @Test
    void repliesGetPastARuleBySource() {
        lab.setUp(PLAIN.with(Host.PLAIN.withRule("from " + LAN, 100), Host.PLAIN, Host.PLAIN));

        awaitConnection(USER, NAS);
        awaitConnection(USER, "192.168.1.2");
    }

    @Test
    void aRuleThatNothingGetsAheadOfIsNamedAndLeaksNothing() {
        lab.setUp(PLAIN.with(Host.PLAIN.withRule("from " + LAN, 0), Host.PLAIN, Host.PLAIN.withRule("all", 0)));
        lab.leaked();

        await(
                "both routes are blocked",
                () -> lab.state(EXIT, LAN).equals(RoutesJson.BLOCKED)
                        && lab.state(USER, "192.168.7.0/24").equals(RoutesJson.BLOCKED));
        assertThat(List.of(
                        lab.connects(EXIT, NAS),
                        lab.explain(EXIT, NAS).allowed(),
                        lab.connects(USER, FAR_HOST),
                        lab.explain(USER, FAR_HOST).allowed()))
                .containsOnly(false);
        assertThat(List.of(USER, ROUTER)).allMatch(node -> lab.findings(node).contains("way-blocked"));
        assertThat(lab.leaked()).isZero();
    }

    @Test
    void anExitThatIsChosenAfterARouteGetsAheadOfAnotherVpnToo() {
        ForwardingDraw behindVpn = PLAIN.with(Host.PLAIN, Host.PLAIN, Host.PLAIN.withRule("all", 100));
        lab.setUp(behindVpn);
        awaitConnection(USER, lab.atSite(20));

        lab.setUp(behindVpn.usingExit());
        lab.leaked();

        awaitConnection(USER, INTERNET);
        assertThat(lab.leaked()).isZero();
    }

    @Test
    void aRouterReachesItsOwnSiteUnderTheMappedRange() {
        lab.setUp(PLAIN.with(Terms.MAPPED, false, false));
        lab.leaked();

        awaitConnection(ROUTER, "10.201.1.20");
        assertThat(lab.leaked()).isZero();
    }

    @Test
    void aGivenNameLeadsHomeFromAHotelWithTheSameRange() {
        lab.setUp(PLAIN.with(Terms.MASQUERADE, false, true));
        await("the hotel's range wins", () -> lab.state(USER, LAN).equals(RoutesJson.LOCAL));
        lab.leaked();

        awaitConnection(USER, "nas.weft");
        assertThat(lab.leaked()).isZero();
        lab.sites.sh(USER, "ping -c 1 -w 5 192.168.1.21");

        lab.sites.sh(USER, "ip route add 198.51.100.0/24 via " + NAS);
        await(
                "the name does not lead to the hotel's gateway",
                () -> lab.sites.sh(USER, "grep -c nas.weft /etc/hosts || true").startsWith("0"));
        lab.sites.sh(USER, "ip route delete 198.51.100.0/24 dev lan0");
    }

    @Test
    void discoveryStaysInTheLocalNetworkBesideAnExit() {
        lab.setUp(PLAIN.usingExit());
        awaitConnection(USER, INTERNET);
        PacketCounter local = PacketCounter.leaving(lab.sites, USER, "oifname eth0 udp dport 7100");

        for (String group : List.of("224.0.0.251", "239.255.255.250", "255.255.255.255")) {
            lab.sites.sh(USER, """
                    perl -MIO::Socket::INET -e 'IO::Socket::INET->new(Proto => "udp", Broadcast => 1)
                      ->send("who is there", 0, pack_sockaddr_in(7100, inet_aton shift))' %s
                    """.formatted(group));
            assertThat(local.take()).as(group).isPositive();
        }
    }

    @Test
    void anUploadPassesANarrowLinkBehindTheSitesGateway() {
        lab.setUp(PLAIN.with(Terms.MASQUERADE, true, false));
        // The gateway's address, from which its complaint comes, must not be one that the tunnel accepts anyway.
        lab.network.weft(USER, "route", "decline", "192.168.1.0/24");
        lab.network.settle(List.of(USER));

        awaitConnection(USER, FAR_HOST);
    }
}
