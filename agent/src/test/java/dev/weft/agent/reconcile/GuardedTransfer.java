package dev.weft.agent.reconcile;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Two machines of a large mesh, each in its own namespaces, with a real tunnel that one of them saturates. The
 * receiver's access rules are toggled during the transfer, so other load on the host affects both cases equally.
 */
public final class GuardedTransfer extends NamespaceMesh implements AutoCloseable {
    private static final int PORT = 5_001;
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final long WITHIN_MILLIS = 10_000;
    private static final long SETTLE_MILLIS = 500;

    private final AtomicLong received = new AtomicLong();
    private final Reconciler receiver;
    private final Snapshot open;
    private final String[] rules;
    private final ServerSocket server;
    /** Why the sender stopped; empty while it is still sending. */
    private volatile String ended = "";

    private boolean guarded;
    private long signed;

    /** The bytes received during an interval, and the CPU time that the receiver's tunnel used. */
    public record Passage(long bytes, double seconds, double cpuSeconds) {}

    public GuardedTransfer(Path folder, int members, int ruleCount) throws IOException {
        super(folder);
        connect();
        open = Worlds.snapshot(
                1,
                IntStream.rangeClosed(1, members).mapToObj(this::memberOfMany).toArray(Member[]::new));
        rules = IntStream.range(0, ruleCount)
                .mapToObj(number -> "allow " + Worlds.node(1 + number % members) + " to "
                        + (number % 2 == 0 ? Worlds.node(1) : "all") + " port " + (PORT + number % 40 - 1) + ","
                        + (7_000 + number % 7) + "-" + (7_010 + number % 11))
                .toArray(String[]::new);
        receiver = node(1).reconciler(
                        node(1).config(KEEPALIVE_SECONDS),
                        node(1).machine(),
                        Clock.system(),
                        Reconciler.DEFAULT_POLL_MILLIS);
        reconcilers.add(receiver);
        receiver.view(open);
        receiver.start();
        start(2);
        Eventually.within(WITHIN_MILLIS, "ping", () -> pings(2, 1));
        server = node(1).network().inside(() -> new ServerSocket(PORT));
    }

    /** Starts sending and continues until this object is closed. */
    public void send() throws IOException {
        EchoServers.background(() -> {
            try (Socket connection = server.accept()) {
                byte[] buffer = new byte[BUFFER_BYTES];
                for (int count = 0;
                        count >= 0;
                        count = connection.getInputStream().read(buffer)) {
                    received.addAndGet(count);
                }
            }
        });
        Socket sender =
                EchoServers.connect(node(2), Objects.requireNonNull(member(1).meshIp4()), PORT);
        EchoServers.background(() -> {
            try (sender) {
                while (true) {
                    sender.getOutputStream().write(new byte[BUFFER_BYTES]);
                }
            } catch (IOException e) {
                ended = e.toString();
            }
        });
    }

    /** Only nodes 1 and 2 are real; the others have no endpoints. */
    private Member memberOfMany(int number) {
        return number <= 2
                ? node(number).seenBy(node(1), MemberStatus.ALIVE)
                : Worlds.withEndpoints(Worlds.member(number, MemberStatus.ALIVE), List.of());
    }

    /** Enables or disables the rules. Returns the milliseconds this took, or 0 if there was nothing to change. */
    public long guard(boolean on) {
        if (guarded == on) {
            return 0;
        }
        guarded = on;
        receiver.view(on ? Worlds.withRules(open, ++signed, rules) : open);
        InterfaceStatus.Rules wanted = on ? InterfaceStatus.Rules.ENFORCED : InterfaceStatus.Rules.ABLE;
        long start = System.nanoTime();
        while (receiver.status().rules() != wanted || (!on && isGuarded())) {
            if (System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(WITHIN_MILLIS)) {
                throw new AssertionError("the rules are not " + wanted);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        pause(SETTLE_MILLIS);
        return millis;
    }

    private boolean isGuarded() {
        return node(1).run("nft", "list", "tables").contains("weft_wg0");
    }

    /** Measures the transfer for the given time. */
    public Passage watch(long millis) {
        long bytes = received.get();
        double cpu = node(1).cpuSeconds();
        long start = System.nanoTime();
        pause(millis);
        double seconds = (System.nanoTime() - start) / 1e9;
        if (!ended.isEmpty() || received.get() == bytes) {
            // Measurements of a stalled transfer would say nothing about the rules.
            throw new AssertionError("nothing got through for " + millis + " ms " + (guarded ? "with" : "without")
                    + " rules; the sender: " + (ended.isEmpty() ? "goes on" : ended));
        }
        return new Passage(received.get() - bytes, seconds, node(1).cpuSeconds() - cpu);
    }

    private static void pause(long millis) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (System.nanoTime() < end) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        clean();
    }
}
