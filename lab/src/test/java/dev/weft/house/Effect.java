package dev.weft.house;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaType;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A side effect that only listed classes may have. It is recognized by its calls, written {@code owner.method}; a star
 * matches any suffix and an argument list selects an overload. Holding or passing on a channel, clock or random source
 * created elsewhere is not an effect: that is how a core gets its dependencies.
 */
enum Effect {
    PROCESS(
            "starts a process",
            "",
            "java.lang.ProcessBuilder.<init>",
            "java.lang.ProcessBuilder.startPipeline",
            "java.lang.Runtime.exec",
            "dev.weft.agent.os.LibC.exec*"),
    SOCKET(
            "opens a socket",
            "",
            "java.nio.channels.DatagramChannel.open",
            "java.nio.channels.SocketChannel.open",
            "java.nio.channels.ServerSocketChannel.open",
            "java.nio.channels.AsynchronousSocketChannel.open",
            "java.nio.channels.AsynchronousServerSocketChannel.open",
            "java.nio.channels.Selector.open",
            "java.net.Socket.<init>",
            "java.net.ServerSocket.<init>",
            "java.net.DatagramSocket.<init>",
            "java.net.MulticastSocket.<init>",
            "java.net.URL.open*",
            "java.net.http.HttpClient.new*",
            "com.sun.net.httpserver.HttpServer.create*",
            "com.sun.net.httpserver.HttpsServer.create*",
            "io.javalin.Javalin.create*",
            "io.javalin.Javalin.start*",
            "org.eclipse.jetty.server.Server.<init>",
            "org.eclipse.jetty.server.ServerConnector.<init>",
            "org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector.<init>",
            "org.eclipse.jetty.client.HttpClient.<init>"),
    CLOCK(
            "reads a clock or sleeps",
            "",
            "java.lang.System.currentTimeMillis",
            "java.lang.System.nanoTime",
            "java.lang.Thread.sleep",
            "java.util.concurrent.TimeUnit.sleep",
            "java.util.concurrent.locks.LockSupport.parkNanos",
            "java.util.concurrent.locks.LockSupport.parkUntil",
            "java.util.Date.<init>()",
            "java.util.Calendar.getInstance",
            "java.time.Clock.system*",
            "java.time.Clock.tick*",
            "java.time.InstantSource.system",
            "java.time.Instant.now()",
            "java.time.LocalDate.now()",
            "java.time.LocalTime.now()",
            "java.time.LocalDateTime.now()",
            "java.time.OffsetDateTime.now()",
            "java.time.ZonedDateTime.now()",
            "java.time.ZonedDateTime.now(java.time.ZoneId)"),
    CHANCE(
            "draws random numbers",
            "",
            "java.security.SecureRandom.<init>",
            "java.security.SecureRandom.getInstance*",
            "java.util.Random.<init>",
            "java.util.SplittableRandom.<init>",
            "java.util.concurrent.ThreadLocalRandom.current",
            "java.util.random.RandomGenerator.of",
            "java.util.random.RandomGenerator.getDefault",
            "java.util.Collections.shuffle(java.util.List)",
            "java.util.UUID.randomUUID",
            "java.lang.Math.random"),
    THREAD(
            "starts a thread",
            "controlplane agent program",
            "java.lang.Thread.<init>",
            "java.util.Timer.<init>",
            "java.util.concurrent.Executors.new*",
            "java.util.concurrent.ThreadPoolExecutor.<init>",
            "java.util.concurrent.ScheduledThreadPoolExecutor.<init>",
            "org.eclipse.jetty.util.thread.QueuedThreadPool.<init>",
            "java.util.concurrent.CompletableFuture.supplyAsync(java.util.function.Supplier)",
            "java.util.concurrent.CompletableFuture.runAsync(java.lang.Runnable)",
            "java.util.concurrent.CompletableFuture.thenRunAsync(java.lang.Runnable)",
            "java.util.concurrent.CompletableFuture.thenAcceptAsync(java.util.function.Consumer)",
            "java.util.concurrent.CompletableFuture.thenApplyAsync(java.util.function.Function)",
            "java.util.concurrent.CompletableFuture.thenComposeAsync(java.util.function.Function)",
            "java.lang.Runtime.addShutdownHook"),
    WAIT(
            "waits for another thread or a timer",
            "controlplane agent program",
            "java.lang.Object.wait",
            "java.lang.Thread.join",
            "java.util.concurrent.Future.get",
            "java.util.concurrent.CompletableFuture.get",
            "java.util.concurrent.CompletableFuture.join",
            "java.util.concurrent.CompletableFuture.orTimeout",
            "java.util.concurrent.CompletableFuture.completeOnTimeout",
            "java.util.concurrent.CompletableFuture.delayedExecutor",
            "java.util.concurrent.CountDownLatch.await",
            "java.util.concurrent.BlockingQueue.take",
            "java.util.concurrent.locks.Condition.await*",
            "java.util.concurrent.locks.LockSupport.park"),
    MACHINE(
            "asks the machine",
            "controlplane agent program",
            "java.net.InetAddress.getAllByName",
            "java.net.InetAddress.getLocalHost",
            "java.net.InetAddress.isReachable",
            "java.net.NetworkInterface.*",
            "java.lang.System.getenv",
            "java.nio.channels.FileChannel.force",
            "dev.weft.agent.os.netlink.Netlink.<init>"),
    FILE(
            "touches a file",
            "controlplane",
            "java.nio.file.Files.*",
            "java.nio.channels.FileChannel.open",
            "java.io.FileInputStream.<init>",
            "java.io.FileOutputStream.<init>",
            "java.io.FileReader.<init>",
            "java.io.FileWriter.<init>",
            "java.io.RandomAccessFile.<init>",
            "java.sql.DriverManager.getConnection",
            "org.sqlite.SQLiteDataSource.<init>"),
    RENAME("renames a file without AtomicFile", "", "java.nio.file.Files.move", "java.io.File.renameTo"),
    NATIVE("calls native code", "", "com.sun.jna.Native.*"),
    CONSOLE("writes to the console", "", "java.lang.System.out", "java.lang.System.err", "java.lang.System.console"),
    UTIL_LOGGING("uses java.util.logging instead of SLF4J", "", "java.util.logging.*");

    private final String description;
    private final String scope;

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<String> calls;

    Effect(String description, String scope, String... calls) {
        this.description = description;
        this.scope = scope;
        this.calls = List.of(calls);
    }

    String description() {
        return description;
    }

    /** The packages that the rule applies to, below that root. */
    String[] scope(String root) {
        return Stream.of(scope.split(" ", -1))
                .map(part -> part.isEmpty() ? root + ".." : root + "." + part + "..")
                .toArray(String[]::new);
    }

    boolean isDoneBy(JavaAccess<?> access) {
        String name = access.getTargetOwner().getFullName() + "." + access.getName();
        return calls.stream()
                .anyMatch(call -> call.endsWith(")") ? call.equals(withArguments(access, name)) : matches(call, name));
    }

    private static boolean matches(String call, String name) {
        return call.endsWith("*") ? name.startsWith(call.substring(0, call.length() - 1)) : call.equals(name);
    }

    private static String withArguments(JavaAccess<?> access, String name) {
        if (access.getTarget() instanceof CodeUnitAccessTarget target) {
            return name
                    + target.getRawParameterTypes().stream()
                            .map(JavaType::getName)
                            .collect(Collectors.joining(",", "(", ")"));
        }
        return name;
    }
}
