package dev.weft.lab;

import static dev.weft.lab.ExitLabTest.INTERNET;
import static dev.weft.lab.ExitLabTest.SITE;
import static dev.weft.lab.ExitLabTest.SITE6;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.EarlierVersion;
import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.routing.Offer;
import dev.weft.lab.demo.RunningPing;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The laptop of {@link ExitLabTest} with a second exit, and with pods. */
@Tag("lab")
@LongForm
@Timeout(600)
class ExitUserLabTest {
    private static final int SPARE = 5;
    private static final int POD = 5;
    private static final int PING_MILLIS = 100;

    /** Each of Weft's bits, none and all, as Cilium marks an identity. */
    private static final List<Integer> MARKS = Stream.of(0x0101, 0x0201, 0x0401, 0x0801, 0x1001, 0x2001, 0x0c01, 0x3fff)
            .map(identity -> identity << 16 | 0xf00)
            .toList();

    @TempDir
    private Path scratch;

    @Test
    void theSecondExitCarriesWithinTenSecondsOfAPowerCut() throws IOException {
        try (LivingNetwork network = new LivingNetwork("exits", SPARE, scratch);
                Sites sites = new Sites(network)) {
            ExitLabTest.buildInternet(sites);
            sites.sh(
                    SPARE,
                    "ip route replace default via 198.18.0.3; rm -f /etc/resolv.conf; echo nameserver 198.18.0.3 >/etc/resolv.conf");
            sites.sh(INTERNET, "nft insert rule inet uplink in ip saddr 198.18.0.5 accept");
            for (int exit : List.of(2, SPARE)) {
                network.install(exit, 1, false);
                new LabRouting(network).offer(exit, Offer.EXIT_KEY, true);
            }
            network.settle(List.of(1, 2, SPARE));
            network.weft(1, "exit", "use", "node2", "node5");
            sites.sh(INTERNET, "nft reset counters");
            RunningPing ping = RunningPing.start(network.lab, 1, SITE, PING_MILLIS);
            sites.start(1, "sh", "-c", "while sleep 0.3; do getent ahostsv4 site.test >/dev/null; done");
            List<Long> millis = new ArrayList<>();
            for (int cut = 0; cut < 3; cut++) {
                if (cut > 0) {
                    network.heal();
                    network.start(2);
                }
                // The first exit gets its traffic back only once it has answered for half a minute.
                assertThat(Deadline.of(Duration.ofMinutes(1))
                                .eventually(() -> sites.fetch(1, SITE).startsWith("site sees 198.18.0.2")))
                        .as("the first exit carries within a minute")
                        .isTrue();
                long start = System.nanoTime();
                // The node's kernel lives on, and its refusals would hasten the verdict.
                network.isolate(2);
                network.powerOff(2);
                awaitSpare(sites);
                millis.add(Duration.ofNanos(System.nanoTime() - start).toMillis());
            }
            Figures.report(
                    "from an exit's power cut to a page by name through the next: " + millis + " ms; " + ping.stop());
            assertThat(millis).allMatch(each -> each < 10_000);

            Reboot.withoutAgent(network, sites, 1);
            ExitLabTest.assertNothingGetsOut(sites, "during the changes, and after a reboot");
            network.start(1);
            awaitSpare(sites);
            network.powerOff(SPARE);
            ExitLabTest.assertNothingGetsOut(sites, "without both exits");
        }
    }

    private static void awaitSpare(Sites sites) {
        sites.awaitPage(1, "site.test", "site sees 198.18.0.5");
    }

