package dev.weft.agent.reconcile;

import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.reconcile.plan.Actual;
import dev.weft.agent.reconcile.plan.Desired;
import dev.weft.agent.reconcile.plan.InterfaceConfig;
import dev.weft.agent.reconcile.plan.Plan;
import dev.weft.agent.reconcile.plan.Planner;
import dev.weft.agent.reconcile.plan.RoutingBuilder;
import dev.weft.agent.reconcile.plan.Step;
import dev.weft.agent.reconcile.plan.Topology;
import dev.weft.agent.reconcile.tunnel.EndpointTries;
import dev.weft.agent.reconcile.tunnel.RouterChoice;
import dev.weft.agent.reconcile.tunnel.StandingWish;
import dev.weft.agent.reconcile.tunnel.SteadyTime;
import dev.weft.agent.reconcile.tunnel.TunnelState;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The reconciler's logic, separate from its thread: one pass at a time. */
public final class ReconcilePass {
    /** One round suffices unless the kernel removed more than requested, such as a second address. */
    private static final int MAX_ROUNDS = 3;

    private final Machine machine;
    private final String interfaceName;
    private final SteadyTime clock;
    private final ActualReader reader;
    private final InterfaceGuard guard;
    private final Applier applier;
    private final AccessControl access;
    private final Enforcement enforcement;
    private final ChangeLog log;
    private final TunnelKeeper tunnels;
    private final Underlay underlay;
    private final RefusedAddresses refused;
    private final NarrowRoutes narrow;
    private final RelayTable relayTable;
    private final RoutingReconciler routing;
    private final DesiredSource source;
    private @Nullable View lastView;
    /** The last desired state attempted. */
    private @Nullable Desired tried;
    /** The last desired state reached; any difference from it is drift. */
    private @Nullable Desired applied;
    /** The snapshot of the last pass, if that succeeded. */
    private @Nullable Snapshot passed;

    /** The state read by the initial check, reused by the first pass. */
    private @Nullable Actual checked;
    /** The state after the last pass; null if unknown. */
    private @Nullable Actual settled;

    public ReconcilePass(Machine machine, InterfaceConfig config, SteadyTime clock) {
        this.machine = machine;
        this.interfaceName = config.name();
        this.clock = clock;
        access = new AccessControl(machine, config, clock);
        reader = new ActualReader(machine, config.name(), clock);
        guard = new InterfaceGuard(machine, config);
        applier = new Applier(machine, config, access, "listenPort");
        enforcement = new Enforcement(machine, config.name());
        log = new ChangeLog(config.name());
        refused = new RefusedAddresses(machine, config.name());
        narrow = new NarrowRoutes(machine, config.name());
        relayTable = new RelayTable(machine, config.name(), clock);
        underlay = new Underlay(machine, config.name(), clock);
        routing = new RoutingReconciler(machine, config, access, underlay, clock);
        tunnels = new TunnelKeeper(machine, config, reader, applier, underlay, log, clock);
        source = new DesiredSource(config, clock, reader, guard, access, tunnels, underlay, routing);
    }

    /** See {@link Reconciler#useKey}. */
    void useKey(PublicKey32 key) {
        source.useKey(key);
    }

    void relays(boolean now) {
        source.relays(now);
    }

    ChangeLog log() {
        return log;
    }

    AccessControl access() {
        return access;
    }

    Enforcement enforcement() {
        return enforcement;
    }

    RelayTable relayTable() {
        return relayTable;
    }

    RoutingReconciler routing() {
        return routing;
    }

    ActualReader reader() {
        return reader;
    }

    /** Sets the listener for changes in the paths to peers. */
    void onPaths(Consumer<DataPath> listener) {
        tunnels.onPaths(listener);
    }

    /** Called when the network outside the interface changes. */
    void underlayChanged() {
        underlay.changed();
    }

    /** Human-readable reasons why members were left out of the last pass. */
    synchronized List<String> skipped() {
        return tried == null ? List.of() : tried.skipped();
    }

    private Actual read() {
        return reader.read().withAccess(access.read());
    }

