package dev.weft.agent.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.Inet6Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One tunnel of a laptop, in virtual time. */
class BetterPathTest {
    private static final Endpoint OUTER = Endpoint.parse("203.0.113.7:41820");
    private static final Endpoint LAN = Endpoint.parse("192.168.1.2:51820");
    private static final Link MOBILE = link("wwan0", "100.64.0.2/30");
    private static final Link CABLE = link("eth0", "192.168.1.3/24");
    private static final PublicKey32 KEY = PublicKey32.fromBytes(new byte[PublicKey32.BYTES]);
    private static final int HOUR = 3_600;

    private final BetterPath path = new BetterPath();
    private Uplinks uplinks = uplinks(MOBILE);
    private List<Endpoint> announced = List.of(OUTER, LAN);
    private List<Endpoint> own = List.of();
    private Set<Endpoint> open = Set.of(OUTER, LAN);
    private Endpoint endpoint = OUTER;
    private long receivedBytes;
    private long nowMillis;
    private int lookups;

    @Test
    void aTunnelMovesToTheLanOnceAndThenCostsNothing() {
        assertThat(plugIn(HOUR)).containsExactly("0 try " + LAN);

        lookups = 0;
        assertThat(run(HOUR)).isEmpty();
        assertThat(lookups).isZero();
        assertThat(path.dueMillis()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aClosedLanIsGivenUpUntilTheCableIsPluggedInAgain() {
        open = Set.of(OUTER);
        assertThat(plugIn(HOUR)).containsExactly("0 try " + LAN, "3 try " + OUTER, "33 try " + LAN, "333 try " + LAN);
        assertThat(path.dueMillis()).isEqualTo(Long.MAX_VALUE);

        uplinks = uplinks(CABLE, MOBILE);
        assertThat(run(HOUR)).as("after an unrelated change of the network").isEmpty();
        assertThat(plugIn(1)).containsExactly("0 try " + LAN);
    }

    @Test
    void aPeerThatKeepsDrawingTheTunnelBackDoesNotMakeItFlap() {
        List<String> moves = plugIn(10);
        for (int round = 0; round < 400; round++) {
            endpoint = OUTER;
            moves.addAll(run(10));
        }
        assertThat(moves).hasSize(4);

        endpoint = LAN;
        run(HOUR);
        endpoint = OUTER;
        assertThat(run(HOUR)).as("after a long stay").containsExactly("3 try " + LAN);
    }

    @Test
    void anotherHomeWithTheSameRangeIsNotTried() {
        uplinks = uplinks(CABLE);
        assertThat(run(HOUR)).isEmpty();
    }

    @Test
    void aRouterTriesAnAddressInDoubtFourTimes() {
        uplinks = uplinks(CABLE);
        open = Set.of(OUTER);
        path.doubt(List.of(LAN));

        assertThat(run(HOUR)).containsExactly("0 try " + LAN, "3 try " + LAN, "33 try " + LAN, "333 try " + LAN);
        path.doubt(List.of(LAN));
        assertThat(path.dueMillis()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aPeerBehindTheSameRouterIsTried() {
        uplinks = uplinks(CABLE);
        own = List.of(new Endpoint(OUTER.address(), 51820));
        assertThat(run(HOUR)).containsExactly("3 try " + LAN);
    }

    @Test
    void anAgentThatStartsWithBothLinksTriesTheLan() {
        uplinks = uplinks(CABLE, MOBILE);
        assertThat(run(HOUR)).containsExactly("3 try " + LAN);
    }

    @Test
    void aPeerThatComesIntoTheLanGoesFirst() {
        uplinks = uplinks(CABLE);
        announced = List.of(OUTER);
        run(10);
        announced = List.of(OUTER, LAN);
        assertThat(run(HOUR)).containsExactly("3 try " + LAN);
    }

    @Test
    void aDistantPeerMovesToThePreferredUplinkEvenIfItHasOurAddress() {
        announced = List.of(OUTER, Endpoint.parse("192.168.1.3:51820"));
        assertThat(plugIn(HOUR)).containsExactly("0 try " + OUTER);
    }

    @Test
    void withoutTheCableTheTunnelReturnsToItsFormerEndpoint() {
        announced = List.of(Endpoint.parse("192.0.2.1:51820"), LAN, OUTER);
        plugIn(10);
        open = Set.of(OUTER);
        uplinks = uplinks(MOBILE);
        assertThat(run(HOUR)).containsExactly("0 go " + OUTER);
    }

    @Test
    void betweenTwoNetworksTheEndpointsWaitForARouteAndAreTriedOnce() {
        plugIn(10);
        open = Set.of();
        uplinks = uplinks();
        assertThat(run(30)).isEmpty();
        uplinks = uplinks(MOBILE);
        assertThat(run(HOUR)).containsExactly("0 go " + OUTER, "3 go " + LAN);
    }

    @Test
    void aCableWithoutCarrierLeadsToNoLan() {
        run(10);
        Route dead = new Route(IpPrefix.parse("192.168.1.0/24"), CABLE.name(), TableRoute.MAIN, false, 0, null);
        uplinks = new Uplinks(
                List.of(CABLE),
                List.of(dead),
                List.of(),
                Set.of(),
                any -> Optional.of(CABLE.addresses().get(0).address()));
        assertThat(run(HOUR)).isEmpty();
    }

    @Test
    void aTunnelWhoseFamilyHasNoRouteTakesTheOther() {
        Endpoint ipv6 = Endpoint.parse("[2001:db8::7]:51820");
        Link wifi = link("wlan0", "2001:db8:1::2/64");
        run(10);
        open = Set.of(ipv6);
        uplinks = new Uplinks(
                List.of(wifi),
                List.of(new Route(IpPrefix.parse("::/0"), wifi.name())),
                List.of(),
                Set.of(),
                to -> Optional.of(wifi.addresses().get(0).address()).filter(any -> to instanceof Inet6Address));
        assertThat(run(10)).isEmpty();

        announced = List.of(ipv6, LAN);

        assertThat(run(HOUR)).containsExactly("0 go " + ipv6);
    }

    private List<String> plugIn(int seconds) {
        uplinks = uplinks(MOBILE);
        assertThat(run(10)).isEmpty();
        uplinks = uplinks(CABLE, MOBILE);
        return run(seconds);
    }

    /** Returns the moves, each with its second. */
    private List<String> run(int seconds) {
        List<String> moves = new ArrayList<>();
        for (int second = 0; second < seconds; second++, nowMillis += 1_000) {
            receivedBytes += open.contains(endpoint) ? 100 : 0;
            PeerState peer = new PeerState(KEY, Optional.of(endpoint), new TreeSet<>(), 1, receivedBytes, 0, 0);
            path.observe(peer, announced, own, uplinks, nowMillis);
            BetterPath.Move move = path.take(nowMillis).orElse(null);
            if (move != null) {
                moves.add(second + (move.isTrial() ? " try " : " go ") + move.to());
                if (!move.isTrial()) {
                    endpoint = move.to();
                } else if (open.contains(move.to())) {
                    endpoint = move.to();
                    path.answered();
                }
            }
        }
        return moves;
    }

    /** Each link has a default route, and the first is preferred. */
    private Uplinks uplinks(Link... links) {
        List<Route> routes = Stream.of(links)
                .map(link -> new Route(IpPrefix.parse("0.0.0.0/0"), link.name()))
                .toList();
        return new Uplinks(List.of(links), routes, routes, Set.of(), any -> {
            lookups++;
            return Stream.of(links)
                    .findFirst()
                    .map(link -> link.addresses().get(0).address());
        });
    }

    private static Link link(String name, String address) {
        return new Link(1, name, true, false, 1500, List.of(IpPrefix.parse(address)));
    }
}
