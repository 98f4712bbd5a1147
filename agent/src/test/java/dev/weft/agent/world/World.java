package dev.weft.agent.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * An internet with machines on which the real daemon and the real commands run, in virtual time. The kernels, WireGuard
 * and the routers are models. A seed repeats a run exactly. Only the thread that has made a world may use it, and time
 * passes only while that thread waits in one of its methods.
 *
 * <p>{@code -Dworld.verbose=true} prints the commands, and what the agents log; {@code -Dworld.packets=true} prints
 * every packet.
 */
public final class World implements AutoCloseable {
    static final boolean IS_VERBOSE = Boolean.getBoolean("world.verbose");

    private static final boolean IS_TRACED = Boolean.getBoolean("world.packets");
    private static final long POLL_MILLIS = 100;
    private static final int MAX_LAG_MILLIS = 20;

    final Timeline time = new Timeline();
    final Turns turns = new Turns(time);
    final Segment internet = new Segment(time, 1, 10);
    final Parcels parcels = new Parcels();
    final SplittableRandom random;
    final Set<VirtualThread> threads = new LinkedHashSet<>();
    final AgentLog log = new AgentLog();

    boolean isClosing;

    private final Path folder;
    private final long startMillis;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, InetAddress> names = new HashMap<>();
    private final CRC32 trace = new CRC32();
    private BiPredicate<Node, Node> cut = (from, to) -> false;
    private int lastAddress;
    private long connections;
    private long waits;

    public World(Path folder, long seed) {
        this.folder = folder.resolve("s" + seed);
        random = new SplittableRandom(seed);
        startMillis = Instant.parse("2026-01-02T03:00:00Z").toEpochMilli() + random.nextInt(3_600_000);
    }

    // Machines

    public Place place(Kind kind) {
        return place(kind, kind == Kind.SYMMETRIC ? "10.1.1" : "192.168.1");
    }

    /** @param lan the first three numbers of the addresses behind its NAT */
    public Place place(Kind kind, String lan) {
        return new Place(kind, lan, this);
    }

    /** A machine with that host name, on which nothing runs yet. */
    public Node machine(String name, Place place) {
        Node node = new Node(this, folder.resolve("m" + nodes.size()), name, place);
        nodes.add(node);
        return node;
    }

    /** A folder that all machines can read and write. */
    public Path folder() {
        return folder;
    }

    /** Where {@link Node#found} leaves the recovery phrase. */
    public Path phraseFile() {
        return folder.resolve("phrase");
    }

    // The internet

    String nextIpv4() {
        lastAddress++;
        return "198.18." + lastAddress / 200 + "." + (1 + lastAddress % 200);
    }

    String nextIpv6() {
        return "2001:2:0:" + ++lastAddress + "::1";
    }

    long nextConnection() {
        return ++connections;
    }

    /** Sets a record of the public DNS. */
    public void name(String host, InetAddress address) {
        names.put(host, address);
    }

    InetAddress resolve(Kernel asking, String host) throws UnknownHostException {
        if (host.matches("[0-9.]+|.*:.*")) {
            return Endpoint.parseAddress(host);
        } else if (!asking.isOnline() || !names.containsKey(host)) {
            throw new UnknownHostException(host);
        }
        return names.get(host);
    }

    public void setRoundTrip(Duration roundTrip) {
        internet.delayMillis = roundTrip.toMillis() / 2;
    }

    public Duration roundTrip() {
        return Duration.ofMillis(2 * internet.delayMillis);
    }

    /** Says by source and destination what the internet drops from now on. */
    public void drop(BiPredicate<Endpoint, Endpoint> which) {
        internet.drops = datagram -> which.test(datagram.from(), datagram.to());
    }

    public void lose(int percent) {
        drop((from, to) -> random.nextInt(100) < percent);
    }

    /** Says from which machine to which no packet gets from now on, also within a LAN. Each direction is asked. */
    public void cut(BiPredicate<Node, Node> which) {
        cut = which;
    }

    boolean isCut(@Nullable Node from, Node to) {
        return from != null && cut.test(from, to);
    }

