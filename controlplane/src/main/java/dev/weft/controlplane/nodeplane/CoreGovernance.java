package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.Governance;
import dev.weft.controlplane.Governance.Loss;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.coordinator.Preview;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Hands the decisions of owners to the core's thread. */
record CoreGovernance(NodeCore core, Loop loop, @Override Set<NodeId> awareOfLeave) implements Governance {
    /** Runs a command on the core's thread. */
    interface Loop {
        <T> CompletableFuture<T> submit(EventLoop.Command<T> command);
    }

    @Override
    public CompletableFuture<View> setRole(NodeId member, Role role) {
        return decide(now -> core.asOwner(now).setRole(member, role));
    }

    @Override
    public CompletableFuture<String> invite(Duration validity, Role role, @Nullable NodeId replaces) {
        return replaces == null
                ? loop.submit(now -> core.invite(validity, role, null, now))
                : replace(new TrustChange.Replace(new TrustChange.Revoke(replaces)), validity, role);
    }

    @Override
    public CompletableFuture<String> replace(TrustChange.Replace replacement, Duration validity, Role role) {
        return loop.submit(now -> core.invite(validity, role, replacement, now));
    }

    @Override
    public CompletableFuture<View> revoke(TrustChange.Revoke revocation) {
        return decide(now -> core.revoke(revocation, now));
    }

    /** A long replay on the core's thread would make the members suspect this node. */
    @Override
    public CompletableFuture<Preview> preview(List<TrustChange> changes) {
        return loop.submit(now -> core.rehearsal(changes, now)).thenApplyAsync(rehearsal -> rehearsal.of(changes));
    }

    @Override
    public CompletableFuture<View> setRecoveryKey(PublicKey32 key) {
        return decide(now -> core.asOwner(now).setRecoveryKey(key));
    }

    @Override
    public CompletableFuture<View> recover(RecoveryPhrase phrase, List<Loss> losses, boolean dryRun) {
        return loop.submit(now -> core.recover(phrase, losses, dryRun, now));
    }

    @Override
    public CompletableFuture<View> signOwnRules(String text, long trialMillis) {
        return decide(now -> core.signOwnRules(text, trialMillis, now));
    }

    @Override
    public <T> CompletableFuture<View> state(Topic<T> topic, String key, @Nullable T value) {
        return decide(now -> core.facts(now).state(topic, key, value));
    }

    private CompletableFuture<View> decide(Consumer<Moment> decision) {
        return loop.submit(now -> {
            decision.accept(now);
            return core.ledgerView();
        });
    }
}
