package dev.weft.agent.reconcile;

import dev.weft.agent.os.Clock;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.NetworkChange;
import dev.weft.agent.reconcile.plan.Desired;
import dev.weft.agent.reconcile.plan.InterfaceConfig;
import dev.weft.agent.reconcile.plan.Plan;
import dev.weft.agent.reconcile.tunnel.NestedTunnels;
import dev.weft.agent.reconcile.tunnel.StandingWish;
import dev.weft.agent.reconcile.tunnel.SteadyTime;
import dev.weft.agent.reconcile.tunnel.TunnelState;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.MeshSize;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.rules.Applied;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the WireGuard interface in line with the membership, on every new snapshot and after manual changes. The kernel
 * reports changes to links, addresses and routes immediately; WireGuard reports nothing, so it is polled. Only the
 * newest snapshot matters, so nothing is queued.
 */
public final class Reconciler implements AutoCloseable {
    /** Drift must be repaired within 2 s. */
    public static final long DEFAULT_POLL_MILLIS = 1_500;

    static final long FIRST_RETRY_MILLIS = 250;
    /** The cause of a failure may clear at any time, and not always with an event. */
    static final long MAX_RETRY_MILLIS = 5_000;

    /**
     * In a large mesh, a pass is followed by a rest this many times as long, so that changes that come close together
     * share the next one, and a machine that is short of CPU does less.
     */
    private static final int REST_PER_WORK = 20;

    static final long MAX_REST_MILLIS = 3_000;

    private static final long CLOSE_WITHIN_MILLIS = 15_000;

    private final Machine machine;
    private final SteadyTime clock;
    private final long pollMillis;
    private final ReconcilePass reconcilePass;
    private final String interfaceName;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Thread thread = new Thread(this::loop, "reconciler");
    private @Nullable Snapshot latest;
    private boolean news;
    private boolean linkNews;
    private boolean closed;
    private volatile @Nullable String problem;
    private int failures;

    /** Stays true until the first pass after the join, so that the end of the join takes one announcement. */
    private volatile boolean isJoining;

    /** In a large mesh, the time before which only a revocation, a rule or drift causes a pass. */
    private long restedMillis = Long.MIN_VALUE / 2;
    /** Whether a handshake check has failed since the last pass; further checks wait for the next pass. */
    private boolean blind;

    private final RepairPace pace = new RepairPace();
    private @Nullable AutoCloseable watch;
    private volatile Runnable underlayListener = () -> {};
    private volatile LongConsumer passListener = millis -> {};
    private volatile Runnable appliedListener = () -> {};
    private volatile @Nullable List<Object> reported;

    public Reconciler(InterfaceConfig config, Machine machine) {
        this(config, machine, Clock.system(), DEFAULT_POLL_MILLIS);
    }

    public Reconciler(InterfaceConfig config, Machine machine, Clock clock, long pollMillis) {
        this.machine = machine;
        this.clock = new SteadyTime(clock);
        this.pollMillis = pollMillis;
        this.interfaceName = config.name();
        this.reconcilePass = new ReconcilePass(machine, config, this.clock);
        thread.setDaemon(true);
    }

    /**
     * Starts reconciling. If a snapshot was already supplied, the interface and its peers exist on return.
     *
     * @throws MachineException if the agent cannot work on this machine: a privilege or program is missing, the
     *     interface has another owner, or the mesh range is in use
     */
    public void start() {
        machine.requireReady();
        watch = machine.watch(this::changed);
        Snapshot snapshot = latest();
        if (snapshot != null && snapshot.standing() != Snapshot.Standing.JOINING) {
            reconcilePass.check(snapshot);
            attempt(snapshot);
            if (failures > 0 && !reconcilePass.interfaceExists()) {
                throw new MachineException(String.valueOf(problem));
            }
        }
        thread.start();
    }

    /** Sets the listener for network changes outside the mesh interface; it must not block. */
    public void onUnderlayChange(Runnable listener) {
        underlayListener = listener;
    }

    /**
     * Sets the listener for the peer endpoints that WireGuard sees and the peers it cannot reach; it must not block.
     */
    public void onPaths(Consumer<DataPath> listener) {
        reconcilePass.onPaths(listener);
    }

    /** Sends a packet to every peer, so that each learns this machine's new address. */
    public void addressChanged() {
        try {
            reconcilePass.addressChanged();
        } catch (MachineException e) {
            reconcilePass.log().failed(e, pollMillis);
        }
    }

    /** Sets the listener for the duration of each successful pass, in milliseconds. */
    public void onPass(LongConsumer listener) {
        passListener = listener;
    }

