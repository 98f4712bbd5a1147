package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.machine.UserSpaceWireGuard;
import dev.weft.agent.os.machine.WireGuardDevice;
import dev.weft.agent.wireguard.WireGuardDump;
import dev.weft.agent.wireguard.WireGuardSet;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Both kinds of device do the same. On a kernel without WireGuard, the kernel's kind drives wireguard-go through
 * {@code wg}; its netlink side is then left to the virtual machines.
 */
@Tag("lab")
@Timeout(120)
class WireGuardDeviceNamespaceTest extends NamespaceMesh {
    private final Path noSockets;

    WireGuardDeviceNamespaceTest(@TempDir Path folder) {
        super(folder);
        noSockets = folder.resolve("no-sockets");
    }

    @ParameterizedTest(name = "in user space: {0}")
    @ValueSource(booleans = {true, false})
    void appliedSettingsReadBackAsWgShowsThem(boolean inUserSpace) {
        WireGuardDevice device = device(inUserSpace);
        IpPrefix range = IpPrefix.parse("10.86.0.2/32");
        Endpoint endpoint = Endpoint.parse("198.18.0.2:51820");
        assertThat(device.isInUserSpace()).isEqualTo(inUserSpace);
        assertThat(device.read().publicKey()).isEmpty();

        device.setPrivateKey(node(1).config(0).privateKeyFile());
        device.apply(new WireGuardSet("wg0")
                .listenPort(51999)
                .peer(node(2).key)
                .endpoint(endpoint)
                .allowedIps(List.of(range))
                .peer(node(3).key));

        assertThat(device.read()).isEqualTo(WireGuardDump.parse(node(1).run("wg", "show", "wg0", "dump")));
        assertThat(device.read().publicKey()).contains(node(1).key);
        assertThat(device.read().listenPort()).isEqualTo(51999);
        assertThat(device.read().peers()).hasSize(2);

        device.apply(new WireGuardSet("wg0").removePeer(node(3).key));

        assertThat(device.read().peers().values()).singleElement().satisfies(peer -> {
            assertThat(peer.endpoint()).contains(endpoint);
            assertThat(peer.allowedIps()).containsExactly(range);
        });

        node(1).run("ip", "link", "delete", "wg0");

        Eventually.within(30_000, "the process has ended", () -> !node(1).hasWireguardGo());
        assertThatThrownBy(device::read).isInstanceOf(CommandException.class);
    }

    private WireGuardDevice device(boolean inUserSpace) {
        if (inUserSpace) {
            node(1).run("setsid", "wireguard-go", "wg0");
            return node(1).machine().wireguard("wg0");
        }
        Machine machine =
                new Machine(node(1).runner(), node(1).network(), addresses -> {}, new UserSpaceWireGuard(noSockets));
        machine.createInterface("wg0");
        return machine.wireguard("wg0");
    }
}
