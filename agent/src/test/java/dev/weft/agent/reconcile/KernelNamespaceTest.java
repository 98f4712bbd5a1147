package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.testing.KernelText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The fake kernel and a real one are given the same commands and the same agent, and must never differ. */
@Tag("lab")
@Timeout(300)
class KernelNamespaceTest {
    private static final int STEPS = 10;

    private final FakeKernel fake = FakeKernel.withTwoNetworks();

    @AutoClose
    private final NamespaceNode node;

    private final Path fakeFolder;
    private final Path realFolder;

    KernelNamespaceTest(@TempDir Path folder, @TempDir Path fakeFolder, @TempDir Path realFolder) throws IOException {
        this.node = new NamespaceNode(1, folder);
        this.fakeFolder = fakeFolder;
        this.realFolder = realFolder;
        node.run("sh", "-ec", """
                sysctl -q net.ipv4.ip_forward=0 net.ipv4.conf.all.rp_filter=1 net.ipv4.conf.default.src_valid_mark=0
                for name in eth0 lan0; do
                    ip link add $name type veth peer name far$name; ip link set $name up; ip link set far$name up
                done
                ip address add 198.18.0.1/24 dev eth0; ip address add 192.168.1.1/24 dev lan0
                ip route add default via 198.18.0.254
                """);
    }

    private Set<String> real() {
        return KernelText.of(node.network(), node.runner());
    }

    private void assertSame(String after) {
        assertThat(KernelText.of(fake, fake)).as("after %s", after).containsExactlyElementsOf(real());
    }

    private void type(String command) {
        assertThat(succeeds(() -> fake.type(command)))
                .as(command)
                .isEqualTo(succeeds(() -> node.run(command.split(" ", -1))));
        assertSame(command);
    }

    private static boolean succeeds(Runnable command) {
        try {
            command.run();
            return true;
        } catch (MachineException e) {
            return false;
        }
    }

    @Test
    void commandsHaveTheSameEffectsAndErrors() {
        fake.machine().createInterface("wg0");
        node.machine().createInterface("wg0");
        """
                ip route replace 10.9.0.0/24 dev wg0 table 7
                ip addr add 10.86.0.1/16 dev wg0
                ip addr add 10.86.0.1/16 dev wg0
                ip addr add fd00::1/48 dev wg0
                ip link set dev wg0 up
                ip route replace 10.9.0.0/24 dev wg0 table 7 src 10.86.0.2
                ip route replace 10.9.0.0/24 dev wg0 table 7 src 10.86.0.1
                ip route replace 10.9.0.0/24 dev wg0 table 7 mtu 1300
                ip route replace unreachable 10.9.0.0/24 table 7 metric 5182
                ip route replace fd01::/64 dev wg0 table 7
                ip route replace unreachable fd01::/64 table 7 metric 5182
                ip route replace unreachable fd00::9/128
                ip route add 10.9.0.0/24 dev wg0 table 7
                ip route del 10.8.0.0/24 dev wg0 table 7
                ip addr del 10.86.0.1/16 dev wg0
                ip addr add 10.86.0.1/16 dev wg0
                ip link set dev wg0 down
                ip link set dev wg0 up
                ip -4 rule add pref 9 iif wg0 prohibit protocol kernel
                ip -4 rule add pref 9 iif wg0 prohibit protocol kernel
                ip -6 rule add pref 8 iif wg0 fwmark 0x2/0x2 goto 10 protocol kernel
                ip -6 rule add pref 10 iif wg0 nop protocol kernel
                ip -4 rule add pref 7 not fwmark 0xca6c/0xffffffff lookup 51820
                ip -4 rule del pref 9 iif wg0 lookup main
                ip -4 rule del pref 9 iif wg0 prohibit
                wg set wg0 peer %1$s allowed-ips 10.86.0.2/32,10.86.0.3/32 peer %2$s allowed-ips 10.86.0.3/32
                wg set wg0 peer %1$s remove
                wg set lan0 peer %1$s remove
                ip link delete dev wg0
                ip link delete dev wg0
                """.formatted(Worlds.key(2), Worlds.key(3)).lines().forEach(this::type);
    }

    @Test
    void routesLoseTheirCarrierWithTheCable() {
        node.run("ip", "link", "set", "farlan0", "down");
        fake.setCarrier("lan0", false);

        Route dead = new Route(Role.OWN_LAN.lan(), "lan0", TableRoute.MAIN, false, 0, null);
        assertThat(fake.routes()).contains(dead);
        Eventually.within(
                5_000, "the route has no carrier", () -> node.network().routes().contains(dead));
    }

    @Test
    void walkThroughRolesWithDriftEndsAlikeAndDownLeavesNoTrace() {
        long seed = Long.getLong("walk.seed", 1);
        System.out.println("seed " + seed + "; -Dwalk.seed chooses another");
        Random random = new Random(seed);
        Set<String> untouched = real();
        for (int step = 0; step < STEPS; step++) {
            Set<Role> roles = Role.random(random);
            TestAgent onFake = new TestAgent(fake.machine(), fakeFolder, roles).run(1);
            TestAgent onReal = new TestAgent(node.machine(), realFolder, roles).run(1);
            assertSame(roles.toString());
            assertThat(onReal.warnings())
                    .as(onReal.health.findings().toString())
                    .isEmpty();
            if (Files.exists(realFolder.resolve(BootFile.FILE))) {
                node.run(
                        "nft",
                        "--check",
                        "-f",
                        realFolder.resolve(BootFile.FILE).toString());
            }

            type(Drift.random(fake, random));
            onFake.run(1);
            onReal.run(1);
            assertSame(roles + " and drift");
            assertThat(roles.contains(Role.DOWN)
                            || onReal.pass.plan(onReal.snapshot).isEmpty())
                    .isTrue();
        }
        new TestAgent(node.machine(), realFolder, EnumSet.of(Role.DOWN)).run(1);
        assertThat(real()).isEqualTo(untouched);
    }
}