    void carry(Node sender, Segment segment, Datagram datagram) {
        trace.update(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(time.millis)
                .putLong(datagram.to().port())
                .flip());
        // TLS draws its own chance.
        if (datagram.payload() instanceof byte[] bytes) {
            trace.update(bytes);
        }
        if (IS_TRACED) {
            System.out.println(time.millis + " " + sender + " " + datagram.from() + " > " + datagram.to() + " "
                    + datagram.payload().getClass().getSimpleName() + " " + Long.toHexString(trace.getValue()));
        }
        segment.send(datagram.sentBy(sender));
    }

    // Time

    /** Since the world began. */
    public long millis() {
        return time.millis;
    }

    /** Since 1970, by a clock that is right. */
    public long wallMillis() {
        return startMillis + time.millis;
    }

    long lagMillis() {
        return 1L + random.nextInt(MAX_LAG_MILLIS);
    }

    /** Runs an action later. It must not let the world run. */
    public void after(long millis, Runnable action) {
        time.after(millis, action);
    }

    /** Chance for a test, which follows from the seed. */
    public SplittableRandom random() {
        return random.split();
    }

    public void run(Duration duration) {
        await(duration, duration.toMillis(), () -> false);
    }

    /** Runs until the condition holds, and returns whether it did in time. The condition may run commands. */
    public boolean within(Duration limit, BooleanSupplier condition) {
        return await(limit, POLL_MILLIS, condition);
    }

    boolean await(Duration limit, long pollMillis, BooleanSupplier condition) {
        for (long end = time.millis + limit.toMillis(); !condition.getAsBoolean(); turns.waitForTurn()) {
            if (time.millis >= end) {
                return false;
            }
            time.after(Math.min(pollMillis, end - time.millis), resumption());
        }
        return true;
    }

    /** Runs until the process has ended, or for that long. */
    public void awaitEnd(VirtualProcess process, Duration limit) {
        if (!process.hasEnded()) {
            Runnable resumption = resumption();
            process.whenEnded(() -> time.after(0, resumption));
            time.after(limit.toMillis(), resumption);
            turns.waitForTurn();
        }
    }

    /** An action that ends the test's next wait, and no later one. */
    private Runnable resumption() {
        assertThat(Thread.currentThread())
                .as("a process must not let the world run")
                .isNotInstanceOf(VirtualThread.class);
        Thread driver = Thread.currentThread();
        long wait = ++waits;
        return () -> {
            if (waits == wait) {
                waits++;
                turns.resume(driver);
            }
        };
    }

    /** Lets a long time pass in which all machines stand still, since running them through it would take too long. */
    public void skip(Duration duration) {
        time.millis += duration.toMillis();
    }

    /** Pings ten times a second until one is answered. */
    public boolean reaches(Node from, Node to, Duration limit) {
        AtomicBoolean isAnswered = new AtomicBoolean();
        return within(limit, () -> {
            from.ping(to, () -> isAnswered.set(true));
            return isAnswered.get();
        });
    }

    /** Pings ten times a second for that long, and returns how many got no answer. */
    public int lostPings(Node from, Node to, Duration duration) {
        AtomicInteger lost = new AtomicInteger();
        for (long end = time.millis + duration.toMillis(); time.millis < end; run(Duration.ofMillis(POLL_MILLIS))) {
            lost.incrementAndGet();
            from.ping(to, lost::decrementAndGet);
        }
        return lost.get();
    }

    // The record

    public void log(String line) {
        if (IS_VERBOSE) {
            System.out.println(time.millis + " " + line);
        }
    }

    /** Sums up every packet so far, with its time. */
    public long fingerprint() {
        return trace.getValue();
    }

    /** The faults that the agents have logged since the last call, for a test that causes some on purpose. */
    public List<String> takeFaults() {
        List<String> taken = List.copyOf(log.faults);
        log.faults.clear();
        return taken;
    }

    /** Ends all threads. Fails if an agent has logged a fault of its own. */
    @Override
    public void close() {
        nodes.forEach(node -> List.copyOf(node.processes).forEach(VirtualProcess::kill));
        isClosing = true;
        while (!threads.isEmpty()) {
            turns.give(threads.iterator().next());
            turns.awaitTurn();
        }

        log.close();
        assertThat(takeFaults()).isEmpty();
    }
}
