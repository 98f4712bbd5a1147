package dev.weft.agent.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Other programs' packet filters, as their commands print them. */
class ForwardFilterTest {
    private static final String OWN =
            "table inet weft_wg0.routing {\n\tchain forward {\n\t\tiifname \"wg0\" accept\n\t}\n}\n";
    private static final String DOCKER = "-P FORWARD DROP\n-N DOCKER-USER\n-A FORWARD -j DOCKER-USER\n";

    private static Check look(Map<String, String> outputs) {
        return ForwardFilter.look(
                List.of("wg0", "wg0-guests"), command -> outputs.getOrDefault(String.join(" ", command), ""));
    }

    @Test
    void weftsOwnTablesAreNoExcuse() {
        assertThat(look(Map.of("nft list ruleset", OWN)).state()).isEqualTo(Check.State.FINE);
        assertThat(look(Map.of("nft list ruleset", OWN, "iptables -S", DOCKER)).text())
                .contains("Docker drops", "iptables -I DOCKER-USER -i wg0 -j ACCEPT", "-o wg0-guests -j ACCEPT");
    }

    @Test
    void onlyTheInterfacesWithoutARuleAreNamed() {
        assertThat(look(Map.of("iptables -S", DOCKER + "-A DOCKER-USER -i wg0-guests -j ACCEPT\n"))
                        .text())
                .contains("-i wg0 ")
                .doesNotContain("wg0-guests");
    }

    @Test
    void eachFirewallGetsItsOwnCommand() {
        String ruleset =
                "table ip nat {\n}\ntable inet office {\n\tchain through {\n\t\ttype filter hook forward priority filter; policy drop;\n\t}\n}\n";
        assertThat(look(Map.of("nft list ruleset", ruleset + OWN)).text())
                .contains("nft insert rule inet office through iifname wg0 accept;");
        assertThat(look(Map.of("iptables -S", "-P FORWARD DROP\n")).text())
                .contains("iptables -I FORWARD -i wg0 -j ACCEPT;");
        assertThat(look(Map.of(
                                "iptables -S",
                                "-P FORWARD DROP\n",
                                "ufw status",
                                "Status: active\nAnywhere on wg0  ALLOW  Anywhere\n"))
                        .text())
                .contains("ufw route allow in on wg0;");
        assertThat(look(Map.of("firewall-cmd --state", "running\n")).text())
                .contains("--zone=trusted --add-interface=wg0;");
    }
}
