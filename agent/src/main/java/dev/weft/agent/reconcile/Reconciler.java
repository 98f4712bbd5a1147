package dev.weft.agent.reconcile;

import dev.weft.agent.finding.Health;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.os.Clock;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.NetworkChange;
import dev.weft.agent.reconcile.desired.Derivation;
import dev.weft.agent.reconcile.tunnel.TunnelState;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.MeshSize;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.time.Backoff;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the kernel in line with the membership, on every new snapshot and after manual changes. The kernel reports
 * changes to links, addresses and routes immediately; WireGuard reports nothing, so it is polled. Only the newest
 * snapshot matters, so nothing is queued.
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
    private static final int REST_FACTOR = 20;

    static final long MAX_REST_MILLIS = 3_000;

    private static final long CLOSE_WITHIN_MILLIS = 15_000;

    private final Machine machine;
    private final SteadyTime clock;
    private final long pollMillis;
    private final ReconcilePass reconcilePass;
    private final LocalSettings settings;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Thread thread = new Thread(this::loop, "reconciler");

    private @Nullable Snapshot latest;
    private boolean hasUpdate;
    private boolean hasLinkEvent;
    private boolean closed;

    private final Backoff backoff = new Backoff(FIRST_RETRY_MILLIS, MAX_RETRY_MILLIS);

    /** The pause after the last pass if that failed; otherwise 0. */
    private long retryMillis;

    /** In a large mesh, the time before which only a revocation, a rule or drift causes a pass. */
    private long restedMillis = Long.MIN_VALUE / 2;

    /** In a large mesh, the time before which pending handshakes are not checked again: each check reads all peers. */
    private long handshakesRestedMillis = Long.MIN_VALUE / 2;

    /** Whether a handshake check has failed since the last pass; further checks wait for the next pass. */
    private boolean handshakeCheckFailed;

    private final RepairPace pace = new RepairPace();
    private @Nullable AutoCloseable watch;
    private volatile Runnable underlayListener = () -> {};
    private volatile LongConsumer passListener = millis -> {};
    private volatile Runnable statusListener = () -> {};
    private volatile @Nullable InterfaceStatus reported;

    /** @param health takes the findings about the interface, the access rules, routes, exits, guests and relaying */
    public Reconciler(Machine machine, LocalSettings settings, Health health, Clock clock, long pollMillis) {
        this.machine = machine;
        this.settings = settings;
        this.clock = new SteadyTime(clock);
        this.pollMillis = pollMillis;
        this.reconcilePass = new ReconcilePass(machine, settings, health, this.clock);
        thread.setDaemon(true);
    }

    /**
     * Starts reconciling. If a snapshot was already supplied, the interface and its peers exist on return.
     *
     * @throws MachineException if the interface cannot be made or has another owner, or the mesh range is in use
     */
    public void start() {
        watch = machine.watch(this::changed);
        Snapshot snapshot = latest();
        if (snapshot != null && !Derivation.isUnknown(snapshot)) {
            reconcilePass.check(snapshot);
            RuntimeException failure = attempt(snapshot);
            if (failure != null && !reconcilePass.interfaceExists()) {
                throw failure;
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
        reconcilePass.tunnels().onPaths(listener);
    }

    /** Sets the listener for the duration of each successful pass, in milliseconds. */
    public void onPass(LongConsumer listener) {
        passListener = listener;
    }

    /** Sets the listener for changes of the {@link #status}; it must not block. */
    public void onStatusChange(Runnable listener) {
        statusListener = listener;
    }

    private void changed(NetworkChange change) {
        if (!reconcilePass.see(change)) {
            underlayListener.run();
            return;
        }
        lock.lock();
        try {
            hasLinkEvent = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Submits a snapshot; returns immediately. */
    public void view(Snapshot snapshot) {
        if (Derivation.isUnknown(snapshot)) {
            reconcilePass.status().joining();
        }
        lock.lock();
        try {
            latest = snapshot;
            hasUpdate = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Runs a pass on this thread, after a change that a user waits for. What fails shows in the findings. */
    public void passNow() {
        Snapshot snapshot = latest();
        if (snapshot == null) {
            return;
        }
        try {
            reconcilePass.retryNow();
            reconcilePass.pass(snapshot);
        } catch (MachineException e) {
            reconcilePass.log().failed(e, pollMillis);
        }
        reportStatus();
    }

    /** Sends a packet to every peer, so that each learns this machine's new address. */
    public void addressChanged() {
        try {
            reconcilePass.addressChanged();
        } catch (MachineException e) {
            reconcilePass.log().failed(e, pollMillis);
        }
    }

    /** Repeats the first handshakes that could not reach these endpoints until now. It does not block. */
    public void retryHandshakesAt(List<Endpoint> endpoints) {
        reconcilePass.tunnels().retryHandshakesAt(endpoints);
    }

    public LocalSettings settings() {
        return settings;
    }

    public InterfaceStatus status() {
        return reconcilePass.status().status();
    }

    /** Reads the kernel and returns the plan that would be applied now. */
    public Plan plan() {
        Snapshot snapshot = latest();
        return snapshot == null ? Plan.EMPTY : reconcilePass.plan(snapshot);
    }

    /** The access rules that bind this machine. */
    public AccessControl access() {
        return reconcilePass.access();
    }

    /** The history of peer changes. */
    public PeerHistory history() {
        return reconcilePass.log().history();
    }

    /** The current tunnel states according to WireGuard; unknown while it does not respond. */
    public Map<PublicKey32, TunnelState> tunnels() {
        Snapshot snapshot = latest();
        return snapshot == null ? Map.of() : reconcilePass.tunnelStates(snapshot.view());
    }

    /** The members whose traffic the last pass has left rejected, because their tunnels were silent. */
    public Set<NodeId> silentMembers() {
        return reconcilePass.silentMembers();
    }

    /** The WireGuard peer that gets this machine's packets for a member's or a guest's address, if any does. */
    public Optional<PublicKey32> peerFor(InetAddress address) {
        return reconcilePass.peerFor(address);
    }

    /** The peers of the guests that this machine receives, by key. */
    public Map<PublicKey32, PeerState> guestPeers() {
        return reconcilePass.guestPeers();
    }

    /**
     * Stops, and removes everything that the agent has set up in the kernel.
     *
     * @return whether there was an interface
     */
    public boolean tearDown() {
        end();
        return reconcilePass.tearDown(Objects.requireNonNull(latest()));
    }

    /** Stops, leaving the interface in a state that works without an agent. */
    @Override
    public void close() {
        end();
        Snapshot snapshot = latest();
        if (snapshot != null) {
            try {
                reconcilePass.handOver(snapshot);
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
                throw new IllegalStateException("cannot stop watching the network", e);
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
            } else if (now < restedMillis
                    && wake.hasUpdate()
                    && !wake.hasLinkEvent()
                    && reconcilePass.isEnforced(snapshot)) {
                nextPassMillis = Math.min(nextPassMillis, restedMillis);
            } else if (now >= nextPassMillis || isDue(wake, snapshot, now)) {
                attempt(snapshot);
                nextPassMillis = clock.monotonicMillis() + untilNextPass();
            } else if (now >= handshakesRestedMillis) {
                watchHandshakes();
                handshakesRestedMillis = endOfRest(snapshot, now);
                nextPassMillis = reconcilePass.nextPassMillis(nextPassMillis);
            }
        }
    }

    /** The reasons for a wake-up. */
    private record Wake(boolean hasUpdate, boolean hasLinkEvent) {}

    private boolean isDue(Wake wake, Snapshot snapshot, long nowMillis) {
        try {
            return (wake.hasUpdate() && reconcilePass.hasUnappliedChanges(snapshot))
                    || (wake.hasLinkEvent() && reconcilePass.linkChanged() && pace.allows(nowMillis));
        } catch (RuntimeException e) {
            // The pass meets the same failure, and reports it.
            return true;
        }
    }

    /** Waits for an event, the next pass, or the next check of pending handshakes. */
    private Wake await(long nextPassMillis) {
        long nextPollMillis = handshakeCheckFailed
                ? Long.MAX_VALUE
                : Math.max(
                        handshakesRestedMillis, reconcilePass.nextPollMillis().orElse(Long.MAX_VALUE));
        lock.lock();
        try {
            long now = clock.monotonicMillis();
            long until = Math.min(nextPassMillis, nextPollMillis);
            long leftNanos = TimeUnit.MILLISECONDS.toNanos(Math.max(0, until - now));
            while (!hasUpdate && !hasLinkEvent && !closed && leftNanos > 0) {
                leftNanos = changed.awaitNanos(leftNanos);
            }
            Wake wake = new Wake(hasUpdate, hasLinkEvent);
            hasUpdate = false;
            hasLinkEvent = false;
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
        return retryMillis > 0
                ? retryMillis
                : reconcilePass.nextPassMillis(Math.max(now + pollMillis, restedMillis)) - now;
    }

    /** Runs a pass, and returns its failure if it has one. */
    private @Nullable RuntimeException attempt(Snapshot snapshot) {
        long start = clock.monotonicMillis();
        RuntimeException failure = null;
        handshakeCheckFailed = false;
        try {
            reconcilePass.pass(snapshot);
            passListener.accept(clock.monotonicMillis() - start);
            backoff.reset();
            retryMillis = 0;
        } catch (RuntimeException e) {
            failure = e;
            retryMillis = backoff.next();
            reconcilePass.log().failed(e, retryMillis);
        }
        restedMillis = endOfRest(snapshot, start);
        reportStatus();
        return failure;
    }

    /** When the rest is over that follows work from {@code startMillis} until now. */
    private long endOfRest(Snapshot snapshot, long startMillis) {
        long end = clock.monotonicMillis();
        return MeshSize.isLarge(snapshot.view()) && !Derivation.isUnknown(snapshot)
                ? end + Math.min(MAX_REST_MILLIS, REST_FACTOR * (end - startMillis))
                : end;
    }

    private void reportStatus() {
        InterfaceStatus now = status();
        if (!now.equals(reported)) {
            reported = now;
            statusListener.run();
        }
    }

    private void watchHandshakes() {
        try {
            reconcilePass.watchHandshakes();
        } catch (RuntimeException e) {
            // The interface is gone or unresponsive; the next pass reports and repairs that.
            handshakeCheckFailed = true;
            reconcilePass.log().failed(e, untilNextPass());
        }
    }
}
