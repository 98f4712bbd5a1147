package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.os.InstallHint;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.machine.WgInput;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What keeps an agent from starting, said before it changes anything. */
@Tag("lab")
@Timeout(120)
class StartRefusalNamespaceTest extends NamespaceMesh {
    StartRefusalNamespaceTest(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void foreignInterfaceIsLeftAlone() throws IOException {
        node(1).machine().createInterface("wg0");
        node(1).runner()
                .run(
                        List.of(
                                "wg",
                                "set",
                                "wg0",
                                "private-key",
                                WgInput.PIPE,
                                "peer",
                                node(2).key.toString()),
                        node(3).privateKey + "\n");
        Reconciler first = reconciler(1);
        assertThatThrownBy(first::start)
                .isInstanceOf(MachineException.class)
                .hasMessageContaining("belongs to another WireGuard configuration");
        assertThat(first.tunnels()).as("its sessions are not ours").isEmpty();
        assertThatThrownBy(first::tearDown).hasMessageContaining("left alone");
        assertThat(node(1).run("wg", "show", "wg0", "public-key"))
                .contains(node(3).key.toString());
    }

    @Test
    void anIpv6RangeThatIsInUseIsRefusedAndTheRouteNamed() {
        node(1).run("ip", "route", "add", Worlds.IPV6.toString(), "dev", "to2");
        assertThatThrownBy(() -> reconciler(1).start())
                .isInstanceOf(MachineException.class)
                .hasMessageContaining("/48 overlaps the route")
                .hasMessageContaining("/48 dev to2");
        assertThat(node(1).hasInterface()).isFalse();
    }

    @Test
    void newInterfaceNameMovesOnlyTheMeshInterface() {
        start(2);
        start(1).close();
        awaitPings(1, 2);
        node(1).machine().createInterface("other0");
        InterfaceConfig before = node(1).config(KEEPALIVE_SECONDS);
        Reconciler moved = node(1).reconciler(
                        new InterfaceConfig(
                                "mesh0",
                                before.listenPort(),
                                before.privateKeyFile(),
                                before.mtu(),
                                before.ownKey(),
                                before.keepaliveSeconds(),
                                before.relay()),
                        node(1).machine(),
                        Clock.system(),
                        POLL_MILLIS);
        reconcilers.add(moved);
        moved.view(snapshot(1, Map.of()));
        moved.start();
        assertThat(node(1).hasInterface()).as("wg0 is gone").isFalse();
        Eventually.within(10_000, "pings by the new one", () -> pings(1, 2));
        assertThat(node(1).problem()).isEmpty();
        assertThat(node(1).machine().link("other0")).isPresent();
    }

    @Test
    void missingProgramsAreNamed() throws IOException {
        Path programs = Files.createDirectory(folder.resolve("programs"));
        Machine machine = node(1).machine(node(1).runner().withFolders(List.of(programs)));
        Reconciler first = node(1).reconciler(node(1).config(KEEPALIVE_SECONDS), machine, Clock.system(), POLL_MILLIS);
        first.view(snapshot(1, Map.of()));
        assertThatThrownBy(machine::requireReady).hasMessage("ip is not installed: " + InstallHint.of("ip"));
        link(programs, "/usr/sbin/ip", "/usr/bin/nsenter");
        assertThatThrownBy(machine::requireReady).hasMessage("wg is not installed: " + InstallHint.of("wg"));
        link(programs, "/usr/bin/wg", "/usr/bin/setsid");
        assumeFalse(kernelHasWireGuard());
        assertThatThrownBy(first::start)
                .isInstanceOf(MachineException.class)
                .hasMessageContaining("this kernel has no WireGuard and wireguard-go is not installed");
    }

    private boolean kernelHasWireGuard() {
        try {
            node(3).run("ip", "link", "add", "probe0", "type", "wireguard");
            return true;
        } catch (MachineException e) {
            return false;
        }
    }

    private static void link(Path folder, String... programs) throws IOException {
        for (String program : programs) {
            Files.createSymbolicLink(folder.resolve(Path.of(program).getFileName()), Path.of(program));
        }
    }
}
