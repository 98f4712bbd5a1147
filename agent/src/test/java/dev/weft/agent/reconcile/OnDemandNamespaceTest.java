package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.path.StandingWish;
import dev.weft.agent.path.TunnelState;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.time.Clock;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real WireGuard between nodes 1 and 2 of a mesh whose other members exist only in the view. */
@Tag("lab")
@Timeout(120)
class OnDemandNamespaceTest extends NamespaceMesh {
    OnDemandNamespaceTest(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void tunnelIsIdleUntilItsFirstPacketAndDeliversIt() {
        Reconciler first = startLarge(1);
        startLarge(2);

        assertThat(first.tunnels().values()).hasSize(LargeViews.SIZE - 1).allSatisfy(tunnel -> {
            assertThat(tunnel.status()).isEqualTo(TunnelState.Status.IDLE);
            assertThat(tunnel.sentBytes()).isZero();
        });

        assertThat(pingOnce()).contains("1 received");
        assertThat(status(first)).isEqualTo(TunnelState.Status.UP);
        assertThat(first.status().wish()).isEqualTo(StandingWish.NONE);
    }

    @Test
    void memberBehindAFirewallIsAskedToInitiate() {
        node(2).runner().run(List.of("nft", "-f", "-"), """
                table inet guard {
                  chain in {
                    type filter hook input priority 0; policy accept;
                    iifname "to1" udp dport 51820 ct state new drop
                  }
                }
                """);
        Reconciler first = startLarge(1);
        Reconciler second = startLarge(2);

        assertThat(pings(1, 2)).isFalse();
        Eventually.within(
                15_000,
                "node 1 asks",
                () -> !StandingWish.NONE.equals(first.status().wish()));
        assertThat(status(first)).isEqualTo(TunnelState.Status.DOWN);
        StandingWish wish = Objects.requireNonNull(first.status().wish());
        assertThat(wish.members()).containsExactly(Worlds.node(2));

        second.view(large(2, Map.of(1, wish)));
        Eventually.within(10_000, "a ping", () -> pings(1, 2));
    }

    private String pingOnce() {
        return node(1).run(
                        "ping",
                        "-n",
                        "-c1",
                        "-W5",
                        Objects.requireNonNull(member(2).meshIp4()).getHostAddress());
    }

    private TunnelState.Status status(Reconciler first) {
        return Objects.requireNonNull(first.tunnels().get(node(2).key)).status();
    }

    private Reconciler startLarge(int number) {
        node(number).run("ip", "route", "add", "default", "dev", "to" + (3 - number));
        Reconciler reconciler = node(number)
                .reconciler(
                        node(number).config(InterfaceConfig.KEEPALIVE_WHERE_NEEDED),
                        node(number).machine(),
                        Clock.system(),
                        POLL_MILLIS);
        reconcilers.add(reconciler);
        reconciler.view(large(number, Map.of()));
        reconciler.start();
        return reconciler;
    }

    private Snapshot large(int viewer, Map<Integer, StandingWish> wishes) {
        return LargeViews.of(
                viewer,
                wishes,
                LargeViews.current(node(1).seenBy(node(viewer), MemberStatus.ALIVE)),
                LargeViews.current(node(2).seenBy(node(viewer), MemberStatus.ALIVE)));
    }
}
