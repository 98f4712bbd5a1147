package dev.weft.agent.routing;

import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.TrustChange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Writes facts and rules into the ledger. */
public final class Statements {
    private static final long SIGN_WITHIN_SECONDS = 15;

    private Statements() {}

    /**
     * Returns once the entry is stored.
     *
     * @param value null to withdraw the fact
     */
    public static <T> void state(ControlPlane controlPlane, Topic<T> topic, String key, @Nullable T value) {
        sign(controlPlane, List.of(new TrustChange.State<>(topic, key, value)));
    }

    /** Signs the changes one after the other, and returns once all are stored. */
    public static void sign(ControlPlane controlPlane, List<TrustChange> changes) {
        changes.forEach(change -> await(controlPlane.governance().sign(change)));
    }

    /** Returns the control plane's answer, or throws its refusal. */
    public static <T> T await(CompletableFuture<T> answer) {
        try {
            return answer.orTimeout(SIGN_WITHIN_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
