package dev.weft.controlplane;

import dev.weft.controlplane.identity.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Facts, and the decisions of owners and of the recovery key. Each call completes with the ledger's view once the
 * decision is stored durably, or fails with {@link ControlPlaneException}.
 */
public interface Governance {
    /** Promotes or demotes a member. Those of its decisions that this node holds stay in force. */
    default CompletableFuture<View> setRole(NodeId member, Role role) {
        return sign(new TrustChange.SetRole(member, role));
    }

    /** States a fact, or removes it if the value is null. Signs nothing if that changes nothing. */
    default <T> CompletableFuture<View> state(Topic<T> topic, String key, @Nullable T value) {
        return sign(new TrustChange.State<>(topic, key, value));
    }

    /**
     * Replays the ledger with these changes, and signs nothing. Fails as the changes themselves would.
     *
     * @return the ledger as it is, and as it would be
     */
    CompletableFuture<Preview> preview(List<TrustChange> changes);

    /** Signs the entries that a {@link #preview} of this change tries. For a leave, use {@link ControlPlane#leave}. */
    default CompletableFuture<View> sign(TrustChange change) {
        return decide(List.of(change), preview -> {}).thenApply(Decided::after);
    }

    /**
     * Rehearses these changes, and signs all their entries in one step, in this order.
     *
     * @param check sees the rehearsal first, on any thread; if it throws, nothing is signed
     */
    CompletableFuture<Decided> decide(List<TrustChange> changes, Consumer<Preview> check);

    /** Once this node has left: the members that have confirmed that they know. Never blocks. */
    Set<NodeId> awareOfLeave();

    /**
     * What {@link #decide} has signed: this node's entries from {@code first} to {@code last}, if there are any.
     *
     * @param token that of its invite; empty if it has none
     */
    record Decided(View before, View after, long first, long last, String token) {}

    /** A ledger before and after a change. */
    record Preview(LedgerCopy before, LedgerCopy after) {}

    /**
     * A machine to revoke. What it signed counts up to both limits.
     *
     * @param cut the number of its last entry that counts; null for no such limit
     * @param since when it was stolen; null for no such limit
     */
    record Loss(
            NodeId machine, @Nullable Long cut, @Nullable Instant since) {}
}
