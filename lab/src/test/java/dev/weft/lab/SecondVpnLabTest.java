package dev.weft.lab;

import static dev.weft.lab.HostLab.INTERNET;
import static dev.weft.lab.HostLab.NAS;
import static dev.weft.lab.HostLab.OWNER;
import static dev.weft.lab.HostLab.PRINTER;
import static dev.weft.lab.HostLab.SUBJECT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.routing.Offer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Which way packets take on a machine whose default route belongs to wg-quick. That starts either before the agent, or
 * after the agent has set a role up; its routing rules then come before all others.
 */
@Tag("lab")
@Timeout(300)
@LongForm
class SecondVpnLabTest {
    private static final String SITE = "203.0.113.9";
    private static final String THROUGH_VPN = "site sees 10.99.0.2";

    /** The agent needs up to 2 s, and so does a request that gets no answer; the rest is for a busy machine. */
    private static final Duration FOLLOWS_WITHIN = Duration.ofSeconds(10);

    @ParameterizedTest
    @EnumSource(names = {"WG_QUICK", "WG_QUICK_LATER"})
    void everyRoleKeepsItsPathBesideWgQuick(HostProfile order, @TempDir Path scratch) throws IOException {
        try (HostLab lab = new HostLab(order, scratch)) {
            lab.sites.serve(INTERNET, "site", 80);
            lab.sites.serve(NAS, "nas", 80);
            lab.sites.serve(PRINTER, "printer", 80);
            assertAll(Stream.<Consumer<HostLab>>of(
                            SecondVpnLabTest::exitSendsItsUsersThroughTheVpn,
                            SecondVpnLabTest::memberReachesAnApprovedRange,
                            SecondVpnLabTest::exitUserLeavesAtItsExit,
                            SecondVpnLabTest::routerForwardsOnlyToItsLan)
                    .map(role -> () -> play(lab, role)));
        }
    }

    private static void play(HostLab lab, Consumer<HostLab> role) {
        try {
            role.accept(lab);
            lab.stopUsingExits();
            assertPage(lab, "the machine's own traffic", SUBJECT, SITE, THROUGH_VPN);
        } finally {
            lab.stopUsingExits();
            lab.withdrawOffers();
            lab.settle();
            lab.reset();
        }
    }

    /** Waits until the role works, and then starts the VPN unless that runs already. */
    private static void startVpnOnceReached(HostLab lab, int from, String place) {
        lab.settle();
        lab.network.await(
                from,
                "node" + from + " reaches " + place,
                () -> !lab.sites.fetch(from, place).isEmpty());
        lab.reload();
    }

    private static void assertPage(HostLab lab, String what, int from, String place, String page) {
        Eventually.holdsWithin(
                FOLLOWS_WITHIN,
                () -> assertThat(lab.sites.fetch(from, place)).as(what).isEqualTo(page));
    }

    private static void exitSendsItsUsersThroughTheVpn(HostLab lab) {
        lab.offer(SUBJECT, Offer.EXIT_KEY, true);
        lab.useExit(OWNER, SUBJECT);
        startVpnOnceReached(lab, OWNER, SITE);

        assertPage(lab, "the user of an exit that has a VPN", OWNER, SITE, THROUGH_VPN);
    }

    private static void memberReachesAnApprovedRange(HostLab lab) {
        lab.offer(OWNER, "192.168.4.0/24", true);
        startVpnOnceReached(lab, SUBJECT, "192.168.4.20");

        assertPage(lab, "an approved range", SUBJECT, "192.168.4.20", "printer sees 192.168.4.1");
    }

    private static void exitUserLeavesAtItsExit(HostLab lab) {
        lab.offer(OWNER, Offer.EXIT_KEY, true);
        lab.useExit(SUBJECT, OWNER);
        startVpnOnceReached(lab, SUBJECT, SITE);

        assertPage(lab, "an exit's user that has a VPN", SUBJECT, SITE, "site sees 198.18.0.1");
    }

    private static void routerForwardsOnlyToItsLan(HostLab lab) {
        Sites sites = lab.sites;
        sites.address(NAS, "lan0", "192.168.2.20/24");
        sites.address(SUBJECT, "lan0", "192.168.2.1/24");
        lab.offer(SUBJECT, "192.168.1.0/24", true);
        startVpnOnceReached(lab, OWNER, "192.168.1.20");
        assertPage(lab, "the router's LAN", OWNER, "192.168.1.20", "nas sees 192.168.1.1");

        String unapproved = "iifname wg0 ip daddr { 192.168.2.20, " + SITE + " }";
        PacketCounter arrived = PacketCounter.arriving(sites, SUBJECT, unapproved);
        PacketCounter forwarded = PacketCounter.leaving(sites, SUBJECT, unapproved);
        // Its agent would undo the routes by which the member sends the router more than was approved.
        lab.network.stop(OWNER);
        try {
            sites.sh(OWNER, """
                    wg set wg0 peer "$(wg show wg0 peers)" allowed-ips 0.0.0.0/0
                    ip route add 192.168.2.20 dev wg0; ip route add 203.0.113.9 dev wg0
                    """);
            Eventually.holdsWithin(FOLLOWS_WITHIN, () -> {
                sites.sh(OWNER, "for to in 192.168.2.20 203.0.113.9; do ping -c 2 -i 0.1 -W 0.2 $to & done; wait");
                assertThat(forwarded.take())
                        .as("packets that the router forwards beyond its range")
                        .isZero();
            });
            assertThat(arrived.take()).as("packets that it was sent").isPositive();
        } finally {
            sites.sh(OWNER, "ip route flush 192.168.2.20; ip route flush 203.0.113.9");
            lab.network.start(OWNER);
        }
    }
}
