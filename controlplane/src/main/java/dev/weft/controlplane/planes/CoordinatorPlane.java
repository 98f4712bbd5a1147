package dev.weft.controlplane.planes;

import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.coordinator.CoordinatorClient;
import dev.weft.controlplane.coordinator.CoordinatorState;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.SodiumCrypto;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.invite.NamedCoordinator;
import dev.weft.controlplane.nodeplane.NodePlane;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Members and their states from one service. It stores and forwards what the members have signed, so it can be late or
 * away, and no more; who reports to it lives as long as it says so. While it is away its last word stands.
 */
public final class CoordinatorPlane extends LedPlane {
    private final CoordinatorAddress address;
    private final Subscription following;
    private final CompletableFuture<Void> inStep = new CompletableFuture<>();
    private volatile @Nullable CoordinatorClient client;
    private volatile @Nullable Subscription pushing;
    private volatile Map<NodeId, MemberStatus> statuses = Map.of();

    CoordinatorPlane(NodePlane node, CoordinatorAddress address) {
        super(node, PlaneKind.COORDINATOR);
        this.address = address;
        this.following = follow();
    }

    /**
     * Who is on another plane has said so, signed: the coordinator's silence about it, or its old word, is no verdict.
     */
    @Override
    MemberStatus judge(Member member) {
        return reports(member) ? statuses.getOrDefault(member.id(), member.status()) : member.status();
    }

    private static boolean reports(Member member) {
        return member.services().stream()
                .filter(service -> service.name().equals(Service.MESH))
                .anyMatch(service ->
                        PlaneKind.COORDINATOR.word().equals(service.attributes().get(Service.MESH_PLANE)));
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
                now.text().isEmpty() ? "" : word(now.phase()) + ": " + now.text());
    }

    private static String word(CoordinatorState.Phase phase) {
        return phase.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    CompletableFuture<Void> begin() {
        CoordinatorClient started = CoordinatorClient.start(
                address, node.keys(), node.snapshot().view().network(), new NodeEntries(node), new Hearing());
        client = started;
        pushing = node.subscribe((snapshot, events) -> started.entriesChanged());
        return inStep;
    }

    /** Who joins with it begins with this coordinator. */
    @Override
    public CompletableFuture<String> invite(InviteRequest request) {
        return super.invite(request).thenApply(token -> naming(address, token));
    }

    /** An address that means something else on each machine is of no use to others. */
    static String naming(CoordinatorAddress address, String token) {
        if (address.isLoopback()) {
            return token;
        }
        try {
            return InviteToken.parse(token, SodiumCrypto.orPortable())
                    .with(new NamedCoordinator(address.place(), address.key()))
                    .toText();
        } catch (MalformedException e) {
            throw new IllegalStateException("this node has issued an invalid token", e);
        }
    }

    @Override
    void retire() {
        end(CoordinatorClient::leave);
    }

    @Override
    public void close() {
        end(CoordinatorClient::close);
    }

    private void end(Consumer<CoordinatorClient> ending) {
        following.close();
        Subscription toTell = pushing;
        if (toTell != null) {
            toTell.close();
        }
        // Waits for a listener that may wait for this plane's lock: so nothing here holds it.
        CoordinatorClient begun = client;
        if (begun != null) {
            ending.accept(begun);
        }
    }

    /** What the coordinator says. */
    private final class Hearing implements CoordinatorClient.Listener {
        @Override
        public void entries(List<Entry> entries) {
            var unused = node.take(entries);
        }

        @Override
        public void statuses(Map<NodeId, MemberStatus> now, Instant asOf) {
            statuses = Map.copyOf(now);
            judgeAgain();
        }

        @Override
        public void state(CoordinatorState now) {
            if (now.phase() == CoordinatorState.Phase.IN_STEP) {
                inStep.complete(null);
            }
        }
    }
}
