package dev.weft.simulator.scenario;

import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.TunnelReport;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.nodeplane.replication.OwnFeed;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.time.Moment;
import dev.weft.simulator.mesh.SimulatedNode;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A mesh in virtual time on a fault-free network, for measuring speed and cost; {@code Simulation} does the fault
 * injection. A datagram takes {@link #DELAY_MILLIS}, and each node handles datagrams one at a time at a fixed cost,
 * which can model a mesh running on one small machine.
 */
final class VirtualMesh {
    static final long DELAY_MILLIS = 1;
    private static final int DATAGRAMS_PER_TURN = 64;
    private static final int SOCKET_DATAGRAMS = 400;
    private static final long START_WALL_MILLIS = 1_790_000_000_000L;

    final List<SimulatedNode> nodes = new ArrayList<>();
    private final Crypto crypto;
    private final RandomGenerator random;
    private final double millisPerDatagram;
    private final PriorityQueue<Planned> queue = new PriorityQueue<>();
    private final Map<Integer, Double> busyUntil = new HashMap<>();
    private final Map<Integer, Double> suspendedUntil = new HashMap<>();
    private final Map<Integer, Long> monotonicBehind = new HashMap<>();
    private final Map<Integer, Long> farAway = new HashMap<>();
    private final Set<List<Integer>> broken = new HashSet<>();
    private final SimulatedNats nats = new SimulatedNats();
    private final SimulatedTunnels tunnels = new SimulatedTunnels();
    private final Map<Integer, Queue<Runnable>> sockets = new HashMap<>();
    private @Nullable SharedProcessors processors;
    private List<Long> replayDelays = List.of();
    private Consumer<Step> watcher = step -> {};
    private double now;
    private double loss;
    private long planned;
    private long skippedMillis;

    private record Planned(double at, long order, Runnable action) implements Comparable<Planned> {
        @Override
        public int compareTo(Planned other) {
            int byTime = Double.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    /** Creates a founder and nodes that hold its invite. None is running yet. */
    VirtualMesh(long seed, int size, double millisPerDatagram) {
        this(seed, size, millisPerDatagram, Ipv4Range.parse("10.86.0.0/16"));
    }

    VirtualMesh(long seed, int size, double millisPerDatagram, Ipv4Range range) {
        this(seed, size, millisPerDatagram, range, new StandInCrypto());
    }

    VirtualMesh(long seed, int size, double millisPerDatagram, Ipv4Range range, Crypto crypto) {
        this.crypto = crypto;
        this.random = new SplittableRandom(seed);
        this.millisPerDatagram = millisPerDatagram;
        IdentityKeys keys = IdentityKeys.random(random);
        Entry genesis = Enrolment.FirstEntry.genesis(
                crypto, keys, "virtual", range, new byte[Genesis.SALT_BYTES], clock().wallMillis());
        NetworkId network = NetworkId.of(genesis.wire());
        SimulatedNode founder = new SimulatedNode(0, crypto, keys, genesis, network, null);
        nodes.add(founder);
        boot(founder);
        InviteToken token = invite(founder, Duration.ofDays(1), false);
        run(1_000);
        founder.halt();
        for (int index = 1; index < size; index++) {
            admit(token);
        }
    }

    SimulatedNode admit(InviteToken token) {
        IdentityKeys own = IdentityKeys.random(random);
        Entry admission = Enrolment.FirstEntry.admission(crypto, own, token, clock().wallMillis());
        SimulatedNode joining = new SimulatedNode(
                nodes.size(), crypto, own, admission, token.invite().network(), token);
        nodes.add(joining);
        return joining;
    }

    /** Adds a machine without starting it. The inviter must be running. */
    SimulatedNode admit(SimulatedNode inviter, Duration validity, boolean admin) {
        return admit(invite(inviter, validity, admin));
    }

    /** Cuts the machine's power, which loses all unsynced data. */
    void losePower(SimulatedNode node) {
        node.hostIsUp = false;
        node.halt();
        node.disk.loseWhatIsNotSynced();
    }

    /**
     * Suspends the machine for the given time. Datagrams sent to it are lost, and its overdue timers all fire when it
     * resumes.
     */
    void suspend(SimulatedNode node, long millis) {
        suspendedUntil.put(node.index, now + millis);
        busyUntil.put(node.index, now + millis);
        planWake(node);
    }

    /**
     * Replaces a machine with its earlier self: memory, disk and random source. A core cannot be copied, so it is taken
     * from a second mesh with the same seed and history, which was run only up to the snapshot.
     *
     * @param wallJumps whether its wall clock shows the present at once, instead of going on from the snapshot
     * @param monotonicJumps the same for its monotonic clock
     */
    SimulatedNode restore(int index, VirtualMesh snapshot, boolean wallJumps, boolean monotonicJumps) {
        long ageMillis = (long) (now - snapshot.now);
        SimulatedNode restored = snapshot.nodes.get(index);
        nodes.set(index, restored).halt();
        restored.clockOffsetMillis = wallJumps ? 0 : -ageMillis;
        monotonicBehind.put(index, monotonicJumps ? 0 : ageMillis);
        planWake(restored);
        return restored;
    }

    /** From now on, somebody on the path delivers each datagram again after these delays. */
    void replayAfter(List<Long> delaysMillis) {
        replayDelays = delaysMillis;
    }

    /** Puts the node behind a NAT. */
    void putBehindNat(SimulatedNode node, InetSocketAddress outside) {
        nats.put(node, outside);
    }

    /** Sets whether the tunnel between two nodes works. */
    void tunnel(SimulatedNode one, SimulatedNode two, boolean works) {
        tunnels.set(one, two, works);
    }

    SimulatedTunnels tunnels() {
        return tunnels;
    }

    /** Passes the data plane's observations to a node. */
    void see(SimulatedNode node, DataPath path) {
        node.core().see(path, clock(node));
        carryOut(node);
    }

    /** Returns the tunnel reports that a node has, and makes it request fresh ones. */
    Map<NodeId, TunnelReport> survey(SimulatedNode node) {
        Map<NodeId, TunnelReport> reports = node.core().reachability().survey(node.id, clock(node));
        carryOut(node);
        return reports;
    }

    /** Sets whether the node only responds or also sends its own requests. */
    void setPassive(SimulatedNode node, boolean passive) {
        node.core().setPassive(passive, clock());
        carryOut(node);
    }

    /** Copies one node's entries to another, as a file or a service would. */
    void carry(SimulatedNode from, SimulatedNode to) {
        Map<Entry, Verdict> left =
                to.core().takeFound(from.core().ledger().feeds().entries(), clock());
        if (!left.isEmpty()) {
            throw new AssertionError("not taken: " + left);
        }
        carryOut(to);
    }

    /** Makes the node announce these facts. */
    void announce(SimulatedNode node, LocalFacts facts) {
        node.core().announce(facts, clock(node));
        carryOut(node);
    }

    /** Adds the endpoints that peers have observed to the node's announcement, as the agent does. */
    void announceObserved(SimulatedNode node) {
        LocalFacts own = node.facts();
        Reach reach = node.core().reachability().reach();
        node.core()
                .announce(
                        new LocalFacts(
                                own.name(),
                                own.wireguardKey(),
                                Stream.concat(reach.observed().stream(), own.endpoints().stream())
                                        .toList(),
                                Stream.concat(reach.observedControl().stream(), own.controlEndpoints().stream())
                                        .toList(),
                                own.services()),
                        clock(node));
        carryOut(node);
    }

    InviteToken invite(SimulatedNode inviter, Duration validity, boolean admin) {
        return invite(inviter, new InviteRequest(validity, 1_000, admin));
    }

    InviteToken invite(SimulatedNode inviter, InviteRequest request) {
        String text = inviter.core().invite(request, clock(inviter));
        carryOut(inviter);
        try {
            return InviteToken.parse(text, crypto);
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
    }

    void bootAll() {
        nodes.forEach(this::boot);
    }

    void boot(SimulatedNode node) {
        node.boot(CoreConfig.DEFAULT, clock(node), new SplittableRandom(random.nextLong()));
        carryOut(node);
    }

    /** Whether every running node shows exactly this many members alive. */
    boolean allShowAlive(int members) {
        return nodes.stream()
                .filter(SimulatedNode::isRunning)
                .allMatch(node -> node.core().shownView().count(MemberStatus.ALIVE) == members);
    }

    /** Whether every running node shows the target with this status. */
    boolean allShow(SimulatedNode target, MemberStatus status) {
        return nodes.stream()
                .filter(SimulatedNode::isRunning)
                .allMatch(node -> node.core()
                        .shownView()
                        .member(target.id)
                        .filter(member -> member.status() == status)
                        .isPresent());
    }

    /** The sum of a counter over all running nodes. */
    long counted(String counter) {
        return nodes.stream()
                .filter(SimulatedNode::isRunning)
                .mapToLong(node -> node.core().counters().getOrDefault(counter, 0L))
                .sum();
    }

    /** Gives the node a command. */
    void command(SimulatedNode node, BiConsumer<NodeCore, Moment> command) {
        command.accept(node.core(), clock(node));
        carryOut(node);
    }

    void leave(SimulatedNode node) {
        node.core().leave(clock(node));
        carryOut(node);
    }

    void run(long millis) {
        double end = now + millis;
        while (!queue.isEmpty() && queue.peek().at <= end) {
            step();
        }
        now = end;
    }

    /** Runs until the condition holds or the limit is reached, and returns the elapsed time. */
    long runUntil(BooleanSupplier condition, long limitMillis) {
        double began = now;
        while (!condition.getAsBoolean() && now - began < limitMillis) {
            double end = now + 10;
            run(10);
            now = end;
        }
        return (long) (now - began);
    }

    private void step() {
        Planned next = queue.poll();
        if (next != null) {
            now = Math.max(now, next.at);
            next.action.run();
        }
    }

    /** Adds latency to all traffic to and from the node. */
    void putFarAway(SimulatedNode node, long millis) {
        farAway.put(node.index, millis);
    }

    /** Breaks the link between two nodes. */
    void breakLink(SimulatedNode one, SimulatedNode two) {
        breakOneWay(one, two);
        breakOneWay(two, one);
    }

    void breakOneWay(SimulatedNode from, SimulatedNode to) {
        broken.add(List.of(from.index, to.index));
    }

    /** From now on, this share of all datagrams is lost. */
    void lose(double share) {
        loss = share;
    }

    /** Restarts the node with any event added to its feed, as whoever holds its key could. */
    void sign(SimulatedNode node, Event event) {

        Entry entry = new OwnFeed(crypto, node.keys(), node.loadLedger()).write(event, clock().wallMillis());
        node.halt();
        node.disk.write(List.of(entry), List.of(), true);
        boot(node);
    }

    /** Breaks all of the node's links. */
    void cutOff(SimulatedNode node) {
        nodes.stream().filter(other -> other.index != node.index).forEach(other -> breakLink(node, other));
    }

    /** Restores all links. */
    void heal() {
        broken.clear();
    }

    private long delayMillis(SimulatedNode from, SimulatedNode to) {
        return DELAY_MILLIS + farAway.getOrDefault(from.index, 0L) + farAway.getOrDefault(to.index, 0L);
    }

    private double busyUntil(SimulatedNode node) {
        return busyUntil.getOrDefault(node.index, 0.0);
    }

    /** Lets the machines run for that long, without the probes that the time in between would bring. */
    void skip(long millis) {
        skippedMillis += millis;
        // A new date alone is a clock that was set, which ages nothing.
        nodes.stream().filter(SimulatedNode::isRunning).forEach(node -> {
            Moment at = clock(node);
            node.core().age().see(new Moment(at.millis() + millis, at.wallMillis()));
            node.core().age().see(at);
        });
    }

    Moment clock() {
        return new Moment((long) now, START_WALL_MILLIS + skippedMillis + (long) now);
    }

    private Moment clock(SimulatedNode node) {
        return new Moment((long) now - behindMillis(node), clock().wallMillis() + node.clockOffsetMillis);
    }

    private long behindMillis(SimulatedNode node) {
        return monotonicBehind.getOrDefault(node.index, 0L);
    }

    private void at(double time, Runnable action) {
        queue.add(new Planned(time, planned++, action));
    }

    /** From now on, work takes time on these processors, and nodes handle their input in turns as the runtime does. */
    void runOn(SharedProcessors shared) {
        processors = shared;
        nodes.stream().filter(SimulatedNode::isRunning).forEach(shared::admit);
    }

    /** From now on, the watcher is shown every step of every node. */
    void watch(Consumer<Step> steps) {
        watcher = steps;
    }

    private void turn(SimulatedNode node) {
        Queue<Runnable> socket = socket(node);
        if (!node.isRunning()) {
            socket.clear();
            return;
        }
        for (int read = 0; read < DATAGRAMS_PER_TURN && !socket.isEmpty(); read++) {
            socket.remove().run();
        }
        if (now - behindMillis(node) >= node.core().nextWakeMillis()) {
            node.core().wake(clock(node));
        }
        carryOut(node);
    }

    private Queue<Runnable> socket(SimulatedNode node) {
        return sockets.computeIfAbsent(node.index, index -> new ArrayDeque<>());
    }

    private void carryOut(SimulatedNode node) {
        node.signDue(clock());
        Step step = node.core().takeStep();
        if (processors == null) {
            carryOut(node, step);
        } else {
            double end = Math.max(busyUntil(node), processors.charge(node, step, now));
            busyUntil.put(node.index, end);
            at(end, () -> {
                if (node.isRunning()) {
                    carryOut(node, step);
                }
            });
            node.wakeToken++;
        }
    }

    private void carryOut(SimulatedNode node, Step step) {
        watcher.accept(step);
        node.disk.write(step.store(), step.prunings(), step.sync());
        for (Step.Send send : step.sends()) {
            byte[] address = send.address().getAddress().getAddress();
            boolean isUnderlay = address[0] == (byte) 198;
            if (!isUnderlay && tunnels.isInside(node, send.address().getAddress())) {
                SimulatedNode end = tunnels.leadsTo(node, send.address().getAddress(), nodes, (long) now);
                if (end != null) {
                    InetSocketAddress seenAt =
                            tunnels.seenAt(node, send.address().getAddress());
                    at(now + delayMillis(node, end), () -> arrive(node, end, seenAt, send.datagram(), send.probe()));
                }
                continue;
            }
            SimulatedNode behind = nats.leadsTo(node, send.address());
            boolean isNode = isUnderlay && nats.isOutside(send.address());
            SimulatedNode to =
                    behind != null || !isNode ? behind : nodes.get(((address[2] & 255) << 8) | (address[3] & 255));
            if (to != null
                    && !broken.contains(List.of(node.index, to.index))
                    && !(loss > 0 && random.nextDouble() < loss)) {
                at(
                        now + delayMillis(node, to),
                        () -> arrive(node, to, nats.seenAt(node), send.datagram(), send.probe()));
                replayDelays.forEach(
                        delay -> at(now + delay, () -> arrive(node, to, nats.seenAt(node), send.datagram(), null)));
            }
        }
        planWake(node);
    }

    private void arrive(
            SimulatedNode from,
            SimulatedNode to,
            InetSocketAddress seenAt,
            byte[] datagram,
            Step.@Nullable Probe probe) {
        if (now < suspendedUntil.getOrDefault(to.index, 0.0)) {
            return;
        }
        if (to.isRunning() && processors != null) {
            if (socket(to).size() < SOCKET_DATAGRAMS) {
                socket(to).add(() -> to.core().receive(datagram, seenAt, clock(to)));
            }
            planWake(to);
        } else if (to.isRunning()) {
            double begin = Math.max(now, busyUntil(to));
            busyUntil.put(to.index, begin + millisPerDatagram);
            at(begin + millisPerDatagram, () -> {
                if (to.isRunning()) {
                    to.core().receive(datagram, seenAt, clock(to));
                    carryOut(to);
                }
            });
        } else if (probe != null && to.hostIsUp) {
            at(now + DELAY_MILLIS, () -> {
                if (from.isRunning()) {
                    from.core().refused(probe.target(), probe.id(), clock(from));
                    carryOut(from);
                }
            });
        }
    }

    private void planWake(SimulatedNode node) {
        long token = ++node.wakeToken;
        long wakeAt = socket(node).isEmpty() ? node.core().nextWakeMillis() : 0;
        if (wakeAt != Long.MAX_VALUE) {
            at(Math.max(Math.max((double) wakeAt + behindMillis(node), now), busyUntil(node)), () -> {
                if (node.isRunning() && node.wakeToken == token && processors != null) {
                    double begin = now + processors.waitMillis(now);
                    busyUntil.put(node.index, begin);
                    at(begin, () -> turn(node));
                } else if (node.isRunning() && node.wakeToken == token) {
                    node.core().wake(clock(node));
                    carryOut(node);
                }
            });
        }
    }
}