    @Test
    void foreignMarksPassTheExitAfterAnUpgradeThatLeaksNothing() throws IOException {
        Launcher earlier = new Launcher(EarlierVersion.previous());
        try (LivingNetwork network = new LivingNetwork("marks", POD, scratch, earlier);
                Sites sites = new Sites(network)) {
            ExitLabTest.buildInternet(sites);
            buildPod(sites);
            network.install(2, 1, false);
            LabRouting routing = new LabRouting(network);
            routing.offer(2, Offer.EXIT_KEY, true);
            routing.useExit(1, 2);
            sites.awaitPage(POD, SITE, "site sees 198.18.0.2");
            sites.sh(INTERNET, "nft reset counters");

            Reboot.withoutAgent(network, sites, 1);
            RunningPing ping = RunningPing.start(network.lab, POD, SITE, 20);
            assertThat(Reboot.isGuarded(sites, 1)).isTrue();
            sites.sh(1, "echo 1 | tee /proc/sys/net/ipv4/conf/*/forwarding");
            mark(sites, MARKS.get(MARKS.size() - 1));
            ExitLabTest.assertNothingGetsOut(sites, "behind the guard of the previous version");
            network.runFromNowOn(Launcher.find());
            network.start(1);
            sites.awaitPage(POD, SITE, "site sees 198.18.0.2");
            ping.stop();
            assertThat(stranded(sites, SITE)).isEmpty();
            assertThat(stranded(sites, SITE6)).isEmpty();
            for (int mark : MARKS) {
                // A proxy marks its sockets in the same way.
                sites.sh(
                        1,
                        "for to in %s 2001:db8:9::9 2001:db8:1::3; do ping -c 1 -w 5 -m %d $to; done"
                                .formatted(SITE, mark));
            }
            assertThat(sites.fetch(POD, "198.18.0.3")).isEqualTo("site sees 198.18.0.1");
            assertThat(sites.sh(1, "nft list counter inet pods changed")).contains("packets 0 ");
            assertThat(sites.sh(INTERNET, "nft list counters")).contains("packets 0 ");
            assertThat(sites.sh(INTERNET, "curl -s --noproxy '*' -m 10 --interface " + SITE + " 198.18.0.1:8080"))
                    .as("a published port")
                    .startsWith("pod");
            assertThat(sites.sh(
                            INTERNET, "curl -s --noproxy '*' -m 10 --interface 2001:db8:9::9 '[2001:db8:1::1]:8080'"))
                    .startsWith("pod");
            sites.awaitConverged(1);
        }
    }

    private static void buildPod(Sites sites) throws IOException {
        sites.lan(POD, "10.42.0.2/24", "fd42::2/64");
        sites.plug(1, POD, "10.42.0.1/24", "fd42::1/64");
        sites.sh(POD, "ip route replace default via 10.42.0.1; ip -6 route replace default via fd42::1");
        sites.serve(POD, "pod", 8080);
        sites.sh(1, "echo 1 | tee /proc/sys/net/ipv?/conf/all/forwarding");
        mark(sites, 0);
    }

    /** The marks with which the pod does not get that page. */
    private static List<Integer> stranded(Sites sites, String place) {
        List<Integer> stranded = new ArrayList<>();
        for (int mark : MARKS) {
            mark(sites, mark);
            if (sites.fetch(POD, place).isEmpty()) {
                stranded.add(mark);
            }
        }
        return stranded;
    }

    private static void mark(Sites sites, int mark) {
        sites.sh(1, """
                nft -f - <<'END'
                table inet pods
                delete table inet pods
                table inet pods {
                  counter changed {}
                  chain identity {
                    type filter hook prerouting priority raw;
                    ip saddr 10.42.0.2 meta mark set %1$d
                    ip6 saddr fd42::2 meta mark set %1$d
                  }
                  chain published {
                    type nat hook prerouting priority dstnat;
                    tcp dport 8080 dnat ip to 10.42.0.2
                    tcp dport 8080 dnat ip6 to fd42::2
                  }
                  chain leaving {
                    type nat hook postrouting priority srcnat;
                    ip saddr 10.42.0.2 ip daddr 198.18.0.3 meta mark != %1$d counter name changed
                    ip saddr 10.42.0.2 masquerade
                    ip6 saddr fd42::2 masquerade
                  }
                }
                END
                """.formatted(mark));
    }
}