    boolean interfaceExists() {
        return machine.link(interfaceName).isPresent();
    }

    /** @throws MachineException if this machine's state keeps the agent from starting */
    public synchronized void check(Snapshot snapshot) {
        Actual actual = read();
        guard.check(snapshot, actual);
        checked = actual;
    }

    /** The plan that a pass would apply now. */
    synchronized Plan plan(Snapshot snapshot) {
        if (Desired.isUnknown(snapshot)) {
            return Plan.empty();
        }
        Desired desired = source.desired(snapshot);
        Actual actual = read();
        List<Step> steps = new ArrayList<>(plan(desired, actual, snapshot.view(), tunnels.dead(snapshot, actual))
                .steps());
        steps.addAll(routing.plan(Objects.requireNonNull(source.routing())));
        if (source.isRelay()) {
            relayTable.plan(source.ports(snapshot.view()), snapshot.self()).ifPresent(steps::add);
        }
        steps.addAll(refused.plan(snapshot.view(), desired));
        steps.addAll(narrow.plan(snapshot.view(), snapshot.reach().packetLimits(), actual));
        return new Plan(steps);
    }

    /** Whether a new snapshot asks for anything that was not applied yet. */
    synchronized boolean isNews(Snapshot snapshot) {
        return !Desired.isUnknown(snapshot)
                && (tunnels.follow(snapshot, source.topology(snapshot))
                        || !source.desired(snapshot).equals(applied)
                        || !routing.isCurrent(Objects.requireNonNull(source.routing()))
                        || !enforcement.isUpToDate(snapshot.view())
                        || !snapshot.reach().silent().isEmpty());
    }

    /** Whether the snapshot's revocations and rules are in force. */
    synchronized boolean isEnforced(Snapshot snapshot) {
        return enforcement.isUpToDate(snapshot.view());
    }

    /** Whether the link, addresses or routes changed since the last pass; starts no process. */
    synchronized boolean linkChanged() {
        return settled == null || !settled.hasSameLink(reader.readLink());
    }

    /** Brings the interface to the desired state and verifies the result. */
    public synchronized void pass(Snapshot snapshot) {
        if (Desired.isUnknown(snapshot)) {
            return;
        }
        try {
            attempt(snapshot);
        } catch (AccessControl.TableRefusedException e) {
            attempt(snapshot);
        }
        enforcement.reached(snapshot.view());
    }

    private void attempt(Snapshot snapshot) {
        View view = snapshot.view();
        Actual before = Objects.requireNonNullElseGet(checked, reader::readOften);
        checked = null;
        if (isUneventful(snapshot, before)) {
            keepBeyond(snapshot, Objects.requireNonNull(source.routing()));
            return;
        }
        passed = null;
        settled = before;
        guard.check(snapshot, before);
        Topology topology = source.topology(snapshot);
        tunnels.follow(snapshot, topology);
        tunnels.begin(view, before.peers());
        routing.look(view, topology, before.peers(), tunnels.quiet());
        Desired desired = source.desired(snapshot);
        RoutingBuilder beyond = Objects.requireNonNull(source.routing());
        if (routing.closes(beyond)) {
            routing.update(beyond);
        }
        // While no table can be written, what it reads as follows from what is desired.
        Actual actual = before.withAccess(access.read());
        log.skipped(desired.skipped(), view);
        Plan back = backToApplied(actual, view);
        Set<PublicKey32> dead = tunnels.dead(snapshot, actual);
        log.dead(dead, view);
        Set<PublicKey32> anew = new TreeSet<>(dead);
        anew.addAll(tunnels.toRenew(view, actual));
        anew.addAll(Planner.wakened(
                desired, actual, applied == null ? Set.of() : applied.relays().keySet()));
        boolean first = tried == null;
        tried = desired;
        Set<PublicKey32> added = new TreeSet<>();
        if (!source.isRelay() && !actual.forwarding().rules().isEmpty()) {
            // Before the routing rules go, which are what tells that this machine was a relay.
            relayTable.remove();
        }
        try {
            // The desired state rarely changes, and planning twice is slow with hundreds of peers.
            Plan plan = back != null && anew.isEmpty() && desired.equals(applied)
                    ? back
                    : plan(desired, actual, view, anew);
            settled = converge(plan, desired, actual, view, added);
            keepBeyond(snapshot, beyond);
            refused.update(view, desired);
            narrow.update(view, snapshot.reach().packetLimits(), settled);
            tunnels.converged(settled, dead);
        } finally {
            lastView = view;
            tunnels.startSessions(view, desired, actual, settled, added, first);
        }
        applied = desired;
        log.worked();
        tunnels.probe(view, desired, settled.peers());
        passed = snapshot;
    }

