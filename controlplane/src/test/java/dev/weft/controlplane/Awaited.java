package dev.weft.controlplane;

import dev.weft.controlplane.ControlPlane.Subscription;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/** Waits until a control plane's snapshot meets a condition. */
public final class Awaited {
    private static final long DEADLINE_SECONDS = 30;

    private Awaited() {}

    public static void await(ControlPlane plane, Predicate<Snapshot> condition) {
        CompletableFuture<Void> met = new CompletableFuture<>();
        Subscription subscription = plane.subscribe((snapshot, events) -> {
            if (condition.test(snapshot)) {
                met.complete(null);
            }
        });
        try {
            met.get(DEADLINE_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new AssertionError("not within " + DEADLINE_SECONDS + " s: " + plane.snapshot(), e);
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        } finally {
            subscription.close();
        }
    }
}
