package dev.weft.controlplane.surroundings;

import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Like {@code synchronized}, for work that waits for its {@link Surroundings}. Threads take turns in order. */
public final class Mutex {
    /** The first has its turn. Each thread stands here once, which bounds it. */
    private final Queue<CompletableFuture<Void>> line = new ConcurrentLinkedQueue<>();

    private volatile @Nullable Thread owner;

    public <T> T get(Supplier<T> work) {
        return get(work, Surroundings.FOREVER, IllegalStateException::new);
    }

    /** @param late is thrown if the turn has not come within that time; the work then never runs */
    public <T> T get(Supplier<T> work, long millis, Supplier<RuntimeException> late) {
        if (Thread.currentThread().equals(owner)) {
            return work.get();
        }
        CompletableFuture<Void> turn = new CompletableFuture<>();
        line.add(turn);
        try {
            callFirst();
            Surroundings.current().join(turn, millis);
        } catch (CompletionException e) {
            leave(turn);
            throw late.get();
        }
        owner = Thread.currentThread();
        try {
            return work.get();
        } finally {
            owner = null;
            leave(turn);
        }
    }

    @SuppressWarnings("UndefinedEquals") // a future equals only itself
    private void leave(CompletableFuture<Void> turn) {
        line.remove(turn);
        callFirst();
    }

    private void callFirst() {
        Optional.ofNullable(line.peek()).ifPresent(first -> first.complete(null));
    }

    public void run(Runnable work) {
        get(() -> {
            work.run();
            return this;
        });
    }
}