    /** Whether the peers need no planning, which is most of a pass's work in a large mesh. */
    @SuppressWarnings("ReferenceEquality") // a snapshot that is merely equal may as well get a whole pass
    private boolean isUneventful(Snapshot snapshot, Actual actual) {
        return snapshot == passed
                && settled != null
                && !routing.hasStandby()
                && source.desired(snapshot).equals(applied)
                && routing.isCurrent(Objects.requireNonNull(source.routing()))
                && actual.withAccess(access.read()).isSameAs(settled)
                && tunnels.staysCalm();
    }

    /** Keeps what this machine needs to forward for others. */
    private void keepBeyond(Snapshot snapshot, RoutingBuilder beyond) {
        routing.update(beyond);
        if (source.isRelay()) {
            relayTable.update(source.ports(snapshot.view()), snapshot.self());
        }
        routing.countDrops(source.isRelay() ? List.of(relayTable.name()) : List.of());
    }

    /** Called after a failed pass. Records the link, so that partial changes do not count as new. */
    synchronized void failed(Snapshot snapshot, String reason) {
        if (mayBeOpen(snapshot)) {
            enforcement.missed(reason);
        }
        RoutingBuilder beyond = source.routing();
        if (beyond != null && beyond.exit() != null) {
            keepConfined(beyond);
        }
        try {
            settled = reader.readLink();
        } catch (MachineException e) {
            settled = null;
        }
    }

    /**
     * A machine that uses an exit must not leak because its interface cannot be set up. It forwards nothing meanwhile.
     */
    private void keepConfined(RoutingBuilder beyond) {
        try {
            routing.update(new RoutingBuilder(
                    beyond.topology().empty(), beyond.site(), beyond.own(), Map.of(), beyond.exit(), beyond.narrow()));
        } catch (MachineException e) {
            log.failed(e, 0);
        }
    }

    /** Whether this node's interface has, or for all it knows has, a peer or a table that should be gone. */
    private boolean mayBeOpen(Snapshot snapshot) {
        try {
            Desired desired = source.desired(snapshot);
            Actual actual = read();
            if (!guard.isOurs(snapshot, actual)) {
                return false;
            }
            boolean isClosed = actual.peers().isEmpty()
                    || (desired.peers().keySet().containsAll(actual.peers().keySet())
                            && desired.access().text().equals(actual.access()));
            if (isClosed) {
                enforcement.reached(snapshot.view());
            }
            return !isClosed;
        } catch (RuntimeException e) {
            return applied != null && !enforcement.isUpToDate(snapshot.view());
        }
    }

    private Actual converge(Plan first, Desired desired, Actual before, View view, Set<PublicKey32> added) {
        Actual actual = before;
        Plan plan = first;
        for (int round = 0; round < MAX_ROUNDS && !plan.isEmpty(); round++) {
            long start = clock.monotonicMillis();
            added.addAll(Applier.added(plan));
            added.addAll(EndpointTries.triedElsewhere(plan));
            tunnels.applying(plan, desired, actual);
            applier.apply(plan);
            guard.applied();
            log.applied(plan, view, lastView, clock.monotonicMillis() - start, clock.epochSeconds());
            actual = plan.isOnlyOfPeers() ? reader.readOften().withAccess(access.read()) : read();
            plan = plan(desired, actual, view, Set.of());
        }
        if (!plan.isEmpty()) {
            throw new MachineException("interface " + interfaceName + " is not as it should be after " + MAX_ROUNDS
                    + " rounds; missing: " + String.join("; ", plan.describe()));
        }
        guard.applied();
        return actual;
    }

