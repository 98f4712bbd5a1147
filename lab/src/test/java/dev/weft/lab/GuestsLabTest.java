package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.ChecksumException;
import com.google.zxing.FormatException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.decoder.Decoder;
import dev.weft.agent.decision.json.GuestsJson;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The commands of docs/3-how-to/guests.md, with hosts that have only wg-quick. node2 is the gateway, and node1 routes a
 * NAS.
 */
@Tag("lab")
@Timeout(600)
class GuestsLabTest {
    private static final int PHONE = 4;
    private static final int ANNA = 5;
    private static final int NAS = 6;

    @TempDir
    private Path scratch;

    /** Reads the picture in the terminal as a camera would. */
    private static String scan(String terminal) throws ChecksumException, FormatException {
        List<String> lines = terminal.lines()
                .filter(line -> line.startsWith("\u001b"))
                .map(line -> line.replaceAll("\u001b\\[[0-9;]*m", ""))
                .toList();
        int size = lines.get(0).length() - 8;
        BitMatrix modules = new BitMatrix(size);
        for (int y = 0; y < size; y++) {
            for (int x = 0; x < size; x++) {
                if ((y % 2 == 0 ? "▀█" : "▄█").indexOf(lines.get(2 + y / 2).charAt(4 + x)) >= 0) {
                    modules.set(x, y);
                }
            }
        }
        return new Decoder().decode(modules).getText();
    }

    private static void connect(Sites sites, int host, String configuration) {
        sites.connectGuest(host, configuration);
        sites.sh(host, "echo 'hosts: dns' >/etc/nsswitch.conf; ln -sf wireguard/resolv.conf /etc/resolv.conf");
    }

