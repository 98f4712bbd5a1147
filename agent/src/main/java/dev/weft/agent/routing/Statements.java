package dev.weft.agent.routing;

import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Topic;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Writes facts into the ledger. */
public final class Statements {
    private static final long SIGN_WITHIN_SECONDS = 15;

    private Statements() {}

    /**
     * Returns once the entry is stored.
     *
     * @param value null to withdraw the fact
     */
    public static <T> void state(ControlPlane controlPlane, Topic<T> topic, String key, @Nullable T value) {
        try {
            controlPlane
                    .governance()
                    .state(topic, key, value)
                    .orTimeout(SIGN_WITHIN_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
