package dev.weft.agent.world;

import dev.weft.controlplane.surroundings.Surroundings;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** A thread of a {@link VirtualProcess}. It runs only in its {@link Turns}, and no time passes while it does. */
final class VirtualThread extends Thread implements Surroundings.Inhabitant {
    /** A loop that never waits takes time, too. */
    private static final int MAX_SPINS = 2_000;

    /** The threads that no request waits for. They react a little late, so that seeds differ in their order. */
    private static final Set<String> LAGGING = Set.of("reconciler", "agent", "endpoints", "network-watch");

    final CompletableFuture<Void> ended = new CompletableFuture<>();

    private final VirtualProcess process;
    private final World world;
    private final Runnable work;
    private final boolean lags;
    private long waits;
    private boolean isWaiting = true;
    private int spins;

    /** Unwinds the threads of a process that is gone. */
    static final class Gone extends Error {
        private static final long serialVersionUID = 1L;
    }

    VirtualThread(VirtualProcess process, String name, Runnable work) {
        super(process + " " + name);
        this.process = process;
        this.world = process.world;
        this.work = work;
        this.lags = LAGGING.contains(name);
        setDaemon(true);
    }

    static VirtualThread current() {
        if (currentThread() instanceof VirtualThread thread) {
            return thread;
        }
        throw new AssertionError("only a process of the world may wait for its sockets");
    }

    @Override
    public Surroundings surroundings() {
        return process;
    }

    @Override
    public void run() {
        world.turns.awaitTurn();
        try {
            requireAlive();
            work.run();
            ended.complete(null);
        } catch (RuntimeException | Error e) {
            if (!process.hasEnded()) {
                world.turns.fail(e);
            }
        }
        world.threads.remove(this);
        if (world.isClosing) {
            world.turns.giveBack();
        } else {
            world.turns.handOver();
        }
    }

    @Override
    public void interrupt() {
        super.interrupt();
        if (!equals(currentThread())) {
            wake();
        }
    }

    /** Ends the present wait, if there is one. */
    void wake() {
        if (isWaiting) {
            resumeAfter(0);
        }
    }

    private void resumeAfter(long millis) {
        long wait = waits;
        long lag = lags ? world.lagMillis() : 0;
        world.time.after(
                millis + lag,
                () -> process.whenRunning(() -> {
                    if (waits == wait) {
                        waits++;
                        isWaiting = false;
                        world.turns.resume(this);
                    }
                }));
    }

    /** Waits, by the machine's monotonic clock, until the condition holds, and returns whether it does. */
    boolean waitFor(BooleanSupplier condition, long millis, Bell bell) {
        requireAlive();
        if (++spins == MAX_SPINS) {
            block(1);
        }
        long start = process.monotonicMillis();
        Runnable wake = this::wake;
        bell.listeners.add(wake);
        try {
            while (!condition.getAsBoolean()) {
                long left = millis - (process.monotonicMillis() - start);
                if (left <= 0) {
                    return false;
                }
                block(left);
            }
            return true;
        } finally {
            bell.listeners.remove(wake);
        }
    }

    private void block(long millis) {
        spins = 0;
        isWaiting = true;
        if (millis < Surroundings.FOREVER / 2) {
            resumeAfter(millis);
        }
        world.turns.waitForTurn();
        requireAlive();
    }

    private void requireAlive() {
        if (world.isClosing) {
            throw new Gone();
        }
    }

    /** For a thread whose process has just ended. */
    void vanish() {
        block(Surroundings.FOREVER);
    }
}
