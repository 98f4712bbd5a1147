package dev.weft.agent.reconcile;

import dev.weft.agent.finding.Health;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.NetworkChange;
import dev.weft.agent.path.Hints;
import dev.weft.agent.path.PathCore;
import dev.weft.agent.path.PathReport;
import dev.weft.agent.path.TunnelState;
import dev.weft.agent.reconcile.desired.Derivation;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.MeshSize;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Backoff;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Loops;
import java.net.InetAddress;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the kernel in line with the membership, on every new snapshot and after manual changes. The kernel reports
 * changes to links, addresses and routes immediately; WireGuard reports nothing, so it is polled. Only the newest
 * snapshot matters, so nothing is queued.
 */
public final class Reconciler implements AutoCloseable {
    /** A firewall's reload must not leave the machine without its rules for more than 2 s. */
    public static final long DEFAULT_POLL_MILLIS = 1_500;

    /** After so long without a snapshot or a change of the network, a machine at rest skips polls. */
    static final long CALM_MILLIS = 20_000;

    static final int MAX_SKIPPED_POLLS = 2;

    static final long FIRST_RETRY_MILLIS = 250;
    /** The cause of a failure may clear at any time, and not always with an event. */
    static final long MAX_RETRY_MILLIS = 5_000;

    /**
     * A pass is followed by a rest up to this many times as long, so that changes that come close together share the
     * next one, and a machine that is short of CPU does less.
     */
    private static final int REST_FACTOR = 20;

    static final long MAX_REST_MILLIS = 3_000;

    private static final long MIN_LOOK_GAP_MILLIS = 10;
    private static final long CLOSE_WITHIN_MILLIS = 15_000;

    private final Machine machine;
    private final SteadyTime clock;
    private final long pollMillis;

    /** Used under its monitor. The snapshot is taken inside, or a pass might work from an older one than the last. */
    private final ReconcilePass reconcilePass;

    private final LocalSettings settings;

    /** Completed by the next event, to end the thread's wait. An event first sets its flag. */
    private volatile CompletableFuture<Void> changed = new CompletableFuture<>();

    private volatile CompletableFuture<Void> thread = CompletableFuture.completedFuture(null);

    /** A snapshot as it was given, and with the hints added. */
    private record Viewed(Snapshot given, Snapshot hinted) {}

    private final AtomicReference<Optional<Viewed>> newest = new AtomicReference<>(Optional.empty());
    private volatile Hints hints = Hints.NONE;
    private final AtomicBoolean hasUpdate = new AtomicBoolean();
    private final AtomicBoolean hasLinkEvent = new AtomicBoolean();
    private volatile boolean closed;

    private final Backoff backoff = new Backoff(FIRST_RETRY_MILLIS, MAX_RETRY_MILLIS);

    /** The time before which only a revocation, a rule, a silent member's return or drift causes a pass. */
    private long restedMillis = Long.MIN_VALUE / 2;

    /** Whether the last pass or look has failed; further looks wait for the next pass. */
    private boolean looksFail;

    private long nextPassMillis = Long.MIN_VALUE / 2;

