package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The commands of docs/3-how-to/routes.md on real agents. node2 is in the network of a NAS, and node4 in that of a
 * printer, which has the same range and address.
 */
@Tag("lab")
@Timeout(600)
class RoutesLabTest {
    private static final int NAS = 5;
    private static final int PRINTER = 6;

    @TempDir
    private Path scratch;

    @Test
    void hostsBehindRoutersAreReachedAsOwnersAndRulesAllow() throws IOException {
        try (LivingNetwork network = new LivingNetwork("routes", 6, scratch);
                Sites sites = new Sites(network)) {
            HowTo page = new HowTo(network, "routes.md");
            sites.lan(NAS, "192.168.1.20/24", "192.168.1.21/24", "192.168.2.20/24", "fd00:1::20/64");
            sites.plug(2, NAS, "192.168.1.2/24", "192.168.2.2/24", "fd00:1::2/64");
            sites.lan(PRINTER, "192.168.1.20/24", "192.168.4.20/24");
            sites.plug(4, PRINTER, "192.168.1.4/24", "192.168.4.4/24");
            sites.serve(NAS, "nas", 80, 445);
            sites.serve(PRINTER, "printer", 80);
            String untouched = sites.settings(4);
            List.of(2, 4).forEach(node -> network.install(node, 1, false));
            network.settle(List.of(1, 2, 4));

            List<String> before = Stream.of(1, 2).map(sites::settings).toList();
            assertThat(page.run(2, "weft route add 192.168.1.0/24"))
                    .contains("not approved", "weft route approve node2 192.168.1.0/24");
            assertThat(sites.refused(2, "weft route approve node2 192.168.1.0/24"))
                    .contains("only an owner");
            network.settle(List.of(1, 2, 4));
            assertThat(Stream.of(1, 2).map(sites::settings))
                    .as("an offer alone changes nothing")
                    .isEqualTo(before);
            assertThat(sites.sh(1, "wg show wg0 allowed-ips")).doesNotContain("192.168");

            page.run(1, "weft route approve node2 192.168.1.0/24");
            sites.awaitPage(1, "192.168.1.20", "nas sees 192.168.1.2");
            network.settle(List.of(1, 4));
            assertThat(sites.fetch(4, "192.168.1.20"))
                    .as("its own network wins")
                    .startsWith("printer");
            network.weft(1, "name", "add", "nas", "192.168.1.20");
            sites.awaitPage(1, "nas.weft", "nas");
            assertThat(page.run(1, "weft route")).containsPattern("192.168.1.0/24 +node2 +carrying +node1");
            sites.awaitPage(4, "nas.weft", "nas");

            page.run(4, "weft route add 192.168.1.0/24 --as 10.201.1.0/24");
            network.settle(List.of(1, 4));
            page.run(1, "weft route approve node4 10.201.1.0/24");
            sites.awaitPage(1, "10.201.1.20", "printer");
            sites.awaitPage(2, "10.201.1.20", "printer");

            forwardsNothingElse(network, sites);
            routesIpv6(network, sites);
            enforcesRules(network, sites, page);

            network.weft(1, "name", "remove", "nas");
            assertThat(network.lab.addLan(List.of(1))).contains("192.168.1.20");
            assertThatThrownBy(() -> network.lab.addLan(List.of(1))).hasMessageContaining("already");
            sites.awaitClosed(1, "192.168.1.20:445");
            sites.sh(1, "ping -c 1 -w 20 192.168.1.20");
            network.await(
                    1,
                    "node1 has moved into a network with the same range",
                    () -> network.weft(1, "route").contains("unused: local network"));

            page.run(1, "weft route remove node2 192.168.1.0/24");
            List.of(1, 4).forEach(sites::awaitConverged);
            network.weft(4, "down");
            assertThat(sites.settings(4)).isEqualTo(untouched);
            page.assertAllRun();
        }
    }

