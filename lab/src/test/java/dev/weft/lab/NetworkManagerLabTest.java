package dev.weft.lab;

import static dev.weft.lab.HostLab.INTERNET;
import static dev.weft.lab.HostLab.OWNER;
import static dev.weft.lab.HostLab.SUBJECT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.routing.Offer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A laptop whose real NetworkManager checks its connectivity at the lab's website, with and without an exit. */
@Tag("lab")
@Timeout(600)
class NetworkManagerLabTest {
    private static final String SITE = HostLab.WEBSITE.get(0);
    private static final Path DIST = Path.of("../agent/src/main/dist").toAbsolutePath();

    /** No systemd runs in a node, so this runs the last line of weft-hosts@.service when its path unit would. */
    private static final String PATH_UNIT = """
            while sleep 0.2; do
              ! rm /run/weft/weft/names-changed 2>/dev/null ||
                sed -n "s,/usr/lib/weft,$0,; s/%i/weft/; s/^ExecStopPost=-//p" "$0/systemd/weft-hosts@.service" | sh
            done
            """;

    /** The address comes from the distribution, and the user has switched the check off and on at the desktop. */
    private static final String CHECK = """
            mkdir -p /run/NetworkManager/conf.d /var/lib/NetworkManager
            printf '[connectivity]\\nuri=http://203.0.113.9/\\nresponse=site\\n' >/run/NetworkManager/conf.d/20-connectivity.conf
            nmcli general reload conf
            name=org.freedesktop.NetworkManager
            for on in false true; do busctl set-property $name /org/freedesktop/NetworkManager $name ConnectivityCheckEnabled b $on; done
            """;

    private static final String COUNT = """
            nft 'add table ip uplink; add counter ip uplink direct; add chain ip uplink in { type filter hook prerouting priority raw; }'
            nft 'add rule ip uplink in ip saddr 198.18.0.2 ip daddr 203.0.113.9 counter name direct'
            """;

    @TempDir
    private Path scratch;

    @Test
    @LongForm
    void connectivityStaysFullWithAnExitAndIsCheckedAgainWithout() throws IOException {
        try (HostLab lab = new HostLab("connectivity", HostProfile.NETWORKMANAGER, scratch)) {
            LivingNetwork network = lab.network;
            Sites sites = lab.sites;
            sites.serve(INTERNET, "site", 80);
            sites.sh(INTERNET, COUNT);
            sites.sh(SUBJECT, CHECK);
            new NodeDaemon(network.lab, SUBJECT, List.of("sh", "-c", PATH_UNIT, DIST.toString()));
            lab.offer(OWNER, Offer.EXIT_KEY, true);
            lab.settle();
            awaitRealCheck(sites, "before the exit");

            network.weft(SUBJECT, "exit", "use", "node1");
            awaitFullWithoutLeak(sites);
            network.weft(SUBJECT, "exit", "off");
            awaitRealCheck(sites, "after 'weft exit off'");

            network.weft(SUBJECT, "exit", "use", "node1");
            awaitFullWithoutLeak(sites);
            network.weft(SUBJECT, "down");
            awaitRealCheck(sites, "after 'weft down'");

            network.start(SUBJECT);
            awaitFullWithoutLeak(sites);
            network.lab.end(List.of(SUBJECT), true);
            network.weft(SUBJECT, "exit", "off");
            awaitRealCheck(sites, "after 'weft exit off' without an agent");
            assertThat(sites.sh(SUBJECT, "cat /var/lib/NetworkManager/NetworkManager-intern.conf"))
                    .as("the desktop's switch")
                    .contains("enabled=true");
        }
    }

    private static void awaitFullWithoutLeak(Sites sites) {
        sites.awaitPage(SUBJECT, SITE, "site sees 198.18.0.1");
        sites.sh(INTERNET, "nft reset counters");
        Eventually.holds(() -> assertThat(check(sites)).as("with an exit").isEqualTo("full"));
        sites.refused(SUBJECT, "curl --silent --noproxy '*' --max-time 1 --interface eth0 " + SITE);
        assertThat(sites.sh(INTERNET, "nft list counters")).contains("packets 0 ");
    }

    private static void awaitRealCheck(Sites sites, String when) {
        Eventually.holds(() -> {
            sites.sh(INTERNET, "nft reset counters");
            assertThat(check(sites)).as(when).isEqualTo("full");
            assertThat(sites.sh(INTERNET, "nft list counters")).as(when).doesNotContain("packets 0 ");
        });
    }

    private static String check(Sites sites) {
        return sites.sh(SUBJECT, "nmcli networking connectivity check").strip();
    }
}