    private volatile long stirredMillis;
    private int skippedPolls;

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
    }

    /**
     * Starts reconciling. If a snapshot was already supplied, the interface and its peers exist on return.
     *
     * @throws MachineException if the interface cannot be made or has another owner, or the mesh range is in use
     */
    public void start() {
        watch = machine.network().watch(this::changed);
        synchronized (reconcilePass) {
            Snapshot snapshot = latest();
            if (snapshot != null && !Derivation.isUnknown(snapshot)) {
                reconcilePass.check(snapshot);
                RuntimeException failure = attempt(snapshot);
                if (failure != null && !reconcilePass.interfaceExists()) {
                    throw failure;
                }
            }
        }
        thread = Surroundings.current().start("reconciler", this::loop);
    }

    /** Sets the listener for network changes outside the mesh interface; it must not block. */
    public void onUnderlayChange(Runnable listener) {
        underlayListener = listener;
    }

    /** Sets the listener for the paths, with the addresses that the members know; it must not block. */
    public void onPaths(Consumer<PathReport> listener) {
        reconcilePass
                .paths()
                .onReport(report -> listener.accept(new PathReport(hints.untranslated(report.path()), report.outer())));
    }

    /** The paths as they were last reported. */
    public DataPath paths() {
        return reconcilePass.paths().report().path();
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
        stirredMillis = clock.monotonicMillis();
        if (!reconcilePass.see(change)) {
            underlayListener.run();
            return;
        }
        hasLinkEvent.set(true);
        changed.complete(null);
    }

    /** Submits a snapshot; returns immediately. */
    public void view(Snapshot snapshot) {
        if (Derivation.isUnknown(snapshot)) {
            reconcilePass.status().joining();
        }
        update(former -> Optional.of(snapshot));
    }

    /** If hints and a snapshot come at once, the later one tries again, and so has both. */
    private void update(UnaryOperator<Optional<Snapshot>> next) {
        newest.updateAndGet(
                former -> next.apply(former.map(Viewed::given)).map(given -> new Viewed(given, hints.addTo(given))));
        stirredMillis = clock.monotonicMillis();
        hasUpdate.set(true);
        changed.complete(null);
    }

    private <T> T withPass(Function<Snapshot, T> work, T withoutSnapshot) {
        synchronized (reconcilePass) {
            Snapshot snapshot = latest();
            return snapshot == null ? withoutSnapshot : work.apply(snapshot);
        }
    }

    /** Runs a pass on this thread, after a change that a user waits for. What fails shows in the findings. */
    public void passNow() {
        passAfter(reconcilePass::retryNow);
    }

    private void passAfter(Runnable preparation) {
        synchronized (reconcilePass) {
            Snapshot snapshot = latest();
            // No pass may follow the last one.
            if (snapshot != null && !closed) {
                try {
                    preparation.run();
                    reconcilePass.pass(snapshot);
                } catch (MachineException e) {
                    reconcilePass.log().failed(e, pollMillis);
                }
                reportStatus();
            }
        }
    }

    /** Sends a packet to every peer, so that each learns this machine's new address. */
    public void addressChanged() {
        tell(PathCore::moved);
    }

    /** Takes new hints. On return, this machine's router is prepared for whatever is sent to their endpoints. */
    public void hints(Hints next) {
        if (!next.meeting().equals(hints.meeting())) {
            tell(core -> core.punching().attend(next.meeting()));
        }
        hints = next;
        update(UnaryOperator.identity());
    }

    private void tell(Consumer<PathCore> event) {
        passAfter(() -> event.accept(reconcilePass.paths().core()));
        update(UnaryOperator.identity());
    }

    public LocalSettings settings() {
        return settings;
    }

    public InterfaceStatus status() {
        return reconcilePass.status().status();
    }

    /** Reads the kernel and returns the plan that would be applied now. */
    public Plan plan() {
        return withPass(reconcilePass::plan, Plan.EMPTY);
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
        // The lock also hides the endpoint of a knock.
        return withPass(reconcilePass::tunnelStates, Map.of());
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
        return withPass(reconcilePass::tearDown, false);
    }

    /** Stops, leaving the interface in a state that works without an agent. */
    @Override
    public void close() {
        end();
        synchronized (reconcilePass) {
            try {
                Optional.ofNullable(latest()).ifPresent(reconcilePass::handOver);
            } catch (MachineException e) {
                reconcilePass.log().failed(e, 0);
            }
        }
    }

    private void end() {
        closed = true;
        changed.complete(null);
        closeWatch();
        Surroundings.current().awaitUnlessInterrupted(thread, CLOSE_WITHIN_MILLIS);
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
        return Objects.requireNonNull(newest.get()).map(Viewed::hinted).orElse(null);
    }

    private void loop() {
        Loops.Loop loop = Loops.ofProcess().open("interface");
        AtomicLong wakeMillis = new AtomicLong(Long.MIN_VALUE / 2);
        while (await(wakeMillis.get())) {
            if (!loop.run(() -> wakeMillis.set(turn()))) {
                wakeMillis.set(clock.monotonicMillis() + pollMillis);
            }
        }
    }

    /** Does what is due, and returns when more is. */
    long turn() {
        synchronized (reconcilePass) {
            Wake wake = new Wake(hasUpdate.getAndSet(false), hasLinkEvent.getAndSet(false));
            Snapshot snapshot = latest();
            long now = clock.monotonicMillis();
            if (snapshot == null) {
                return now + pollMillis;
            }
            boolean rests = now < restedMillis
                    && wake.hasUpdate()
                    && !wake.hasLinkEvent()
                    && reconcilePass.isEnforced(snapshot)
                    && !hasReturned(snapshot);
            if (rests) {
                nextPassMillis = Math.min(nextPassMillis, restedMillis);
            } else if (now >= nextPassMillis && maySkipPoll(now)) {
                skippedPolls++;
                nextPassMillis = now + pollMillis;
            } else if (now >= nextPassMillis || isDue(wake, snapshot, now)) {
                attempt(snapshot);
            } else if (!looksFail && (wake.hasUpdate() || now >= reconcilePass.nextLookMillis())) {
                look(snapshot);
            }
            long lookMillis = Math.max(now + MIN_LOOK_GAP_MILLIS, reconcilePass.nextLookMillis());
            return looksFail ? nextPassMillis : Math.min(nextPassMillis, lookMillis);
        }
    }

    /** Whether a member is back whose traffic is being rejected. Programs wait for that, so it ends a rest. */
    private boolean hasReturned(Snapshot snapshot) {
        return reconcilePass.silentMembers().stream()
                .flatMap(member -> snapshot.view().member(member).stream())
                .anyMatch(member -> member.status().isPresent());
    }

    private boolean maySkipPoll(long nowMillis) {
        return skippedPolls < MAX_SKIPPED_POLLS
                && nowMillis - stirredMillis >= CALM_MILLIS
                && !looksFail
                && reconcilePass.isAtRest();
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

    /** Waits for an event or until that time, and returns whether to go on. */
    private boolean await(long untilMillis) {
        changed = new CompletableFuture<>();
        if (!hasUpdate.get() && !hasLinkEvent.get() && !closed) {
            Surroundings.current().awaitUnlessInterrupted(changed, Math.max(0, untilMillis - clock.monotonicMillis()));
        }
        return !closed && !Thread.currentThread().isInterrupted();
    }

    /** Runs a pass, and returns its failure if it has one. */
    private @Nullable RuntimeException attempt(Snapshot snapshot) {
        long start = clock.monotonicMillis();
        RuntimeException failure = null;
        long retryMillis = 0;
        try {
            reconcilePass.pass(snapshot);
            passListener.accept(clock.monotonicMillis() - start);
            backoff.reset();
        } catch (RuntimeException e) {
            failure = e;
            retryMillis = backoff.next();
            reconcilePass.log().failed(e, retryMillis);
        }
        long end = clock.monotonicMillis();
        looksFail = failure != null;
        skippedPolls = 0;
        restedMillis = end + Math.min(restMillis(snapshot), REST_FACTOR * (end - start));
        nextPassMillis = failure != null ? end + retryMillis : Math.max(end + pollMillis, restedMillis);
        reportStatus();
        return failure;
    }

    /**
     * The longest rest. A change makes every member work on every member, so it grows with the square of their number.
     */
    public static long restMillis(Snapshot snapshot) {
        long members = Derivation.isUnknown(snapshot) ? 0 : MeshSize.of(snapshot.view());
        return Math.min(MAX_REST_MILLIS, members * members);
    }

    private void reportStatus() {
        InterfaceStatus now = status();
        if (!now.equals(reported)) {
            reported = now;
            statusListener.run();
        }
    }

    private void look(Snapshot snapshot) {
        try {
            reconcilePass.look(snapshot);
        } catch (RuntimeException e) {
            // The interface is gone or unresponsive; the next pass reports and repairs that.
            looksFail = true;
            reconcilePass.log().failed(e, pollMillis);
        }
        reportStatus();
    }
}
