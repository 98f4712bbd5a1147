package dev.weft.agent.testing;

import dev.weft.agent.plane.PlaneCheckJson;
import dev.weft.agent.plane.PlaneControl;
import dev.weft.agent.plane.PlaneJson;
import dev.weft.agent.plane.PlaneRequestJson;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.account.JournalLine;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Accepts a switch to any control plane except the coordinator, which is unreachable. */
public final class FakePlanes implements PlaneControl {
    public volatile List<JournalLine> journal = List.of();
    public volatile @Nullable CoordinatorAddress coordinator;
    private volatile String plane = "gossip";

    @Override
    public List<JournalLine> journal() {
        return journal;
    }

    @Override
    public PlaneJson state() {
        return plane.equals("gossip")
                ? new PlaneJson(plane, null, "2026-01-02T03:04:05Z", null, "")
                : new PlaneJson(plane, "/etc/weft/members", "2026-01-02T03:04:05Z", "2026-01-01T00:00:00Z", "");
    }

    @Override
    public Optional<CoordinatorAddress> coordinator() {
        return Optional.ofNullable(coordinator);
    }

    @Override
    public PlaneCheckJson check(PlaneRequestJson request) {
        requireNoCoordinator(request);
        return new PlaneCheckJson(
                String.valueOf(request.plane()),
                "/etc/weft/members",
                "2026-01-01T00:00:00Z",
                3,
                List.of(new PlaneCheckJson.ChangeJson(
                        Samples.node(3).toString(), "node3", "has another WireGuard key")),
                List.of("node4"));
    }

    @Override
    public PlaneJson use(PlaneRequestJson request) {
        requireNoCoordinator(request);
        plane = String.valueOf(request.plane());
        return state();
    }

    private static void requireNoCoordinator(PlaneRequestJson request) {
        if ("coordinator".equals(request.plane())) {
            throw new ControlPlaneException("the coordinator does not answer");
        }
    }

    @Override
    public String export() {
        return "weft members 1\n";
    }

    @Override
    public void follow(Snapshot snapshot) {}

    @Override
    public void onChange(Runnable action) {}

    @Override
    public void stopFollowing() {}
}
