package dev.weft.agent.world;

import dev.weft.agent.hook.Poster;
import dev.weft.agent.http.connection.Transport;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.Host;
import dev.weft.agent.os.machine.KernelAccess;
import dev.weft.controlplane.coordinator.VirtualHttps;
import dev.weft.controlplane.feed.FeedStore;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Loops;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.channels.FileChannel;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** One run of a program on a {@link Node}, and the {@link Surroundings} of its threads. */
public final class VirtualProcess implements Surroundings {
    final World world;
    final Node node;
    final Kernel kernel;
    final Loops loops = new Loops();
    final VirtualSockets sockets = new VirtualSockets(this);

    /** What the kernel closes when the process ends. */
    final Set<Closeable> held = new LinkedHashSet<>();

    private final String name;
    private final SplittableRandom random;
    private final VirtualHost host;
    private final VirtualWorker timers = new VirtualWorker(this, "timers", 1);
    private final List<Runnable> overdue = new ArrayList<>();
    private final List<Runnable> whenEnded = new ArrayList<>();
    private boolean isPaused;
    private boolean hasEnded;

    VirtualProcess(Node node, String name) {
        this.world = node.world;
        this.node = node;
        this.kernel = node.kernel;
        this.name = name;
        random = world.random.split();
        host = new VirtualHost(this);
    }

    /** Starts its main thread, with which the process ends unless a signal has come. */
    void begin(Runnable main) {
        thread("main", () -> {
            main.run();
            if (!host.isSignalled()) {
                kill();
            }
        });
    }

    VirtualThread thread(String threadName, Runnable work) {
        VirtualThread thread = new VirtualThread(this, threadName, work);
        if (!hasEnded) {
            world.threads.add(thread);
            thread.start();
            thread.wake();
        }
        return thread;
    }

    /** Runs the action now, after the process's pause, or never if it has ended. */
    void whenRunning(Runnable action) {
        if (isPaused || kernel.isAsleep()) {
            overdue.add(action);
        } else if (!hasEnded) {
            action.run();
        }
    }

    /** As SIGSTOP and SIGCONT do. */
    public void setPaused(boolean paused) {
        isPaused = paused;
        catchUp();
    }

    void catchUp() {
        overdue.forEach(action -> world.time.after(0, () -> whenRunning(action)));
        overdue.clear();
    }

    public boolean isPaused() {
        return isPaused;
    }

    /** As SIGTERM does. */
    public void signal() {
        host.signal();
    }

    /** As SIGKILL does: no more of its code runs. */
    public void kill() {
        if (hasEnded) {
            return;
        }
        hasEnded = true;
        isPaused = false;
        node.processes.remove(this);
        try {
            for (Closeable resource : List.copyOf(held)) {
                resource.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        whenEnded.forEach(Runnable::run);
    }

    void whenEnded(Runnable listener) {
        whenEnded.add(listener);
    }

    public boolean hasEnded() {
        return hasEnded;
    }

    @Override
    public long monotonicMillis() {
        return kernel.monotonicMillis();
    }

    @Override
    public long wallMillis() {
        return kernel.wallMillis();
    }

    @Override
    public RandomGenerator random() {
        return random.split();
    }

    @Override
    public CompletableFuture<Void> start(String threadName, Runnable work) {
        return thread(threadName, work).ended;
    }

    @Override
    public ScheduledExecutorService worker(String threadName) {
        return new VirtualWorker(this, threadName, 1);
    }

    @Override
    public ExecutorService pool(String threadName, int threads) {
        return new VirtualWorker(this, threadName, threads);
    }

    @Override
    public int processors() {
        return 1;
    }

    @Override
    public void after(long millis, Runnable task) {
        var _ = timers.schedule(task, millis, TimeUnit.MILLISECONDS);
    }

    @Override
    public boolean await(CompletableFuture<?> future, long millis) throws InterruptedException {
        VirtualThread thread = VirtualThread.current();
        Bell done = new Bell();
        var _ = future.whenComplete((value, failure) -> done.ring());
        thread.waitFor(() -> future.isDone() || thread.isInterrupted(), millis, done);
        if (!future.isDone() && Thread.interrupted()) {
            throw new InterruptedException();
        }
        return future.isDone();
    }

    @Override
    public SelectorProvider sockets() {
        return sockets;
    }

    @Override
    public Socket tcpSocket() {
        return new BlockingSocket(this).socket();
    }

    @Override
    public ServerSocket tcpListener() {
        return new BlockingSocket(this).listener();
    }

    @Override
    public List<OwnAddress> addresses() {
        return kernel.ownAddresses();
    }

    @Override
    public InetAddress[] resolve(String hostName) throws UnknownHostException {
        return new InetAddress[] {world.resolve(kernel, hostName)};
    }

    @Override
    public Path file(Path usual) {
        return node.disk.root.resolve(usual.getRoot().relativize(usual));
    }

    @Override
    public FileChannel openForLock(Path file, OpenOption... options) throws IOException {
        FileChannel channel = FileChannel.open(file, options);
        held.add(channel);
        return channel;
    }

    @Override
    public void sync(FileChannel file) throws IOException {
        node.disk.sync();
    }

    @Override
    public <T> T edge(Class<T> kind, Supplier<T> real) {
        Object edge;
        if (kind == Loops.class) {
            edge = loops;
        } else if (kind == Host.class || kind == CommandRunner.class) {
            edge = host;
        } else if (kind == KernelAccess.class) {
            edge = new KernelAccess(kernel, kernel::readWireGuard);
        } else if (kind == FeedStore.class) {
            edge = node.disk.cache(this, (FeedStore) real.get());
        } else if (kind == Transport.class) {
            edge = new VirtualTransport(this);
        } else if (kind == Poster.class) {
            edge = node.web;
        } else if (kind == VirtualHttps.EDGE) {
            edge = VirtualHttps.through(Coordinator::ask);
        } else {
            throw new AssertionError("the world has no " + kind);
        }
        return kind.cast(edge);
    }

    @Override
    public String toString() {
        return node + "/" + name;
    }
}
