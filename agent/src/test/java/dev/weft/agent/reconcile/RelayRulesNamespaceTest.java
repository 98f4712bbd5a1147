package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.controlplane.time.Clock;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A relay is no way into its owner's network, whatever else looks after this machine's routing rules. */
@Tag("lab")
class RelayRulesNamespaceTest extends NamespaceMesh {
    RelayRulesNamespaceTest(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void relayRulesAreMarkedAsKernelRulesAndRestored() {
        // As left by an agent that did not set the rules' protocol.
        node(1).run("ip", "rule", "add", "pref", "5183", "iif", "wg0", "prohibit");
        InterfaceConfig plain = node(1).config(KEEPALIVE_SECONDS);
        Reconciler relay = node(1).reconciler(
                        new InterfaceConfig(
                                plain.name(),
                                plain.listenPort(),
                                plain.privateKeyFile(),
                                plain.mtu(),
                                plain.ownKey(),
                                plain.keepaliveSeconds(),
                                true),
                        node(1).machine(),
                        Clock.system(),
                        POLL_MILLIS);
        reconcilers.add(relay);
        relay.view(snapshot(1, Map.of()));
        relay.start();
        assertThat(rules()).hasSize(2).allMatch(rule -> rule.contains("proto kernel"));

        node(1).run("ip", "rule", "del", "pref", "5183");
        Eventually.within(5_000, "put back", () -> rules().size() == 2);
        relay.close();
        assertThat(rules()).as("an agent that stops leaves them").hasSize(2);
    }

    /** Includes their protocol: on reload, systemd-networkd removes all but the kernel's. */
    private List<String> rules() {
        return node(1).run("ip", "-details", "rule", "show")
                .lines()
                .map(String::strip)
                .filter(rule -> rule.contains("iif wg0"))
                .toList();
    }
}
