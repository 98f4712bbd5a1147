package dev.weft.controlplane.surroundings;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.LoggerFactory;

/** The machine on which this process runs. */
final class RealSurroundings implements Surroundings {
    static final Surroundings MACHINE = new RealSurroundings();

    private static final long IDLE_SECONDS = 30;

    private RealSurroundings() {}

    @Override
    public long monotonicMillis() {
        return System.nanoTime() / 1_000_000;
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public RandomGenerator random() {
        return new SecureRandom();
    }

    @Override
    public CompletableFuture<Void> start(String name, Runnable work) {
        return start(name, true, work);
    }

    @Override
    public CompletableFuture<Void> startLasting(String name, Runnable work) {
        return start(name, false, work);
    }

    private static CompletableFuture<Void> start(String name, boolean isDaemon, Runnable work) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Thread thread = thread(name, isDaemon, () -> {
            work.run();
            ended.complete(null);
        });
        thread.setUncaughtExceptionHandler((dead, e) -> {
            if (ended.getNumberOfDependents() == 0) {
                LoggerFactory.getLogger(Surroundings.class).error("the thread " + name + " has failed", e);
            }
            ended.completeExceptionally(e);
        });
        thread.start();
        return ended;
    }

    private static Thread thread(String name, boolean isDaemon, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(isDaemon);
        return thread;
    }

    @Override
    public ScheduledExecutorService worker(String name) {
        ScheduledThreadPoolExecutor worker = new ScheduledThreadPoolExecutor(1, work -> thread(name, true, work));
        worker.setRemoveOnCancelPolicy(true);
        worker.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return worker;
    }

    @Override
    public ExecutorService pool(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                work -> thread(name, true, work));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public int processors() {
        return Runtime.getRuntime().availableProcessors();
    }

    @Override
    public void after(long millis, Runnable task) {
        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(task);
    }

    @Override
    public boolean await(CompletableFuture<?> future, long millis) throws InterruptedException {
        try {
            future.get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | CancellationException | TimeoutException e) {
            return future.isDone();
        }
    }

    @Override
    public SelectorProvider sockets() {
        return SelectorProvider.provider();
    }

    @Override
    public Socket tcpSocket() {
        return new Socket(Proxy.NO_PROXY);
    }

    @Override
    public ServerSocket tcpListener() throws IOException {
        return new ServerSocket();
    }

    @Override
    public void joinGroup(DatagramChannel channel, InetAddress group, int interfaceIndex) throws IOException {
        NetworkInterface link = NetworkInterface.getByIndex(interfaceIndex);
        if (link != null) {
            channel.join(group, link);
        }
    }

    @Override
    public List<OwnAddress> addresses() throws SocketException {
        List<OwnAddress> all = new ArrayList<>();
        for (NetworkInterface link : NetworkInterface.networkInterfaces().toList()) {
            List<InterfaceAddress> held = link.getInterfaceAddresses();
            boolean isPointToPoint = !held.isEmpty() && link.isPointToPoint();
            held.forEach(
                    own -> all.add(new OwnAddress(own.getAddress(), own.getNetworkPrefixLength(), isPointToPoint)));
        }
        return all;
    }

    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
        return InetAddress.getAllByName(host);
    }

    @Override
    public Path file(Path usual) {
        return usual;
    }

    @Override
    public FileChannel openForLock(Path file, OpenOption... options) throws IOException {
        return FileChannel.open(file, options);
    }

    @Override
    public void sync(FileChannel file) throws IOException {
        file.force(true);
    }

    @Override
    public <T> T edge(Class<T> kind, Supplier<T> real) {
        return real.get();
    }
}
