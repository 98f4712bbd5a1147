package dev.weft.controlplane.surroundings;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Like {@code synchronized}, for work that waits for its {@link Surroundings}. Threads take turns in order. */
public final class Mutex {
    private final AtomicReference<CompletableFuture<Void>> latest =
            new AtomicReference<>(CompletableFuture.completedFuture(null));
    private volatile @Nullable Thread owner;

    public <T> T get(Supplier<T> work) {
        if (Thread.currentThread().equals(owner)) {
            return work.get();
        }
        CompletableFuture<Void> turn = new CompletableFuture<>();
        Surroundings.current().join(latest.getAndSet(turn));
        owner = Thread.currentThread();
        try {
            return work.get();
        } finally {
            owner = null;
            turn.complete(null);
        }
    }

    public void run(Runnable work) {
        get(() -> {
            work.run();
            return this;
        });
    }
}
