package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Snapshot;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the agent sets beside the peers is planned and repaired like them. */
@Tag("lab")
@Timeout(60)
class PlanNamespaceTest extends NamespaceMesh {
    PlanNamespaceTest(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void planShowsAndRepairsARelayTableAndANarrowRoute() {
        ReconcilePass pass =
                node(1).reconcilePass(node(1).config(KEEPALIVE_SECONDS).withRelay(true));
        Snapshot snapshot = new Snapshot(
                1,
                Worlds.node(1),
                Snapshot.Standing.MEMBER,
                Worlds.view(seen(1), seen(2)),
                limiting(2, 1_300),
                Map.of());
        String address = Objects.requireNonNull(member(2).meshIp4()).getHostAddress();
        pass.pass(snapshot);
        assertThat(pass.plan(snapshot).describe()).isEmpty();

        node(1).run("nft", "delete", "table", "inet", "weft_" + name() + ".relay");
        node(1).run("ip", "route", "delete", address, "dev", name());

        assertThat(pass.plan(snapshot).describe())
                .containsExactly(
                        "set the table inet weft_" + name() + ".relay of nftables",
                        "add route " + address + "/32 dev " + name() + " mtu 1300");
        pass.pass(snapshot);
        assertThat(pass.plan(snapshot).describe()).isEmpty();
        assertThat(node(1).run("ip", "route", "get", address)).contains("mtu 1300");
        assertThat(node(1).run("nft", "list", "tables")).contains(".relay");
    }

    private String name() {
        return node(1).config(KEEPALIVE_SECONDS).name();
    }

    private Member seen(int number) {
        return LargeViews.current(node(number).seenBy(node(1), MemberStatus.ALIVE));
    }

    private static Reach limiting(int number, int bytes) {
        return new Reach(
                List.of(),
                List.of(),
                new TreeMap<>(),
                new TreeSet<>(),
                new TreeSet<>(),
                new TreeMap<>(Map.of(Worlds.node(number), bytes)),
                List.of(),
                Map.of());
    }
}
