package dev.weft.controlplane.virtual;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Whoever waits for it lets virtual time pass. */
public final class VirtualFuture<T> extends CompletableFuture<T> {
    private static final long MAX_WAIT_MILLIS = 60_000;

    public static <U> CompletableFuture<U> completedFuture(U value) {
        CompletableFuture<U> future = new VirtualFuture<>();
        future.complete(value);
        return future;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new VirtualFuture<>();
    }

    @Override
    public Executor defaultExecutor() {
        return Runnable::run;
    }

    @Override
    public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
        if (!isDone()) {
            VirtualProcess.current().after(unit.toMillis(timeout), () -> completeExceptionally(new TimeoutException()));
        }
        return this;
    }

    @Override
    public T join() {
        VirtualProcess.current().await(this::isDone, MAX_WAIT_MILLIS);
        if (!isDone()) {
            throw new AssertionError("a thread waits for ever");
        }
        return super.join();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        VirtualProcess.current().await(this::isDone, unit.toMillis(timeout));
        return super.get(0, unit);
    }
}