    /** A member can send its router whatever it likes, and so can a host behind it. */
    private static void forwardsNothingElse(LivingNetwork network, Sites sites) {
        String client = network.identity(1).meshIp4();
        String router = network.identity(2).meshIp4();
        sites.sh(NAS, "ip route add 10.86.0.0/16 via 192.168.1.2");
        assertThat(LabPorts.reachable(network.lab, NAS, LabPorts.targets(List.of(client), 7001)))
                .isEmpty();
        network.stop(1);
        sites.sh(1, """
                key=$(wg show wg0 allowed-ips | grep -F %1$s/ | cut -f1)
                wg set wg0 peer "$key" allowed-ips %1$s,192.168.1.0/24,192.168.2.0/24
                ip route add 192.168.2.0/24 dev wg0
                """.formatted(router));
        assertThat(sites.fetch(1, "192.168.2.20")).isEmpty();
        sites.awaitPage(1, "192.168.1.20", "nas");
        sites.sh(1, "ip route delete 192.168.2.0/24 dev wg0");
        network.start(1);

        // Site to site: the hosts see each other's addresses, and either may begin.
        network.weft(2, "route", "add", "192.168.2.0/24", "--site-to-site");
        network.settle(List.of(1, 2));
        network.weft(1, "route", "approve", "node2", "192.168.2.0/24");
        new LabRouting(network).offer(4, "192.168.4.0/24", false);
        sites.sh(NAS, "ip route add 192.168.4.0/24 via 192.168.2.2");
        sites.sh(PRINTER, "ip route add 192.168.2.0/24 via 192.168.4.4");
        sites.awaitPage(NAS, "192.168.4.20", "printer sees 192.168.2.20");
        sites.awaitPage(PRINTER, "192.168.2.20", "nas sees 192.168.4.20");
    }

    private static void routesIpv6(LivingNetwork network, Sites sites) {
        network.weft(2, "route", "add", "fd00:1::/64");
        network.settle(List.of(1, 2));
        network.weft(1, "route", "approve", "node2", "fd00:1::/64");
        network.await(
                2, "status names the cause", () -> network.weft(2, "status").contains("[ipv6-not-forwarded]"));
        sites.sh(2, "echo 1 >/proc/sys/net/ipv6/conf/all/forwarding");
        sites.awaitPage(1, "[fd00:1::20]", "nas sees fd00:1::2");
    }

    private static void enforcesRules(LivingNetwork network, Sites sites, HowTo page) {
        network.weft(
                1,
                "rules",
                "apply",
                network.file(
                        "allow node1 to 192.168.1.20 port 445", "deny node2 to 10.201.1.0/24", "deny node4 to node1"));
        sites.awaitClosed(1, "192.168.1.20");
        assertThat(sites.fetch(1, "192.168.1.21:445"))
                .as("the rest of that network")
                .isEmpty();
        sites.awaitPage(1, "192.168.1.20:445", "nas");
        sites.awaitClosed(2, "10.201.1.20");
        sites.awaitPage(1, "10.201.1.20", "printer");
        assertThat(page.run(1, "weft explain node1 --to 192.168.1.20:445"))
                .contains(
                        "may reach 192.168.1.20",
                        "Path: through node2",
                        "node1 approved it",
                        "line 1, allow node1 to 192.168.1.20 port 445");

        assertThat(network.weft(1, "explain", "node1", "--to", "nas.weft:80")).contains("may not reach 192.168.1.20");

        List<String> targets = LabPorts.targets(List.of(network.identity(1).meshIp4()), 7001);
        sites.sh(PRINTER, "ip route add 10.86.0.0/16 via 192.168.4.4");
        sites.sh(NAS, "ip route replace 10.86.0.0/16 via 192.168.2.2");
        network.await(
                1,
                "a site has its router's rights",
                () -> LabPorts.reachable(network.lab, NAS, targets).size() == targets.size());
        assertThat(LabPorts.reachable(network.lab, PRINTER, targets))
                .as("and its router's restrictions")
                .isEmpty();
        List.of(1, 2)
                .forEach(node -> sites.sh(
                        node, "nft list ruleset >/run/saved; (echo flush ruleset; cat /run/saved) | nft --check -f -"));
    }
}
