package dev.weft.agent.routing;

import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.surroundings.Surroundings;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Writes what this machine finds about itself into the ledger. */
public final class Statements {
    public static final long ANSWER_WITHIN_MILLIS = 15_000;

    private Statements() {}

    /**
     * Returns once the entry is stored.
     *
     * @param value null to withdraw the fact
     */
    public static <T> void state(ControlPlane controlPlane, Topic<T> topic, String key, @Nullable T value) {
        if (topic.byOwners()) {
            throw new IllegalArgumentException("an owners' fact is a decision: " + topic.name());
        }
        await(controlPlane.governance().state(topic, key, value));
    }

    /** Returns the control plane's answer, or throws its refusal. */
    public static <T> T await(CompletableFuture<T> answer) {
        return await(answer, ANSWER_WITHIN_MILLIS);
    }

    /** The same with another time limit. */
    public static <T> T await(CompletableFuture<T> answer, long millis) {
        return Surroundings.current().result(answer, millis);
    }
}