    /** See {@link TunnelKeeper#watchHandshakes}. */
    synchronized void watchHandshakes() {
        if (tried != null && lastView != null) {
            tunnels.watchHandshakes(lastView, tried);
        }
    }

    /** When the next pass is due without further events: at {@code pollMillis}, or immediately. */
    synchronized long nextPassMillis(long pollMillis) {
        long now = clock.monotonicMillis();
        return tunnels.isBack()
                ? now
                : routing.hasStandby() ? Math.min(pollMillis, now + RouterChoice.LOOK_MILLIS) : pollMillis;
    }

    synchronized OptionalLong nextLookMillis() {
        return tunnels.nextLookMillis();
    }

    /**
     * Restores the addresses of silent peers, since no agent will be running to do so when they respond again. Does
     * nothing if there are none.
     */
    synchronized void giveAddressesBack(Snapshot snapshot) {
        refused.clear();
        if (tunnels.silent().isEmpty() || applied == null || !interfaceExists()) {
            return;
        }
        Desired all = source.withoutSilence(snapshot, applied.config());
        Plan plan = plan(all, read(), snapshot.view(), Set.of());
        applier.apply(new Plan(plan.only(Step.ChangePeer.class)
                .filter(step -> step.allowedIps().isPresent())
                .map(Step.class::cast)
                .toList()));
    }

    /** Deletes the interface when it is ours. */
    public synchronized void tearDown(@Nullable Snapshot lastKnown) {
        if (!interfaceExists()) {
            access.remove();
            relayTable.remove();
            routing.tearDown();
            machine.rules(
                    "del",
                    machine.rules().stream()
                            .filter(rule -> rule.lasts() && rule.input().equals(interfaceName))
                            .toList());
            return;
        }
        Actual actual = read();
        if (!guard.isOurs(lastKnown, actual)) {
            throw new MachineException(
                    "interface " + interfaceName + " is left alone: it does not belong to this agent");
        }
        machine.deleteInterface(interfaceName);
        access.remove();
        relayTable.remove();
        routing.tearDown();
        refused.clear();
        // Routing rules are not deleted with the interface.
        machine.rules("del", List.copyOf(actual.forwarding().rules()));
    }

    /** The plan that undoes external changes made since the last pass. */
    private @Nullable Plan backToApplied(Actual actual, View view) {
        Plan plan = applied == null ? null : plan(applied, actual, view, Set.of());
        log.drift(plan == null ? Plan.empty() : Planner.withoutEndpointHints(plan), actual, view);
        return plan;
    }

    /** See {@link TunnelKeeper#addressChanged}. */
    synchronized void addressChanged() {
        if (applied != null && interfaceExists()) {
            tunnels.addressChanged(applied);
        }
    }

    /** The peers last applied to the interface. */
    synchronized Set<PublicKey32> peers() {
        return applied == null ? Set.of() : applied.peers().keySet();
    }

    /** See {@link TunnelKeeper#correct}. */
    synchronized void correct(Map<PublicKey32, TunnelState> states, View view) {
        tunnels.correct(states, view);
    }

    StandingWish wish() {
        return tunnels.wish();
    }

    /** Maps each peer that is relayed readably to its relay. */
    synchronized SortedMap<PublicKey32, PublicKey32> relays() {
        return applied == null ? new TreeMap<>() : applied.relays();
    }

    private Plan plan(Desired desired, Actual actual, View view, Set<PublicKey32> dead) {
        return Planner.plan(
                reader.carriesIpv6() ? desired : desired.withoutIpv6(),
                actual,
                new StepCauses(Plan.empty(), view, lastView)::nameOf,
                (wanted, present) -> tunnels.nextEndpoint(wanted, present, view, applied),
                dead);
    }

    /** See {@link InterfaceGuard#ownPeers}. */
    SortedMap<PublicKey32, PeerState> ownPeers() {
        return guard.ownPeers(tunnels.shownState());
    }
}