    /**
     * Sets the listener for changes of {@link #applied}, of {@link #wish} and of the state of {@link #routing}; it must
     * not block.
     */
    public void onApplied(Runnable listener) {
        appliedListener = listener;
    }

    /** Which revocations and rules are in force on the interface. */
    public Applied applied() {
        return new Applied(
                isJoining
                        ? Service.APPLIED_JOINING
                        : reconcilePass.enforcement().decisions(),
                !access().settings().isEmpty(),
                !enforcementFailure().isEmpty());
    }

    /** The tunnels that this machine needs to be standing; null before the first pass. */
    public @Nullable StandingWish wish() {
        return reported == null ? null : reconcilePass.wish();
    }

    /** Why a removal or a rule cannot be applied, and the consequence; empty if all can. */
    public String enforcementFailure() {
        String failure = reconcilePass.enforcement().failure();
        return failure.isEmpty() ? access().trouble() : failure;
    }

    private void changed(NetworkChange change) {
        if (!change.concerns(interfaceName, reconcilePass.reader().index())) {
            reconcilePass.underlayChanged();
            underlayListener.run();
            return;
        }
        reconcilePass.reader().linkChanges();
        lock.lock();
        try {
            linkNews = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Submits a snapshot; returns immediately. */
    public void view(Snapshot snapshot) {
        lock.lock();
        try {
            latest = snapshot;
            if (Desired.isUnknown(snapshot)) {
                isJoining = true;
            }
            news = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Signals that the key file holds a new key. The interface switches to it as soon as the membership lists it for
     * this node.
     */
    public void useKey(PublicKey32 key) {
        reconcilePass.useKey(key);
    }

    /** Whether to relay from the next pass on, which the changed announcement brings about. */
    public void relays(boolean now) {
        reconcilePass.relays(now);
    }

    /** Reads the interface and returns the plan that would be applied now. */
    public Plan plan() {
        Snapshot snapshot = latest();
        return snapshot == null ? Plan.empty() : reconcilePass.plan(snapshot);
    }

    /** The access rules that bind this machine, and their enforcement. */
    public AccessControl access() {
        return reconcilePass.access();
    }

    /** Routes, guests and the exit. */
    public RoutingReconciler routing() {
        return reconcilePass.routing();
    }

    /** Runs a pass on this thread, after a change that no snapshot shows. */
    public void passNow() {
        Snapshot snapshot = latest();
        if (snapshot != null) {
            reconcilePass.pass(snapshot);
            appliedListener.run();
        }
    }

    /** The history of peer changes. */
    public PeerHistory history() {
        return reconcilePass.log().history();
    }

    /** Human-readable reasons why members with invalid records have no peer. */
    public List<String> skipped() {
        return reconcilePass.skipped();
    }

    /** The current tunnel states according to WireGuard; unknown while it does not respond. */
    public Map<PublicKey32, TunnelState> tunnels() {
        Map<PublicKey32, TunnelState> tunnels = new TreeMap<>();
        try {
            Map<PublicKey32, PeerState> peers = reconcilePass.ownPeers();
            Map<PublicKey32, PublicKey32> relays = reconcilePass.relays();
            Snapshot snapshot = latest();
            peers.forEach((key, peer) -> {
                Optional<PeerState> readable =
                        Optional.ofNullable(relays.get(key)).map(peers::get);
                TunnelState state = TunnelState.of(peer, readable, clock.epochSeconds(), clock.setAheadSeconds());
                if (snapshot != null && readable.isEmpty() && RelayPorts.isNested(peer, snapshot.view())) {
                    state = state.inside(NestedTunnels.carrier(peer, peers, snapshot.view()), clock.epochSeconds());
                }
                tunnels.put(key, state);
            });
            if (snapshot != null) {
                reconcilePass.correct(tunnels, snapshot.view());
            }
        } catch (MachineException e) {
            reconcilePass.peers().forEach(key -> tunnels.put(key, TunnelState.unknown()));
        }
        return tunnels;
    }

    /** Why the interface is not in the desired state; empty when it is. */
    public Optional<String> problem() {
        return Optional.ofNullable(problem).or(reconcilePass.relayTable()::trouble);
    }

    /**
     * Stops, and deletes the interface if it is ours, along with its addresses, routes, peers and wireguard-go process.
     */
    public void tearDown() {
        end();
        reconcilePass.tearDown(latest());
    }

    /** Stops, leaving the interface in a state that works without an agent. */
    @Override
    public void close() {
        end();
        Snapshot snapshot = latest();
        if (snapshot != null) {
            try {
                reconcilePass.giveAddressesBack(snapshot);
            } catch (MachineException e) {
                reconcilePass.log().failed(e, 0);
            }
        }
    }

    private void end() {
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        closeWatch();
        try {
            thread.join(CLOSE_WITHIN_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void closeWatch() {
        AutoCloseable open = watch;
        if (open != null) {
            try {
                open.close();
            } catch (Exception e) {
                throw new IllegalStateException("closing a watch fails never", e);
            }
        }
    }

    private @Nullable Snapshot latest() {
        lock.lock();
        try {
            return latest;
        } finally {
            lock.unlock();
        }
    }

    private void loop() {
        long nextPassMillis = clock.monotonicMillis() + untilNextPass();
        while (true) {
            Wake wake = await(nextPassMillis);
            Snapshot snapshot = latest();
            if (isClosed()) {
                return;
            }
            long now = clock.monotonicMillis();
            if (snapshot == null) {
                nextPassMillis = now + pollMillis;
            } else if (now < restedMillis && wake.news() && !wake.linkNews() && reconcilePass.isEnforced(snapshot)) {
                nextPassMillis = Math.min(nextPassMillis, restedMillis);
            } else if (now >= nextPassMillis || isDue(wake, snapshot, now)) {
                attempt(snapshot);
                nextPassMillis = clock.monotonicMillis() + untilNextPass();
            } else {
                watchHandshakes();
                nextPassMillis = reconcilePass.nextPassMillis(nextPassMillis);
            }
        }
    }

    /** The reasons for a wake-up. */
    private record Wake(boolean news, boolean linkNews) {}

    private boolean isDue(Wake wake, Snapshot snapshot, long nowMillis) {
        return (wake.news() && reconcilePass.isNews(snapshot))
                || (wake.linkNews() && linkChanged() && pace.allows(nowMillis));
    }

    private boolean linkChanged() {
        try {
            return reconcilePass.linkChanged();
        } catch (MachineException e) {
            return true;
        }
    }

    /** Waits for an event, the next pass, or the next check of pending handshakes. */
    private Wake await(long nextPassMillis) {
        long nextLookMillis =
                blind ? Long.MAX_VALUE : reconcilePass.nextLookMillis().orElse(Long.MAX_VALUE);
        lock.lock();
        try {
            long now = clock.monotonicMillis();
            long until = Math.min(nextPassMillis, nextLookMillis);
            long leftNanos = TimeUnit.MILLISECONDS.toNanos(Math.max(0, until - now));
            while (!news && !linkNews && !closed && leftNanos > 0) {
                leftNanos = changed.awaitNanos(leftNanos);
            }
            Wake wake = new Wake(news, linkNews);
            news = false;
            linkNews = false;
            return wake;
        } catch (InterruptedException e) {
            closed = true;
            return new Wake(false, false);
        } finally {
            lock.unlock();
        }
    }

    private boolean isClosed() {
        lock.lock();
        try {
            return closed;
        } finally {
            lock.unlock();
        }
    }

    private long untilNextPass() {
        long now = clock.monotonicMillis();
        return failures > 0
                ? retryMillis(failures)
                : reconcilePass.nextPassMillis(Math.max(now + pollMillis, restedMillis)) - now;
    }

    private void attempt(Snapshot snapshot) {
        long start = clock.monotonicMillis();
        blind = false;
        try {
            reconcilePass.pass(snapshot);
            passListener.accept(clock.monotonicMillis() - start);
            failures = 0;
            problem = null;
        } catch (RuntimeException e) {
            failures++;
            problem = e.getMessage();
            // The link is recorded before the failure is logged: a repair that follows the log line must count as a
            // change.
            reconcilePass.failed(snapshot, String.valueOf(e.getMessage()));
            reconcilePass.log().failed(e, retryMillis(failures));
        }
        isJoining = Desired.isUnknown(snapshot);
        long end = clock.monotonicMillis();
        restedMillis = MeshSize.isLarge(snapshot.view()) && !isJoining
                ? end + Math.min(MAX_REST_MILLIS, REST_PER_WORK * (end - start))
                : end;
        List<Object> now = List.of(applied(), routing().state(), reconcilePass.wish());
        if (!now.equals(reported)) {
            reported = now;
            appliedListener.run();
        }
    }

    private void watchHandshakes() {
        try {
            reconcilePass.watchHandshakes();
        } catch (RuntimeException e) {
            // The interface is gone or unresponsive; the next pass reports and repairs that.
            blind = true;
            reconcilePass.log().failed(e, untilNextPass());
        }
    }

    static long retryMillis(int failures) {
        return Math.min(MAX_RETRY_MILLIS, FIRST_RETRY_MILLIS << Math.min(failures - 1, 10));
    }
}
