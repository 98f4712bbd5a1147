package dev.weft.bench.fleet;

import dev.weft.bench.ProcessUse;
import dev.weft.lab.Lab;
import dev.weft.lab.LabDown;
import dev.weft.lab.LabUp;
import dev.weft.lab.network.LabState;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.GrowingLog;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabFolder;
import dev.weft.lab.process.Launcher;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** One program on each host of a lab. It is watched through its logs, since asking would add to its load. */
abstract class Fleet implements AutoCloseable {
    static final String LAB_NAME = "bench";

    private static final Duration LIMIT = Duration.ofMinutes(15);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    protected final Lab lab;
    protected final Beliefs beliefs = new Beliefs();
    private final Map<Integer, GrowingLog> logs = new TreeMap<>();

    Fleet(String labName, int hosts, Launcher launcher) {
        lab = LabUp.bareHosts(LabFolder.of(labName), hosts, line -> {}).runBy(launcher);
        numbers(1, hosts)
                .forEach(number -> logs.put(
                        number,
                        new GrowingLog(
                                lab.folder().node(LabState.nameOf(number)).agentLog())));
    }

    static List<Integer> numbers(int first, int last) {
        return IntStream.rangeClosed(first, last).boxed().toList();
    }

    static long nowMillis() {
        return Deadline.now().toEpochMilli();
    }

    static void pause(Duration duration) {
        long end = System.nanoTime() + duration.toNanos();
        Deadline.of(duration).until(() -> System.nanoTime() >= end);
    }

    abstract String name();

    /** Makes a network of the first nodes. */
    abstract void found(int count);

    /** Prepares a node for joining; this is not timed. */
    void enrol(int number) {}

    abstract void join(int number);

    /** Sends SIGKILL, and waits until the processes are gone. */
    abstract void kill(List<Integer> nodes);

    abstract void restart(List<Integer> nodes);

    /** Lets the node leave for good. */
    abstract void leave(int number);

    /** The processes that work for these nodes. */
    abstract List<Long> pids(List<Integer> nodes);

    /** The lines of these nodes' metrics, if the program has any. */
    List<String> metrics(List<Integer> nodes) {
        return List.of();
    }

    protected abstract void read(String node, String line);

    /** Given when the logs agreed, waits for any further condition of a common view; returns when it held. */
    protected long confirm(List<Integer> nodes, long agreedAtMillis) {
        return agreedAtMillis;
    }

    final void readLogs() {
        logs.forEach((number, log) -> log.newLines().forEach(line -> read(LabState.nameOf(number), line)));
    }

    /** Each time so far that a node has shown a member as dead. */
    final List<Beliefs.Verdict> verdicts() {
        readLogs();
        return beliefs.verdicts();
    }

    /** Waits until the observers see all these members in that state, and returns since when they do. */
    final long await(List<Integer> observers, List<Integer> members, Beliefs.State state) {
        List<String> who = observers.stream().map(LabState::nameOf).toList();
        List<String> whom = members.stream().map(LabState::nameOf).toList();
        Deadline deadline = Deadline.of(LIMIT);
        while (!deadline.isOver()) {
            readLogs();
            OptionalLong agreed = beliefs.agreedAt(who, whom, state);
            if (agreed.isPresent()) {
                return agreed.getAsLong();
            }
            pause(POLL_INTERVAL);
        }
        throw new LabException(
                "%s: after %d s not all nodes show %s as %s".formatted(name(), LIMIT.toSeconds(), whom, state));
    }

    /** Waits until all these nodes have one view, in which all are alive, and returns since when. */
    final long awaitOneView(List<Integer> nodes) {
        return confirm(nodes, await(nodes, nodes, Beliefs.State.ALIVE));
    }

    /** The CPU time of these processes so far, with that of the programs that they have run. */
    static double cpuSeconds(List<Long> pids) {
        return pids.stream().mapToDouble(ProcessUse::cpuSecondsWithChildren).sum();
    }

    /** All that these nodes have put on the wire, with Ethernet headers and ARP. */
    final long sentBytes(List<Integer> nodes) {
        return hostPids(nodes).map(pid -> ProcessUse.sentBytes(pid, "eth0")).sum();
    }

    final long receivedBytes(List<Integer> nodes) {
        return hostPids(nodes).map(pid -> ProcessUse.receivedBytes(pid, "eth0")).sum();
    }

    final long sentPackets(List<Integer> nodes) {
        return hostPids(nodes).map(pid -> ProcessUse.sentPackets(pid, "eth0")).sum();
    }

    private LongStream hostPids(List<Integer> nodes) {
        LabState state = lab.state();
        return nodes.stream()
                .map(number ->
                        Objects.requireNonNull(state.find(number).orElseThrow().host()))
                .mapToLong(host -> host.pid());
    }

    @Override
    public final void close() {
        LabDown.run(lab.folder());
    }
}