    @Test
    void aGuestLivesUnderTheRulesUntilItExpiresOrIsRemoved() throws Exception {
        try (LivingNetwork network = new LivingNetwork("guests", 6, scratch);
                Sites sites = new Sites(network)) {
            HowTo page = new HowTo(network, "guests.md");
            sites.lan(NAS, "192.168.1.20/24", "203.0.113.9/32");
            sites.plug(1, NAS, "192.168.1.1/24");
            sites.plug(2, NAS, "192.168.1.2/24");
            sites.sh(2, "ip route replace default via 192.168.1.20");
            sites.serve(NAS, "nas", 80);

            String founder = Objects.requireNonNull(network.identity(1).meshIp4());
            String untouched = sites.settings(2);
            network.install(2, 1, false);
            for (int node : List.of(1, 2, PHONE)) {
                sites.serve(node, "node" + node, 80, 81);
            }
            network.settle(List.of(1, 2));
            assertThat(sites.refused(2, "weft guest add phone")).contains("only an owner");

            String shown = page.run(1, "weft guest add phone --via node2");
            String configuration = scan(shown);
            assertThat(shown).contains("node2 can read all of this guest's traffic");
            connect(sites, PHONE, configuration);
            String phone = network.agent(1)
                    .get("/v1/guests", GuestsJson.class)
                    .guests()
                    .get(0)
                    .addresses()
                    .get(0);
            sites.awaitPage(PHONE, "node1.weft", "node1 sees");
            sites.awaitPage(PHONE, founder, "node1 sees " + phone);
            assertThat(sites.refused(
                            PHONE,
                            "curl -sS --noproxy '*' -m 20 '["
                                    + network.identity(1).meshIp6() + "]'"))
                    .as("refused, not timed out")
                    .contains("(7)");
            sites.sh(2, "echo 1 >/proc/sys/net/ipv6/conf/all/forwarding");
            sites.awaitPage(PHONE, "[" + network.identity(1).meshIp6() + "]", "node1 sees fd");
            sites.awaitPage(PHONE, "node2", "node2 sees");
            sites.awaitPage(1, "phone.weft", "node4 sees");
            sites.awaitPage(2, "phone.weft", "node4 sees");
            assertThat(page.run(2, "weft guest")).containsPattern("phone +valid +" + phone + " +node2 +20");
            assertThat(network.weft(1, "members")).containsPattern("phone .* yes\n");
            assertThat(sites.sh(PHONE, "ip route show dev weft")).doesNotContain("192.168.", "10.0.0.0/8");
            connect(sites, PHONE, configuration.replace("AllowedIPs = ", "AllowedIPs = 192.168.1.0/24, "));
            sites.awaitPage(PHONE, founder, "node1 sees");
            assertThat(sites.fetch(PHONE, "192.168.1.20"))
                    .as("the gateway's own network")
                    .isEmpty();
            String secret = configuration
                    .lines()
                    .filter(line -> line.startsWith("PrivateKey"))
                    .findFirst()
                    .orElseThrow()
                    .substring(13);
            assertThat(network.log(1) + network.log(2) + network.weft(1, "ledger"))
                    .doesNotContain(secret);

            // The same configuration, after changes that it knows nothing of.
            network.install(3, 1, false);
            sites.serve(3, "node3", 80, 81);
            assertThat(network.weft(1, "route", "add", "192.168.1.0/24")).contains("phone cannot reach", "Allowed IPs");
            network.weft(1, "name", "add", "nas", "192.168.1.20");
            network.weft(2, "rotate-key");
            network.stop(2);
            network.start(2);
            sites.awaitPage(PHONE, "node3.weft", "node3 sees");
            sites.awaitPage(PHONE, "nas.weft", "nas sees 192.168.1.1");

            page.run(1, "weft guest add anna --via node2 --expires 30d --tag visitors --output anna.conf");
            assertThat(sites.sh(1, "stat -c %a /run/anna.conf")).isEqualTo("600\n");
            connect(sites, ANNA, sites.sh(1, "cat /run/anna.conf"));
            network.weft(
                    1,
                    "rules",
                    "apply",
                    network.file(
                            "allow node2 to all",
                            "allow phone to all port 80",
                            "allow tag:visitors to node3 port 81",
                            "allow node1 to phone port 81"));
            sites.awaitClosed(PHONE, "node1.weft:81");
            sites.awaitClosed(PHONE, "node2.weft:81");
            sites.awaitPage(PHONE, "node1.weft", "node1");
            sites.awaitPage(ANNA, "node3.weft:81", "node3");
            sites.awaitClosed(ANNA, "node3.weft");
            assertThat(Stream.of("nas.weft", "phone.weft", "node2.weft").map(place -> sites.fetch(ANNA, place)))
                    .containsOnly("");
            sites.awaitPage(1, "phone.weft:81", "node4");
            assertThat(sites.fetch(1, "phone.weft")).isEmpty();
            assertThat(network.weft(1, "explain", "anna", "--to", "phone:80"))
                    .contains("may not reach phone", "its gateway node2");
            sites.sh(2, "nft list ruleset >/run/saved; (echo flush ruleset; cat /run/saved) | nft --check -f -");
            List.of(1, 2).forEach(sites::awaitConverged);

            assertThat(page.run(1, "weft guest set anna --expires 7d")).contains("In force on 3 of 3 machines");
            sites.awaitPage(ANNA, "node3.weft:81", "node3");
            page.run(1, "weft guest renew anna --output anna-new.conf");
            sites.awaitClosed(ANNA, network.identity(3).meshIp4() + ":81");
            sites.sh(ANNA, "ip link delete weft");
            connect(sites, ANNA, sites.sh(1, "cat /run/anna-new.conf"));
            sites.awaitPage(ANNA, "node3.weft:81", "node3");

            page.run(1, "weft guest remove phone");
            sites.awaitClosed(PHONE, founder);
            sites.sh(PHONE, "ip link delete weft");
            assertThat(sites.refused(1, "weft guest add brief --via node2 --exit"))
                    .contains("no approved exit");
            network.weft(1, "rules", "apply", network.file());
            network.weft(2, "exit", "offer");
            network.settle(List.of(1, 2));
            network.weft(1, "exit", "approve", "node2");
            connect(sites, PHONE, sites.sh(1, "weft guest add brief --via node2 --exit --expires 25s --output -"));
            sites.awaitPage(PHONE, "203.0.113.9", "nas sees 192.168.1.2");
            network.stop(2);
            sites.awaitClosed(PHONE, "203.0.113.9");
            assertThat(network.weft(1, "guest")).containsPattern("brief +expired");
            sites.awaitPage(ANNA, founder, "node1");

            network.weft(2, "down");
            sites.sh(2, "echo 0 >/proc/sys/net/ipv6/conf/all/forwarding");
            assertThat(sites.settings(2)).isEqualTo(untouched);
            page.assertAllRun();
        }
    }
}
