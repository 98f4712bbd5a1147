package dev.weft.controlplane.virtual;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One run of a program whose threads take turns in virtual time. Only one real thread may be inside at once. */
public final class VirtualProcess {
    /** Stands for the buffers of its sockets. */
    private static final int MAX_WAITING_DATAGRAMS = 1_000;

    private static volatile @Nullable VirtualProcess current;
    private static volatile boolean isInTask;

    private final Surroundings surroundings;
    private final List<Runnable> overdue = new ArrayList<>();
    private Runnable commands = () -> {};
    private boolean isPaused;
    private boolean hasEnded;

    /** The time and the network, as its machine has them. */
    public interface Surroundings {
        void after(long millis, Runnable action);

        /** Lets time pass for all processes, also from within a task. */
        void runUntil(BooleanSupplier condition, long atMostMillis);

        /** @param refused runs if the other host answers that nothing listens */
        void send(InetSocketAddress to, byte[] datagram, Runnable refused);

        /** Sends a datagram to the coordinator, and names who gets those that it sends from now on. */
        void report(byte[] datagram, Consumer<byte[]> receiver);

        /** The status and the body of the coordinator's answer, if there is one. */
        Optional<Map.Entry<Integer, byte[]>> ask(String path, String token, byte[] body);
    }

    public VirtualProcess(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    /** The one to which new threads and sockets belong. */
    public static VirtualProcess current() {
        return Objects.requireNonNull(current);
    }

    /** If not, time stands still until the request that is being served has its answer. */
    public static boolean isInTask() {
        return isInTask;
    }

    public void makeCurrent() {
        current = this;
    }

    public Surroundings surroundings() {
        return surroundings;
    }

    public void after(long millis, Runnable task) {
        surroundings.after(millis, () -> run(task));
    }

    /** Runs the task now, after the pause, or never if the process has ended. */
    public void run(Runnable task) {
        if (isPaused) {
            overdue.add(task);
        } else if (!hasEnded) {
            VirtualProcess outer = current;
            boolean wasInTask = isInTask;
            current = this;
            isInTask = true;
            try {
                task.run();
            } finally {
                current = outer;
                isInTask = wasInTask;
            }
        }
    }

    public void receive(Runnable datagram) {
        if (overdue.size() < MAX_WAITING_DATAGRAMS) {
            run(datagram);
        }
    }

    /** Names the loop for whose answers the other threads wait. */
    public void serveWith(Runnable loop) {
        commands = loop;
    }

    /** Blocks one thread while the others go on. */
    public void await(BooleanSupplier condition, long atMostMillis) {
        if (!condition.getAsBoolean()) {
            run(commands);
            surroundings.runUntil(condition, atMostMillis);
        }
    }

    public void pause() {
        isPaused = true;
    }

    public void resume() {
        isPaused = false;
        overdue.forEach(task -> after(0, task));
        overdue.clear();
    }

    public void end() {
        hasEnded = true;
    }

    public boolean hasEnded() {
        return hasEnded;
    }
}
