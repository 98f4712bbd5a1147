package dev.weft.controlplane;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.identity.RecoveryPhrase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Facts, and the decisions of owners and of the recovery key. Each call completes with the ledger's view once the
 * decision is stored durably, or fails with {@link ControlPlaneException}. An implementation needs only
 * {@link #preview} and {@link #decide}.
 */
public interface Governance {
    /** Promotes or demotes a member. Those of its decisions that this node holds stay in force. */
    default CompletableFuture<View> setRole(NodeId member, Role role) {
        return sign(new TrustChange.SetRole(member, role));
    }

    /** Issues an invite for one machine that becomes an owner, replaces a member, or both; returns the token. */
    default CompletableFuture<String> invite(Duration validity, Role role, @Nullable NodeId replaces) {
        return replaces == null
                ? issue(null, validity, role)
                : replace(new TrustChange.Replace(new TrustChange.Revoke(replaces)), validity, role);
    }

    /** Gives a network that has no recovery key this one. Only its founder can. */
    default CompletableFuture<View> setRecoveryKey(PublicKey32 key) {
        return sign(new TrustChange.SetRecoveryKey(key));
    }

    /**
     * Revokes machines with the recovery key, and makes this one the most senior owner. Works on a revoked machine too.
     *
     * @param dryRun whether to return the resulting view without signing anything
     */
    default CompletableFuture<View> recover(RecoveryPhrase phrase, List<Loss> losses, boolean dryRun) {
        TrustChange recovery = new TrustChange.Recover(phrase, losses);
        return dryRun
                ? preview(List.of(recovery))
                        .thenApply(preview -> preview.after().view())
                : sign(recovery);
    }

    /** States a fact, or removes it if the value is null. Signs nothing if that changes nothing. */
    default <T> CompletableFuture<View> state(Topic<T> topic, String key, @Nullable T value) {
        return sign(new TrustChange.State<>(topic, key, value));
    }

    /** Like {@link ControlPlane#signRules}, but an owner's rules bind only it and those who joined through it. */
    default CompletableFuture<View> signOwnRules(String text, long trialMillis) {
        return sign(new TrustChange.SignRules(text, trialMillis, true));
    }

    /**
     * Replays the ledger with these changes, and signs nothing. Fails as the changes themselves would.
     *
     * @return the ledger as it is, and as it would be
     */
    default CompletableFuture<Preview> preview(List<TrustChange> changes) {
        return unsupported();
    }

    /** Signs the entries that a {@link #preview} of this change tries. For a leave, use {@link ControlPlane#leave}. */
    default CompletableFuture<View> sign(TrustChange change) {
        return decide(List.of(change), preview -> {}).thenApply(Decided::after);
    }

    /**
     * Rehearses these changes, and signs all their entries in one step, in this order.
     *
     * @param check sees the rehearsal first, on any thread; if it throws, nothing is signed
     */
    default CompletableFuture<Decided> decide(List<TrustChange> changes, Consumer<Preview> check) {
        return unsupported();
    }

    /** Like {@link ControlPlane#revoke}, but can also restore what an owner has removed after the cut. */
    default CompletableFuture<View> revoke(TrustChange.Revoke revocation) {
        return sign(revocation);
    }

    /** Like {@link #invite}, but with a cut for the member that is replaced. */
    default CompletableFuture<String> replace(TrustChange.Replace replacement, Duration validity, Role role) {
        return issue(replacement, validity, role);
    }

    private CompletableFuture<String> issue(TrustChange.@Nullable Replace replacement, Duration validity, Role role) {
        // An invalid time fails the future, like any other refusal.
        return CompletableFuture.completedFuture(validity)
                .thenApply(valid -> new TrustChange.Issue(
                        new InviteRequest(valid, 1, role != Role.MEMBER),
                        role == Role.OWNER,
                        replacement == null ? null : replacement.revocation().member()))
                .thenCompose(invite ->
                        decide(replacement == null ? List.of(invite) : List.of(replacement, invite), preview -> {}))
                .thenApply(Decided::token);
    }

    /** Once this node has left: the members that have confirmed that they know. Never blocks. */
    default Set<NodeId> awareOfLeave() {
        return Set.of();
    }

    private static <T> CompletableFuture<T> unsupported() {
        return CompletableFuture.failedFuture(new ControlPlaneException("this control plane cannot do that"));
    }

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
