package dev.weft.controlplane.planes;

import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlane.Listener;
import dev.weft.controlplane.ControlPlane.Subscription;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.ControlPlaneStatus;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.GuestContact;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TunnelProbe;
import dev.weft.controlplane.TunnelReport;
import dev.weft.controlplane.account.JournalKeeper;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.underlay.Underlay;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A control plane whose implementation can be swapped at run time. Subscribers stay subscribed, and get one consistent
 * series of snapshots.
 *
 * <pre>
 *   of one change
 *   what happens, in this order                           when it fails
 *   the other plane's source is compared                  the old plane stays, and the caller hears why
 *   the other plane begins beside the old one             the same
 *   each side holds what the other one holds              the same
 *   the other plane leads, and the node stops or starts   the same
 *   asking by itself
 *   others are told, and the old plane ends               –
 * </pre>
 */
public final class PlaneSwitch implements ControlPlane {
    /** A coordinator that takes longer than this to synchronize is treated as unusable. */
    static final Duration READY_LIMIT = Duration.ofSeconds(10);

    /** The longest time that statuses inherited from the previous plane apply. */
    static final long INHERITED_SECONDS = 30;

    private static final Logger LOG = LoggerFactory.getLogger(PlaneSwitch.class);

    private final NodePlane node;
    private final Underlay underlay;
    private final Clock clock;
    private final Duration readyLimit;
    private final Comparer comparer;
    private final JournalKeeper journal;
    private final SnapshotForwarder relay;
    private final ScheduledExecutorService worker;
    private volatile Consumer<PlaneKind> announcer = kind -> {};
    private volatile Leader leader;

    /** @param plane null if the node leads */
    private record Leader(
            PlaneChoice choice, Instant since, @Nullable LedPlane plane) {}

    private PlaneSwitch(
            NodePlane node,
            PlaneChoice first,
            Underlay underlay,
            Clock clock,
            Duration readyLimit,
            ScheduledExecutorService worker) {
        this.worker = worker;
        this.node = node;
        this.underlay = underlay;
        this.clock = clock;
        this.readyLimit = readyLimit;
        this.comparer = new Comparer(node, underlay);
        this.leader = new Leader(first, clock.instant(), make(first));
        this.journal = new JournalKeeper(node, clock, worker);
        this.relay = new SnapshotForwarder(node.snapshot(), leader.plane(), journal, clock, worker);
        node.subscribe((snapshot, events) -> relay.pass(snapshot, events, node.isAmidPull()));
    }

    /**
     * Puts a plane in charge of a node that has not been started yet.
     *
     * @param underlay through which it reaches a coordinator
     */
    public static PlaneSwitch of(NodePlane node, PlaneChoice first, Underlay underlay, Clock clock) {
        return of(
                node,
                first,
                underlay,
                clock,
                READY_LIMIT,
                Surroundings.current().worker("weft-planes"));
    }

    /** Like the public factory, with a custom timeout for a new plane to become ready, and the thread for timers. */
    static PlaneSwitch of(
            NodePlane node,
            PlaneChoice first,
            Underlay underlay,
            Clock clock,
            Duration readyLimit,
            ScheduledExecutorService worker) {
        node.setPassive(first.kind() != PlaneKind.GOSSIP);
        return new PlaneSwitch(node, first, underlay, clock, readyLimit, worker);
    }

    private @Nullable LedPlane make(PlaneChoice choice) {
        CoordinatorAddress coordinator = choice.coordinator();
        Path file = choice.membersFile();
        if (coordinator != null) {
            return new CoordinatorPlane(node, coordinator, underlay);
        }
        return file != null ? new StaticPlane(node, file, worker) : null;
    }

    /** Starts the node, and has the leading plane start following its source. */
    public void start(LocalFacts facts) {
        relay.start();
        node.start(facts);
        LedPlane led = leader.plane();
        if (led != null) {
            // The ledger's contents are enough to start with.
            led.begin(relay::judgeAgain).exceptionally(failure -> null);
        }
    }

    /** Sets the listener that announces a switch of planes. It is called before the previous plane ends. */
    public void onChange(Consumer<PlaneKind> listener) {
        announcer = listener;
    }

    /** What this machine has seen, under whichever plane. */
    public JournalKeeper journal() {
        return journal;
    }

    /** The leading plane and how current its data is. */
    public PlaneState state() {
        Leader now = leader;
        LedPlane led = now.plane();
        return new PlaneState(now.choice(), now.since(), led == null ? Freshness.LIVE : led.freshness());
    }

    /**
     * Previews a switch to another plane without changing anything. Takes a few seconds at most.
     *
     * @throws ControlPlaneException when the plane cannot be used; the message gives the cause and the fix
     */
    public PlaneComparison check(PlaneChoice choice) {
        return comparer.compare(choice);
    }

