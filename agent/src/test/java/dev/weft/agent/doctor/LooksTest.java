package dev.weft.agent.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.CommandRunner;
import dev.weft.controlplane.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LooksTest {
    private static final Instant NOW = Instant.parse("2026-12-18T10:30:00Z");
    private static final InetAddress MESH = Endpoint.parseAddress("10.86.0.18");
    private static final InetAddress OUTSIDE = Endpoint.parseAddress("192.0.2.18");

    /** Programs that are installed, each by what it prints. */
    private record Printing(Map<String, String> outputs) implements CommandRunner {
        @Override
        public String run(List<String> command, String input) {
            return outputs.getOrDefault(String.join(" ", command), "");
        }

        @Override
        public boolean has(String program) {
            return outputs.keySet().stream().anyMatch(command -> command.startsWith(program + " "));
        }
    }

    private static KnownMember member(String name, Instant since) {
        return new KnownMember(name, true, since, MESH, List.of(OUTSIDE));
    }

    private static Check firewall(Map<String, String> outputs) {
        return new Firewall(new Printing(outputs), List.of(51820, 51821)).look();
    }

    @Test
    void aFilterThatDropsByDefaultNeedsRulesForThePorts() {
        String chain = "table inet filter { chain input { type filter hook input priority filter; policy drop; %s } }";

        assertThat(firewall(Map.of("nft list ruleset", chain.formatted("tcp dport 22 accept"))))
                .matches(check -> check.state() == Check.State.NOTE)
                .matches(check -> check.text().contains("accept UDP 51820 and 51821"));
        assertThat(firewall(Map.of("nft list ruleset", chain.formatted("udp dport { 51820, 51821 } accept")))
                        .state())
                .isEqualTo(Check.State.FINE);
        assertThat(firewall(Map.of("iptables -S", "-P INPUT DROP\n-A INPUT -p tcp --dport 22 -j ACCEPT\n"))
                        .state())
                .isEqualTo(Check.State.NOTE);
        assertThat(firewall(Map.of("ufw status", "Status: active\n22/tcp ALLOW Anywhere\n"))
                        .text())
                .contains("ufw allow Weft");
        assertThat(firewall(Map.of("firewall-cmd --state", "running\n", "firewall-cmd --list-services", "ssh weft\n"))
                        .state())
                .isEqualTo(Check.State.FINE);
    }

    @Test
    void anEmptyRulesetIsAnAnswer() {
        assertThat(firewall(Map.of("nft list ruleset", "")).state()).isEqualTo(Check.State.FINE);
        assertThat(firewall(Map.of()).text()).contains("needs root");
    }

    @Test
    void newsFromTheFutureMeansThatAClockIsWrong() {
        ClockCheck clock = new ClockCheck(new Printing(Map.of()), NOW);

        assertThat(clock.look(List.of(member("a", NOW.plusSeconds(30)))).state())
                .isEqualTo(Check.State.FINE);
        assertThat(clock.look(List.of(member("a", NOW), member("b", NOW.plusSeconds(600)))))
                .matches(check -> check.state() == Check.State.TROUBLE)
                .matches(check -> check.text().contains("wrote at 2026-12-18T10:40:00Z"));
    }

    @Test
    void membersAreAskedInsideAndOutside() {
        List<KnownMember> others = List.of(member("gate", NOW), member("desk", NOW));

        assertThat(new Reachability(MESH::equals).look(others).text()).isEqualTo("gate, desk answer through the mesh");
        assertThat(new Reachability(OUTSIDE::equals).look(others).text())
                .isEqualTo("gate, desk answer outside of the mesh");
        assertThat(new Reachability(address -> false).look(others).state()).isEqualTo(Check.State.TROUBLE);
    }

    @Test
    void aModuleThatIsNotLoadedCounts(@TempDir Path modules) throws IOException {
        Path release = Files.createDirectory(modules.resolve("6.1"));
        Files.writeString(release.resolve("modules.dep"), "kernel/drivers/net/wireguard/wireguard.ko.xz: x.ko\n");

        assertThat(Programs.isModuleThere(modules, "6.1")).isTrue();
        assertThat(Programs.isModuleThere(modules, "6.2")).isFalse();
    }
}
