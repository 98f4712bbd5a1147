package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.demo.RunningPing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The commands of docs/3-how-to/exit.md on real agents. node1 is a laptop and node2 its exit. A third host is the
 * default route of both, and the whole internet; it counts what the laptop sends it directly.
 */
@Tag("lab")
@Timeout(600)
class ExitLabTest {
    static final int INTERNET = 3;
    private static final int EXITS_LAN = 4;
    static final String SITE = "203.0.113.9";
    static final String SITE6 = "[2001:db8:9::9]";

    /** Answers every question with the address 203.0.113.9. */
    private static final String NAME_SERVER = """
            use IO::Socket::IP;
            my $socket = IO::Socket::IP->new(LocalHost => "198.18.0.3", LocalPort => 53, Type => SOCK_DGRAM) or die $@;
            while ($socket->recv(my $query, 512)) {
              my ($question) = substr($query, 12) =~ /^([^\\0]*\\0....)/s;
              $socket->send(substr($query, 0, 2) . pack("n5", 0x8180, 1, 1, 0, 0) . $question . pack("nnnNnC4", 0xc00c, 1, 1, 0, 4, 203, 0, 113, 9));
            }
            """;

    @TempDir
    private Path scratch;

    @Test
    void allTrafficLeavesAtTheExitAndNothingLeaksWhenItFails() throws IOException {
        try (LivingNetwork network = new LivingNetwork("exit", 4, scratch);
                Sites sites = new Sites(network)) {
            HowTo page = new HowTo(network, "exit.md");
            buildInternet(sites);
            network.install(2, 1, false);
            sites.awaitPage(1, SITE, "site sees 198.18.0.1");
            page.run(2, "weft exit offer");
            network.settle(List.of(1, 2));
            assertThat(sites.refused(1, "weft exit use node2")).contains("no owner has approved");
            page.run(1, "weft exit approve node2");
            String before = sites.settings(1);

            // A session from the internet that is older than the exit, as the SSH session is in which somebody types
            // this.
            sites.serve(1, "laptop", 22);
            sites.awaitPage(INTERNET, "198.18.0.1:22", "laptop");
            Process session = sites.start(INTERNET, "perl", "-MIO::Socket::IP", "-e", """
                    $| = 1; alarm 120;
                    my $socket = IO::Socket::IP->new(LocalHost => "203.0.113.9", PeerHost => "198.18.0.1", PeerPort => 22) or die $@;
                    print "\\n"; <STDIN>; print $socket "\\r\\n"; print <$socket>;
                    """);
            assertThat(session.getInputStream().read()).isEqualTo('\n');
            page.run(1, "weft exit use node2");
            session.getOutputStream().close();
            assertThat(new String(session.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("laptop sees " + SITE);
            sites.sh(INTERNET, "nft reset counters");

            sites.awaitPage(1, SITE, "site sees 198.18.0.2");
            sites.awaitPage(1, SITE6, "site sees 2001:db8:1::2");
            network.await(
                    1,
                    "a name resolves",
                    () -> network.lab
                            .attempt(1, List.of("getent", "ahostsv4", "site.test"))
                            .output()
                            .contains(SITE));
            assertThat(page.run(1, "weft exit")).containsPattern("node2 +carrying");
            assertThat(sites.fetch(1, "198.18.0.3")).as("the local network").isEqualTo("site sees 198.18.0.1");
            assertThat(sites.sh(INTERNET, "curl -s --noproxy '*' -m 10 --interface " + SITE + " 198.18.0.1:22"))
                    .startsWith("laptop");
            sites.awaitPage(2, "192.168.9.20", "private");
            sites.serve(2, "exit", 80);
            sites.awaitPage(2, "192.168.9.2", "exit");
            assertThat(Stream.of("192.168.9.20", "192.168.9.2", "169.254.7.7").map(place -> sites.fetch(1, place)))
                    .containsOnly("");
            List.of(1, 2).forEach(sites::awaitConverged);
            assertThat(sites.sh(1, "ip link show wg0")).contains("mtu 1420");
            List.of(1, 2)
                    .forEach(node -> sites.sh(
                            node,
                            "nft list ruleset >/run/saved; (echo flush ruleset; cat /run/saved) | nft --check -f -"));

            network.weft(1, "rules", "apply", network.file("allow node1 to route:exit port 443"));
            sites.awaitClosed(1, SITE);
            sites.awaitPage(1, SITE + ":443", "site sees 198.18.0.2");
            onlyALineOfTheirOwnAdmitsVisitors(network, sites);

            network.powerOff(2);
            assertNothingGetsOut(sites, "without the exit");
            network.await(
                    1,
                    "status says how to get out",
                    () -> network.weft(1, "status").matches("(?s).*does not answer[^\n]*\n[^\n]*weft exit off\n.*"));
            network.lab.end(List.of(1), true);
            assertNothingGetsOut(sites, "without the agent");
            sites.sh(1, "ip link delete wg0");
            assertNothingGetsOut(sites, "without the interface");
            assertThat(sites.sh(INTERNET, "curl -s --noproxy '*' -m 10 --interface " + SITE + " 198.18.0.1:22"))
                    .startsWith("laptop");
            assertThat(sites.refused(1, "weft status")).contains("weft exit off");
            network.start(1);
            assertNothingGetsOut(sites, "after a restart");

            network.lab.end(List.of(1), true);
            page.run(1, "weft exit off");
            sites.awaitPage(1, SITE, "site sees 198.18.0.1");
            assertThat(sites.sh(INTERNET, "nft list counters"))
                    .as("the counter does count")
                    .doesNotContain("packets 0 ");
            assertThat(sites.sh(1, "ip rule; ip -6 rule"))
                    .isEqualTo(before.substring(0, before.indexOf("default via")));
            page.assertAllRun();

            List.of(2, 1).forEach(network::start);
            confinesFromBootUntilTheAgentTakesOver(network, sites);
            commandsLiftTheGuardWithoutAnAgent(network, sites);
        }
    }

    private static void confinesFromBootUntilTheAgentTakesOver(LivingNetwork network, Sites sites) {
        new LabRouting(network).useExit(1, 2);
        sites.awaitPage(1, SITE + ":443", "site sees 198.18.0.2");
        network.settle(List.of(1, 2));

        Reboot.withoutAgent(network, sites, 1);
        sites.sh(INTERNET, "nft reset counters");
        assertNothingGetsOut(sites, "after a reboot, before the agent");
        assertThat(sites.sh(1, "stat -c %a " + Reboot.GUARD_FILE)).isEqualTo("600\n");

        List<RunningPing> senders = Stream.of(
                        SITE, Objects.requireNonNull(network.identity(2).meshIp4()))
                .map(address -> RunningPing.start(network.lab, 1, address, 20))
                .toList();
        network.start(1);
        sites.awaitPage(1, SITE + ":443", "site sees 198.18.0.2");
        network.await(1, "the agent removes the guard", () -> !Reboot.isGuarded(sites, 1));
        senders.forEach(RunningPing::stop);
        assertThat(sites.sh(INTERNET, "nft list counters"))
                .as("for the internet and the mesh's range, while the agent starts")
                .contains("packets 0 ");
    }

    private static void commandsLiftTheGuardWithoutAnAgent(LivingNetwork network, Sites sites) {
        Reboot.withoutAgent(network, sites, 1);
        assertThat(Reboot.isGuarded(sites, 1)).isTrue();
        String guard = sites.sh(1, "cat " + Reboot.GUARD_FILE);
        network.weft(1, "down");
        assertThat(sites.fetch(1, SITE)).as("after 'weft down'").isEqualTo("site sees 198.18.0.1");

        sites.sh(1, "nft -f " + network.file(guard));
        network.weft(1, "exit", "off");
        assertThat(sites.fetch(1, SITE)).as("after 'weft exit off'").isEqualTo("site sees 198.18.0.1");
        Reboot.withoutAgent(network, sites, 1);
        assertThat(sites.fetch(1, SITE)).as("and after the next reboot").isEqualTo("site sees 198.18.0.1");
    }

    /** The exit forwards two public ports to the laptop, and keeps the visitors' addresses. */
    private static void onlyALineOfTheirOwnAdmitsVisitors(LivingNetwork network, Sites sites) throws IOException {
        sites.serve(1, "laptop", 23);
        sites.sh(2, """
                nft -f - <<'END'
                table inet published {
                  chain in {
                    type nat hook prerouting priority dstnat;
                    iifname eth0 tcp dport { 22, 23 } dnat ip to %s
                    iifname eth0 tcp dport { 22, 23 } dnat ip6 to %s
                  }
                }
                END
                """.formatted(
                        network.identity(1).meshIp4(), network.identity(1).meshIp6()));
        IntFunction<String> visit = port -> sites.sh(INTERNET, """
                curl -s --noproxy '*' -m 2 --interface %s 198.18.0.2:%d || true
                curl -s --noproxy '*' -m 2 --interface 2001:db8:9::9 '[2001:db8:1::2]:%2$d' || true
                """.formatted(SITE, port));
        String both = "laptop sees " + SITE + "laptop sees 2001:db8:9::9";
        network.weft(1, "rules", "apply", network.file("default allow"));
        network.await(1, "without rules, visitors get in", () -> visit.apply(23).equals(both));

        String preview = network.weft(1, "rules", "apply", network.file("default deny\nallow all to all"));
        network.await(1, "'all' leaves them out", () -> visit.apply(22).isEmpty());
        assertThat(preview).contains("(from:internet) loses all access to node1");
        assertThat(network.weft(1, "explain", "from:internet", "--to", "node1:22"))
                .contains("may not reach", "allow from:internet to node1 port 22");

        String rules = network.file("default deny\nallow all to all\nallow from:internet to node1 port 22");
        assertThat(network.weft(1, "rules", "apply", rules))
                .contains("(from:internet) gains access to node1 on port 22.");
        network.await(1, "their line admits them", () -> visit.apply(22).equals(both));
        assertThat(visit.apply(23)).isEmpty();
        assertThat(network.weft(1, "explain", "from:internet", "--to", "node1:22"))
                .contains("may reach");
        sites.sh(2, "nft delete table inet published");
    }

    static void buildInternet(Sites sites) throws IOException {
        for (int node : List.of(1, 2, INTERNET)) {
            sites.sh(node, "echo 0 >/proc/sys/net/ipv6/conf/eth0/disable_ipv6");
            sites.address(node, "eth0", "2001:db8:1::" + node + "/64");
        }
        sites.address(INTERNET, "lo", SITE + "/32", "169.254.7.7/32", "2001:db8:9::9/128");
        for (int node : List.of(1, 2)) {
            sites.sh(node, """
                    ip route replace default via 198.18.0.3; ip -6 route replace default via 2001:db8:1::3
                    rm -f /etc/resolv.conf; printf 'nameserver 198.18.0.3\\noptions timeout:1 attempts:1\\n' >/etc/resolv.conf
                    echo 'hosts: files dns' >/etc/nsswitch.conf
                    """);
        }
        // The strictest check of source addresses must not get in the way.
        sites.sh(1, "echo 1 >/proc/sys/net/ipv4/conf/all/rp_filter");
        sites.sh(2, "echo 1 >/proc/sys/net/ipv6/conf/all/forwarding");
        sites.lan(EXITS_LAN, "192.168.9.20/24");
        sites.plug(2, EXITS_LAN, "192.168.9.2/24");
        sites.serve(EXITS_LAN, "private", 80);
        sites.serve(INTERNET, "site", 80, 443);
        sites.start(INTERNET, "perl", "-e", NAME_SERVER);
        sites.sh(INTERNET, """
                nft -f - <<'END'
                table inet uplink {
                  counter leaked {}
                  chain in {
                    type filter hook prerouting priority raw;
                    iifname != "eth0" accept
                    ip saddr 198.18.0.2 accept
                    ip6 saddr 2001:db8:1::2 accept
                    tcp sport 22 accept
                    udp sport { 51820, 51821 } accept
                    udp dport 53 counter name leaked
                    ip daddr != 198.18.0.3 counter name leaked
                    ip6 daddr 2001:db8:9::9 counter name leaked
                  }
                }
                END
                """);
    }

    static void assertNothingGetsOut(Sites sites, String when) {
        String answers = sites.sh(1, """
                get() { curl --silent --noproxy '*' --max-time 1 "$@" || true; }
                get 203.0.113.9:443 & get '[2001:db8:9::9]:443' & get --interface 198.18.0.1 203.0.113.9 & get --interface eth0 203.0.113.9 &
                getent ahostsv4 site.test & wait
                """);
        assertThat(answers).as(when).isEmpty();
        assertThat(sites.sh(INTERNET, "nft list counters")).as(when).contains("packets 0 ");
    }
}
