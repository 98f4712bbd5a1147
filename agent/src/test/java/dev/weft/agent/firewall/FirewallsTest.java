package dev.weft.agent.firewall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.os.Change;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.testing.PrintingRunner;
import dev.weft.controlplane.identity.IpPrefix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules as admins write them by hand. {@code HostMatrixLabTest} has those of the real programs. */
class FirewallsTest {
    private static final String IPTABLES = "iptables -S";
    private static final String NFT = "nft --stateless list ruleset";
    private static final String DOCKER =
            "-P INPUT ACCEPT\n-P FORWARD DROP\n-N DOCKER-USER\n-A FORWARD -j DOCKER-USER\n";
    private static final String REPLIES = "-A FORWARD -m state --state RELATED,ESTABLISHED -j ACCEPT\n";
    private static final IpPrefix LAN = IpPrefix.parse("192.168.1.0/24");
    private static final Duties ROUTER = new Duties(List.of(LAN), List.of(LAN), List.of(), false, false, false);

    @TempDir
    private Path root;

    private Needs needs() {
        return new Needs(
                AgentConfigReader.read(root.resolve("weft.toml"), "router"),
                List.of(IpPrefix.parse("10.86.0.0/16")),
                List.of(new Route(IpPrefix.parse("0.0.0.0/0"), "eth0"), new Route(LAN, "lan0")),
                false);
    }

    private List<Change> remedy(String command, String output, List<Needs.Need> needs) {
        return Firewalls.read(new PrintingRunner(Map.of(command, output)), root).orElseThrow().gaps(needs).stream()
                .flatMap(gap -> gap.manager().open(gap.openings()).stream())
                .toList();
    }

    private List<String> shown(String command, String output, List<Needs.Need> needs) {
        return remedy(command, output, needs).stream().map(Change::show).toList();
    }

