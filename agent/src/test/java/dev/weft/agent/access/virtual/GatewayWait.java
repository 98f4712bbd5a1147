package dev.weft.agent.access.virtual;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A request's wait for a guest's gateway, in virtual time. */
public final class GatewayWait<T> extends CompletableFuture<T> {
    private static final long PAUSE_MILLIS = 1_000;

    @Override
    public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
        if (Requests.isKilled.getAsBoolean()) {
            cancel(false);
        }
        for (long left = unit.toMillis(timeout); left > 0 && !isDone(); left -= PAUSE_MILLIS) {
            VirtualTime.passing.accept(PAUSE_MILLIS);
        }
        complete(value);
        return this;
    }
}
