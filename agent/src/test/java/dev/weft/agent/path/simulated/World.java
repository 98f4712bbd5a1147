package dev.weft.agent.path.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.InviteToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The internet with one network's machines. {@code -Dpaths.verbose=true} prints what the agents log. */
public final class World implements AutoCloseable {
    /** The settings of a member that relays and offers TCP. */
    public static final String HUB = "relay = true\ntcpUrl = \"wss://hub.example\"\n";

    static final Crypto CRYPTO = new BouncyCastleCrypto();
    private static final long PING_EVERY_MILLIS = 100;
    private static final boolean IS_VERBOSE = Boolean.getBoolean("paths.verbose");

    final Timeline time = new Timeline();
    final Segment internet = new Segment(time, 1, 10);
    final SplittableRandom random;
    final long startMillis;
    String acting = "";

    private final Path folder;
    private final List<Node> nodes = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private final Logger agents = (Logger) LoggerFactory.getLogger("dev.weft.agent");
    private final @Nullable Level formerLevel = agents.getLevel();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        private final Thread driver = Thread.currentThread();

        @Override
        protected void append(ILoggingEvent event) {
            String line = acting + " " + event.getMessage() + " " + event.getKeyValuePairs();
            log(line);
            if (driver.equals(Thread.currentThread())
                    && List.of("reconcile.failed", "drift").contains(event.getMessage())) {
                errors.add(line + ThrowableProxyUtil.asString(event.getThrowableProxy()));
            }
        }
    };
    private int lastAddress;

    public World(Path folder, long seed) {
        this.folder = folder.resolve("seed" + seed);
        random = new SplittableRandom(seed);
        startMillis = Instant.parse("2026-01-02T03:00:00Z").toEpochMilli() + random.nextInt(3_600_000);
        appender.start();
        agents.addAppender(appender);
        agents.setAdditive(false);
        agents.setLevel(IS_VERBOSE ? Level.INFO : Level.WARN);
    }

    public void log(String line) {
        if (IS_VERBOSE) {
            System.out.println(time.millis + " " + line);
        }
    }

    String nextIpv4() {
        lastAddress++;
        return "198.18." + lastAddress / 200 + "." + (1 + lastAddress % 200);
    }

    String nextIpv6() {
        return "2001:2:0:" + ++lastAddress + "::1";
    }

    Node node(NodeId id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow();
    }

    public Place place(Kind kind) {
        return new Place(kind, this);
    }

    /** The first machine founds the network, and invites the others. */
    public Node add(String name, Place place, String settings) {
        return add(name, place, settings, nodes.isEmpty() ? null : nodes.get(0).invite(null));
    }

    public Node add(String name, Kind kind) {
        return add(name, place(kind), "");
    }

    private Node add(String name, Place place, String settings, @Nullable InviteToken token) {
        try {
            acting = name;
            Node node = new Node(this, folder.resolve("node" + nodes.size()), name, place, settings, token);
            nodes.add(node);
            return node;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A new machine with new keys takes the name of a lost one. */
    public Node replace(Node lost, Place place) {
        lost.cutPower();
        return add(lost.toString(), place, "", nodes.get(0).invite(lost));
    }

    public void setRoundTrip(Duration roundTrip) {
        internet.delayMillis = roundTrip.toMillis() / 2;
    }

    /** Says by source and destination what the internet drops from now on. */
    public void drop(BiPredicate<Endpoint, Endpoint> which) {
        internet.drops = datagram -> which.test(datagram.from(), datagram.to());
    }

    public void lose(int percent) {
        drop((from, to) -> random.nextInt(100) < percent);
    }

    public long millis() {
        return time.millis;
    }

    public void run(Duration duration) {
        time.run(duration.toMillis());
    }

    /** Lets a long time pass in which all machines stand still, since running them through it would take too long. */
    public void skip(Duration duration) {
        time.millis += duration.toMillis();
    }

    /** Runs until the condition holds, and returns whether it did in time. */
    public boolean within(Duration limit, BooleanSupplier condition) {
        for (long end = time.millis + limit.toMillis(); !condition.getAsBoolean(); time.run(PING_EVERY_MILLIS)) {
            if (time.millis >= end) {
                return false;
            }
        }
        return true;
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
        for (long end = time.millis + duration.toMillis(); time.millis < end; time.run(PING_EVERY_MILLIS)) {
            lost.incrementAndGet();
            from.ping(to, lost::decrementAndGet);
        }
        return lost.get();
    }

    /** Fails if a pass has failed, or an agent has taken its own work for drift. */
    @Override
    public void close() {
        agents.detachAppender(appender);
        agents.setAdditive(true);
        agents.setLevel(formerLevel);
        assertThat(errors).isEmpty();
    }
}