    private static String table(String hook, String rules) {
        return "table inet office {\n\tchain gate {\n\t\ttype filter hook %s priority filter; policy drop;\n%s\n\t}\n}\n"
                .formatted(hook, rules);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-A INPUT -i wg0 -j ACCEPT",
                "-A FORWARD -i wg0-guests -j ACCEPT",
                "-A FORWARD -i wg0 -o eth0 -j ACCEPT",
                "-A FORWARD ! -i wg0 -j ACCEPT",
                "-A FORWARD -i wg0 -j LOG --log-prefix \"-j ACCEPT\"",
                "-A FORWARD -i wg0 -p tcp -m tcp --dport 22 -j ACCEPT",
                "-A FORWARD -i wg0 -m limit --limit 1/min -j ACCEPT",
                "-A FORWARD -s 10.86.1.0/24 -j ACCEPT",
                "-A DOCKER-USER -j RETURN\n-A DOCKER-USER -i wg0 -j ACCEPT",
                "-A FORWARD -j REJECT --reject-with icmp-host-prohibited\n-A FORWARD -i wg0 -j ACCEPT"
            })
    void mentioningTheInterfaceDoesNotOpenForwarding(String rules) {
        assertThat(shown(IPTABLES, DOCKER + REPLIES + rules, needs().forwarding(ROUTER)))
                .containsExactly("iptables -I DOCKER-USER -i wg0 -j ACCEPT");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-A DOCKER-USER -i wg0 -j ACCEPT",
                "-A FORWARD -i wg+ -m comment --comment \"for \\\"the\\\" mesh\" -j ACCEPT",
                "-A FORWARD -i wg0 -o lan0 -j ACCEPT",
                "-A FORWARD -s 10.0.0.0/8 -d 192.168.0.0/16 -j ACCEPT",
                "-N mesh\n-A FORWARD -i wg0 -g mesh\n-A mesh -j ACCEPT"
            })
    void equivalentRulesAreAccepted(String rules) {
        assertThat(shown(IPTABLES, DOCKER + REPLIES + rules, needs().forwarding(ROUTER)))
                .isEmpty();
    }

    private List<String> shownWithRaw(String filter, String raw, Duties duties) {
        Map<String, String> outputs = Map.of(IPTABLES, filter, "iptables -t raw -S", "-P PREROUTING ACCEPT\n" + raw);
        return Firewalls.read(new PrintingRunner(outputs), root).orElseThrow().gaps(needs().forwarding(duties)).stream()
                .flatMap(gap -> gap.manager().open(gap.openings()).stream()
                        .map(change -> gap.manager().name() + ": " + change.show()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-p udp -m udp --dport 53 "})
    void dockersRawRuleForOneContainerClosesTheRoute(String port) {
        String filter = "-N DOCKER-USER\n";
        String drop = "-A PREROUTING -d 192.168.1.2/32 ! -i docker0 " + port + "-j DROP\n";
        String accept = "PREROUTING -i wg0 -d 192.168.1.0/24 -j ACCEPT";
        Duties translated =
                new Duties(List.of(IpPrefix.parse("10.200.1.0/24")), List.of(LAN), List.of(), false, false, false);

        assertThat(shownWithRaw(filter, drop, ROUTER)).containsExactly("Docker: iptables -t raw -I " + accept);
        assertThat(shownWithRaw(filter, "-A " + accept + "\n" + drop, ROUTER)).isEmpty();
        assertThat(shownWithRaw(filter, drop, translated)).isEmpty();
    }

    @Test
    void otherRawRulesCountOnlyIfTheyCloseTheWholeRoute() {
        assertThat(shownWithRaw("-N DOCKER-USER", "-A PREROUTING -d 192.168.1.2/32 -j DROP", ROUTER))
                .isEmpty();
        assertThat(shownWithRaw("-N DOCKER-USER", "-A PREROUTING -d 192.168.0.0/16 -j DROP", ROUTER))
                .containsExactly("iptables: iptables -t raw -I PREROUTING -i wg0 -d 192.168.1.0/24 -j ACCEPT");
        assertThat(shown(
                        NFT,
                        table("prerouting", "").replace("priority filter", "priority raw"),
                        needs().forwarding(ROUTER)))
                .containsExactly("nft 'insert rule inet office gate iifname \"wg0\" ip daddr 192.168.1.0/24 accept'");
    }

    @Test
    void repliesAndSitesNeedRulesOfTheirOwn() {
        Duties site = new Duties(List.of(LAN), List.of(LAN), List.of(LAN), false, false, false);

        assertThat(shown(IPTABLES, "-P FORWARD DROP\n-A FORWARD -i wg0 -j ACCEPT", needs().forwarding(site)))
                .containsExactly(
                        "iptables -I FORWARD -o wg0 -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT",
                        "iptables -I FORWARD -s 192.168.1.0/24 -o wg0 -j ACCEPT");
    }

    @Test
    void finalRejectClosesAChainThatAcceptsByDefault() {
        String rules =
                "-P INPUT ACCEPT\n-A INPUT -p udp -m multiport --dports 500,51800:51820 -j ACCEPT\n-A INPUT -j REJECT\n";

        assertThat(shown(IPTABLES, rules, needs().ports()))
                .containsExactly("iptables -I INPUT -p udp --dport 51821 -j ACCEPT");
    }

    @Test
    void gatewayAndExitNeedTheGuestsPortAndTheResolver() {
        String ufw = "-P INPUT DROP\n-N ufw-user-input\n";

        assertThat(shown(
                        IPTABLES,
                        ufw,
                        needs().forwarding(new Duties(List.of(), List.of(), List.of(), true, true, false))))
                .containsExactly(
                        "ufw allow 51826/udp",
                        "ufw allow in on wg0 to any port 61053",
                        "ufw allow in on wg0-guests to any port 61053");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "udp dport { 51820, 51821 } counter accept comment \"do not drop\"",
                "iifname \"eth*\" udp dport 51820-51829 log prefix \"weft \" accept",
                "meta l4proto { tcp, udp } th dport != 22 accept",
                "iifname vmap { \"lo\" : drop, \"eth0\" : accept }"
            })
    void nftRulesOpenThePorts(String rule) {
        assertThat(shown(NFT, table("input", rule), needs().ports())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tcp dport { 51820, 51821 } accept",
                "udp sport { 51820, 51821 } accept",
                "ip saddr @friends udp dport { 51820, 51821 } accept",
                "meta nfproto ipv6 udp dport { 51820, 51821 } accept",
                "ct state established,related accept"
            })
    void nftRulesLeaveThePortsClosed(String rule) {
        assertThat(shown(NFT, table("input", rule), needs().ports()))
                .containsExactly(
                        "nft 'insert rule inet office gate udp dport 51820 accept'",
                        "nft 'insert rule inet office gate udp dport 51821 accept'");
    }

    @Test
    void namedVerdictMapsAreFollowedWithinTheirTable() {
        String map =
                "\tmap ways {\n\t\ttype ifname : verdict\n\t\telements = { \"lo\" : drop,\n\t\t\t     \"eth0\" : accept }\n\t}\n";
        String using = table("input", "iifname vmap @ways");

        assertThat(shown(NFT, using.replaceFirst("\n", "\n" + map), needs().ports()))
                .isEmpty();
        assertThat(shown(NFT, "table inet other {\n" + map + "}\n" + using, needs().ports()))
                .hasSize(2);
    }

    @Test
    void dockersSettingsAreAddedToItsFileAndOverruleNone() throws IOException {
        Path file = Files.createDirectories(root.resolve("etc/docker")).resolve("daemon.json");
        Files.createDirectories(root.resolve("run/systemd/system"));
        List<Change> changes = new DockerSettings(root).open(List.of(new Opening.From("wg0")));
        assertThat(changes.get(1).show()).isEqualTo("systemctl restart docker");

        for (String refused : List.of("{\"bridge-accept-fwmark\": \"1\"}", "[]", "{")) {
            Files.writeString(file, refused);
            assertThatThrownBy(() -> changes.get(0).make(new PrintingRunner(Map.of())))
                    .hasMessageStartingWith("cannot change " + file);
            assertThat(file).hasContent(refused);
        }
        Files.writeString(file, "{\"firewall-backend\": \"nftables\"}");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        changes.get(0).make(new PrintingRunner(Map.of()));

        assertThat(Files.readString(file))
                .isEqualToIgnoringWhitespace(
                        "{\"firewall-backend\": \"nftables\", \"bridge-accept-fwmark\": \"0x4000000/0x4000000\"}");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void weftsOwnTablesAreIgnored() {
        assertThat(shown(NFT, table("forward", "").replace("office", "weft_wg0.routing"), needs().forwarding(ROUTER)))
                .isEmpty();
    }

    @Test
    void rulesAreUnknownWithoutAProgramToListThem() {
        assertThat(Firewalls.read(new PrintingRunner(Map.of()), root)).isEmpty();
        assertThat(shown(NFT, "", needs().ports())).isEmpty();
    }

    @Test
    void firewalldIsUnknownWithoutNft() {
        Map<String, String> outputs = Map.of(IPTABLES, "-P INPUT ACCEPT\n", "firewall-cmd --state", "running\n");

        assertThat(Firewalls.read(new PrintingRunner(outputs), root)).isEmpty();
    }

    @Test
    void dockerUnitKeepsEarlierRulesWithoutDuplicates() throws IOException {
        Files.createFile(
                Files.createDirectories(root.resolve("lib/systemd/system")).resolve("docker.service"));
        Path dropIn = Files.createDirectories(root.resolve("etc/systemd/system/docker.service.d"))
                .resolve("weft.conf");
        Files.writeString(dropIn, "[Service]\nExecStartPost=-true");

        for (int run = 0; run < 2; run++) {
            remedy(IPTABLES, DOCKER + REPLIES, needs().forwarding(ROUTER))
                    .forEach(change -> change.make(new PrintingRunner(Map.of())));
        }

        assertThat(dropIn).hasContent("""
                [Service]
                ExecStartPost=-true
                ExecStartPost=-iptables -D DOCKER-USER -i wg0 -j ACCEPT
                ExecStartPost=-iptables -I DOCKER-USER -i wg0 -j ACCEPT
                """);
    }
}
