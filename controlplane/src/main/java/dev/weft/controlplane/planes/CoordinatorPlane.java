package dev.weft.controlplane.planes;

import dev.weft.controlplane.ControlPlane.Subscription;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.coordinator.CoordinatorClient;
import dev.weft.controlplane.coordinator.CoordinatorState;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.underlay.Underlay;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gets members and their statuses from a single service. The coordinator only stores and forwards entries signed by
 * members, so at worst it is late or unavailable. Members that report to it count as alive for as long as it says they
 * are. While it is unavailable, its last report stays in effect.
 */
final class CoordinatorPlane extends LedPlane {
    private final CoordinatorAddress address;
    private final Underlay underlay;
    private final CompletableFuture<Void> inStep = new CompletableFuture<>();
    private volatile @Nullable CoordinatorClient client;
    private volatile @Nullable Subscription pushing;
    private volatile Map<NodeId, MemberStatus> statuses = Map.of();

    CoordinatorPlane(NodePlane node, CoordinatorAddress address, Underlay underlay) {
        super(node);
        this.address = address;
        this.underlay = underlay;
    }

    /**
     * A member on another plane has announced that in a signed entry, so a missing or stale report from the coordinator
     * is not a verdict on it.
     */
    @Override
    Observation judge(Member member, Observation byLedger) {
        MemberStatus reported = statuses.get(member.id());
        if (!reports(member)) {
            return asHearsay(byLedger);
        } else if (reported == null) {
            return byLedger.status() == MemberStatus.ALIVE
                    ? byLedger.because(Observation.Reason.UNCHECKED)
                    : asHearsay(byLedger);
        }
        Observation state = Observation.of(member.withStatus(reported));
        return reported == MemberStatus.ALIVE ? state : state.because(Observation.Reason.COORDINATOR);
    }

    /** A passive node checks no verdict. */
    private Observation asHearsay(Observation byLedger) {
        return byLedger.reason().isSilence() && !node.snapshot().self().equals(byLedger.witness())
                ? new Observation(byLedger.status(), byLedger.since(), Observation.Reason.REPORTED, byLedger.witness())
                : byLedger;
    }

    private static boolean reports(Member member) {
        return member.services().stream()
                .filter(service -> service.name().equals(Service.MESH))
                .anyMatch(service ->
                        PlaneKind.COORDINATOR.word().equals(service.attributes().get(Service.MESH_PLANE)));
    }

    @Override
    boolean isCatchingUp() {
        CoordinatorClient begun = client;
        return begun != null && begun.state().phase() == CoordinatorState.Phase.CATCHING_UP;
    }

    @Override
    Freshness freshness() {
        CoordinatorClient begun = client;
        if (begun == null) {
            return Freshness.NONE;
        }
        CoordinatorState now = begun.state();
        return new Freshness(
                now.asOf().equals(Instant.EPOCH) ? null : now.asOf(),
                now.text().isEmpty() ? "" : now.phase().word() + ": " + now.text());
    }

    @Override
    CompletableFuture<Void> begin(Runnable judgeAgain) {
        CoordinatorClient started = CoordinatorClient.start(
                address,
                underlay,
                node.keys(),
                node.snapshot().view().network(),
                new NodeEntries(node),
                new CoordinatorListener(judgeAgain));
        client = started;
        pushing = node.subscribe((snapshot, events) -> started.entriesChanged());
        return inStep;
    }

    @Override
    void retire() {
        end(CoordinatorClient::leave);
    }

    @Override
    void close() {
        end(CoordinatorClient::close);
    }

    private void end(Consumer<CoordinatorClient> ending) {
        Subscription toTell = pushing;
        if (toTell != null) {
            toTell.close();
        }
        // This waits for a listener that may need the forwarder's lock, so that must not be held here.
        CoordinatorClient begun = client;
        if (begun != null) {
            ending.accept(begun);
        }
    }

    /** Receives updates from the coordinator. */
    private final class CoordinatorListener implements CoordinatorClient.Listener {
        private final Runnable judgeAgain;

        CoordinatorListener(Runnable judgeAgain) {
            this.judgeAgain = judgeAgain;
        }

        @Override
        public void entries(List<Entry> entries) {
            node.take(entries);
        }

        @Override
        public void statuses(Map<NodeId, MemberStatus> now, Instant asOf) {
            statuses = Map.copyOf(now);
            judgeAgain.run();
        }

        @Override
        public void state(CoordinatorState now) {
            judgeAgain.run();
            if (now.phase() == CoordinatorState.Phase.IN_STEP) {
                node.agreesWithCoordinator().whenComplete((snapshot, failure) -> inStep.complete(null));
            }
        }
    }
}
