package dev.weft.controlplane.surroundings;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * What a program gets from outside itself. Nothing else reads a clock, draws chance, makes a thread, waits or opens a
 * socket, so a test that exchanges this runs the whole program in virtual time.
 *
 * <p>A thread has the surroundings that started it. Code must not wait for them while it holds a monitor that another
 * thread may want, because in virtual time only one thread runs at once; {@link Mutex} is for that.
 */
public interface Surroundings {
    /** A wait without a limit. */
    long FOREVER = Long.MAX_VALUE;

    /** A thread whose surroundings are not the machine's. */
    interface Inhabitant {
        Surroundings surroundings();
    }

    /** An address of one of the machine's interfaces. */
    record OwnAddress(InetAddress address, int prefixLength, boolean isPointToPoint) {}

    /** Those of this thread. */
    static Surroundings current() {
        return Thread.currentThread() instanceof Inhabitant thread ? thread.surroundings() : RealSurroundings.MACHINE;
    }

    /** Milliseconds since some fixed moment; never jumps. */
    long monotonicMillis();

    /** Milliseconds since 1970; may jump. */
    long wallMillis();

    /** A source that is fit for keys. */
    RandomGenerator random();

    /**
     * Starts a thread that does not keep the process alive.
     *
     * @return completes when the work has ended, and fails with what it has thrown
     */
    CompletableFuture<Void> start(String name, Runnable work);

    /** The same, but the process lives as long as the thread does. */
    default CompletableFuture<Void> startLasting(String name, Runnable work) {
        return start(name, work);
    }

    /** One thread, which starts with the first task. A shutdown drops the tasks that are not due. */
    ScheduledExecutorService worker(String name);

    /** At most that many threads, which take their tasks in order, and end when there have been none for a while. */
    ExecutorService pool(String name, int threads);

    /** How many threads can run at once. */
    int processors();

    /** Runs a task that does not block, later, on a thread that all such tasks share. */
    void after(long millis, Runnable task);

    /** Waits until the future is done, however it ends, and returns whether it is. */
    boolean await(CompletableFuture<?> future, long millis) throws InterruptedException;

    /** Opens channels and selectors: for datagrams, for the local HTTP connection, and for TCP ports. */
    SelectorProvider sockets();

    /** A socket that blocks, is not connected yet, and uses no proxy. */
    Socket tcpSocket();

    /** A socket that blocks, and is not bound yet. */
    ServerSocket tcpListener() throws IOException;

    /** Lets the channel receive what is sent to a multicast group on one interface. It may fail if it does already. */
    default void joinGroup(DatagramChannel channel, InetAddress group, int interfaceIndex) throws IOException {}

    List<OwnAddress> addresses() throws SocketException;

    /** Looks a name or a literal address up; may block. */
    InetAddress[] resolve(String host) throws UnknownHostException;

    /** Where one of the system's own files is, such as {@code /etc/hosts}. */
    Path file(Path usual);

    /** Opens a file in order to lock it. The lock ends with the process. */
    FileChannel openForLock(Path file, OpenOption... options) throws IOException;

    /** Returns when the file, or the folder's list, would outlast a power cut. */
    void sync(FileChannel file) throws IOException;

    /**
     * An edge that only a higher layer can describe, such as the kernel or a store. {@code architecture.md} lists them.
     *
     * @param real makes the one of a real machine
     */
    <T> T edge(Class<T> kind, Supplier<T> real);

    /** Runs a task on a thread of its own. */
    default Executor threads(String name) {
        return task -> start(name, task);
    }

    /** Returns false if the thread is interrupted, which it then stays. */
    default boolean pause(long millis) {
        awaitUnlessInterrupted(new CompletableFuture<>(), millis);
        return !Thread.currentThread().isInterrupted();
    }

    /** Like {@link #await}, but an interrupt only ends the wait, and the thread stays interrupted. */
    default boolean awaitUnlessInterrupted(CompletableFuture<?> future, long millis) {
        try {
            return await(future, millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** As {@link CompletableFuture#get(long, TimeUnit)}. */
    default <T> T get(CompletableFuture<T> future, long millis)
            throws InterruptedException, ExecutionException, TimeoutException {
        await(future, millis);
        return future.get(0, TimeUnit.MILLISECONDS);
    }

    /** Like {@link #join}, but throws a refusal as it is. */
    default <T> T result(CompletableFuture<T> future, long millis) {
        try {
            return join(future, millis);
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** As {@link CompletableFuture#join}. */
    default <T> T join(CompletableFuture<T> future) {
        return join(future, FOREVER);
    }

    /** The same, but after that time the cause of its exception is a {@link TimeoutException}. */
    default <T> T join(CompletableFuture<T> future, long millis) {
        long start = monotonicMillis();
        boolean wasInterrupted = false;
        for (long left = millis; left > 0 && !future.isDone(); left = millis - (monotonicMillis() - start)) {
            awaitUnlessInterrupted(future, left);
            wasInterrupted |= Thread.interrupted();
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
        if (!future.isDone()) {
            throw new CompletionException(new TimeoutException());
        }
        return future.join();
    }
}