    /**
     * Switches to another plane and returns once it leads. Call it from one thread at a time. No peer can be lost,
     * since all planes show the members of the same ledger.
     *
     * @return the resulting changes
     * @throws ControlPlaneException when the switch fails; the previous plane then still leads
     */
    public PlaneComparison use(PlaneChoice choice) {
        Leader before = leader;
        PlaneComparison comparison = check(choice);
        if (choice.equals(before.choice())) {
            return comparison;
        }
        if (!comparison.lacks().isEmpty()) {
            throw new ControlPlaneException(choice.membersFile() + " lacks members that this machine knows ("
                    + String.join(", ", comparison.lacks()) + "): write a new one with 'weft export'");
        }
        LedPlane next = make(choice);
        Runnable trust;
        try {
            if (next != null) {
                awaitReady(next, choice);
            }
            trust = handOver(before.plane(), next);
        } catch (RuntimeException e) {
            retire(next);
            throw e;
        }
        leader = new Leader(choice, clock.instant(), next);
        LOG.atInfo()
                .setMessage("plane.changed")
                .addKeyValue("plane", choice)
                .addKeyValue("before", before.choice())
                .log();
        announcer.accept(choice.kind());
        worker.schedule(trust, INHERITED_SECONDS, TimeUnit.SECONDS);
        retire(before.plane());
        return comparison;
    }

    /**
     * A passive node shows verdicts that it has not checked, so it is never passive without a plane that weighs them.
     */
    private Runnable handOver(@Nullable LedPlane former, @Nullable LedPlane next) {
        if (next == null) {
            Surroundings.current().result(node.setPassive(false), Surroundings.FOREVER);
            return relay.lead(null);
        }
        Runnable trust = relay.lead(next);
        try {
            Surroundings.current().result(node.setPassive(true), Surroundings.FOREVER);
        } catch (RuntimeException e) {
            relay.lead(former).run();
            throw e;
        }
        return trust;
    }

    private void awaitReady(LedPlane plane, PlaneChoice choice) {
        try {
            Surroundings.current().get(plane.begin(relay::judgeAgain), readyLimit.toMillis());
        } catch (TimeoutException e) {
            String trouble = plane.freshness().trouble();
            throw new ControlPlaneException(
                    choice + " did not catch up with this machine within " + readyLimit.toSeconds() + " s"
                            + (trouble.isEmpty() ? "" : ": " + trouble),
                    e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ControlPlaneException cause
                    ? cause
                    : new ControlPlaneException(choice + " cannot be used: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ControlPlaneException("the agent is ending", e);
        }
    }

    /** The node itself keeps running, because every plane needs it. */
    private static void retire(@Nullable LedPlane plane) {
        if (plane != null) {
            plane.retire();
        }
    }

    @Override
    public Snapshot snapshot() {
        return relay.shown();
    }

    @Override
    public Subscription subscribe(Listener listener) {
        return relay.subscribe(listener);
    }

    @Override
    public CompletableFuture<Snapshot> announce(LocalFacts facts) {
        return shown(node.announce(facts));
    }

    private CompletableFuture<Snapshot> shown(CompletableFuture<Snapshot> done) {
        return done.thenApply(_ -> relay.shown());
    }

    @Override
    public void see(DataPath path) {
        node.see(path);
    }

    @Override
    public Map<NodeId, TunnelProbe> tunnelProbes() {
        return node.tunnelProbes();
    }

    @Override
    public CompletableFuture<Map<NodeId, TunnelReport>> surveyTunnels() {
        return node.surveyTunnels();
    }

    @Override
    public void reportTunnels(Supplier<TunnelReport> verdicts) {
        node.reportTunnels(verdicts);
    }

    @Override
    public void reportGuests(Supplier<Map<PublicKey32, GuestContact>> contacts) {
        node.reportGuests(contacts);
    }

    @Override
    public CompletableFuture<Map<PublicKey32, GuestContact>> surveyGuests() {
        return node.surveyGuests();
    }

    @Override
    public Set<NodeId> closedPorts() {
        return node.closedPorts();
    }

    @Override
    public List<NodeId> namesakes() {
        return node.namesakes();
    }

    @Override
    public CompletableFuture<String> invite(InviteRequest request) {
        return node.invite(request);
    }

    @Override
    public Governance governance() {
        return node.governance();
    }

    @Override
    public CompletableFuture<Integer> withdrawInvite(String name) {
        return node.withdrawInvite(name);
    }

    @Override
    public CompletableFuture<Snapshot> revoke(NodeId member, OptionalLong cut) {
        return shown(node.revoke(member, cut));
    }

    @Override
    public CompletableFuture<Snapshot> revoke(
            NodeId member, OptionalLong cut, Set<NodeId> members, Set<String> invites) {
        return shown(node.revoke(member, cut, members, invites));
    }

    @Override
    public CompletableFuture<Readmissions> readmissions(NodeId member, OptionalLong cut) {
        return node.readmissions(member, cut);
    }

    @Override
    public CompletableFuture<Snapshot> signRules(String text, long trialMillis) {
        return shown(node.signRules(text, trialMillis));
    }

    @Override
    public CompletableFuture<Snapshot> leave() {
        return shown(node.leave());
    }

    @Override
    public CompletableFuture<LedgerCopy> ledger() {
        return node.ledger();
    }

    @Override
    public ControlPlaneStatus status() {
        ControlPlaneStatus status = node.status();
        return new ControlPlaneStatus(
                leader.choice().kind().statusWord(),
                status.ledgerEntries(),
                status.ledgerDigest(),
                status.note(),
                status.storeTrouble(),
                status.forks(),
                status.counters(),
                status.conflicts(),
                status.limits());
    }

    @Override
    public void close() {
        relay.close();
        journal.close();
        worker.shutdownNow();
        Optional.ofNullable(leader.plane()).ifPresent(LedPlane::close);
        node.close();
    }
}
