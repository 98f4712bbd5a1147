package dev.weft.agent.reconcile;

import dev.weft.agent.finding.Health;
import dev.weft.agent.kernel.Action;
import dev.weft.agent.kernel.ActualInterface;
import dev.weft.agent.kernel.ActualKernel;
import dev.weft.agent.kernel.Applier;
import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.kernel.Feature;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.kernel.KernelReader;
import dev.weft.agent.kernel.KernelState;
import dev.weft.agent.kernel.Ownership;
import dev.weft.agent.kernel.PeerPolicy;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Planner;
import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.InterfaceNames;
import dev.weft.agent.os.network.NetworkChange;
import dev.weft.agent.reconcile.desired.BootAddresses;
import dev.weft.agent.reconcile.desired.Derivation;
import dev.weft.agent.reconcile.desired.DesiredState;
import dev.weft.agent.reconcile.desired.Inputs;
import dev.weft.agent.reconcile.tunnel.TunnelState;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.InetAddress;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reconciler's logic, separate from its thread. A pass reads the kernel, derives the desired state, applies the
 * difference, and reads back, until nothing is left or nothing more succeeds.
 */
public final class ReconcilePass {
    /**
     * One round suffices unless the kernel did more than it was asked, or a table is refused and the state must do
     * without it.
     */
    private static final int MAX_ROUNDS = 6;

    private final Machine machine;
    private final LocalSettings settings;
    private final String interfaceName;
    private final SteadyTime clock;
    private final KernelReader reader;
    private final Applier applier;
    private final InterfaceGuard guard;
    private final AccessControl access;
    private final HostNetwork underlay;
    private final TunnelKeeper tunnels;
    private final InputSource inputs;
    private final ChangeLog log;
    private final StatusKeeper status;
    private final NetworkNotes notes;
    private final BootFile bootFile;
    private final BootFile addressFile;
    private final Derivation derivation = new Derivation();
    private final RefusedTables refusedTables = new RefusedTables();
    private final Enforcement enforcement = new Enforcement();
    private final ResidentWatch residents = new ResidentWatch();

    /** What the last pass left; null before the first. */
    private volatile @Nullable PassResult last;

    /** The mesh interface as it was last reached. */
    private @Nullable DesiredInterface applied;

    /** The link after the last pass, whether or not that succeeded; null if unknown. */
    private @Nullable ActualInterface settledLink;

    public ReconcilePass(Machine machine, LocalSettings settings, Health health, SteadyTime clock) {
        this.machine = machine;
        this.settings = settings;
        this.interfaceName = settings.mesh().name();
        this.clock = clock;
        addressFile = new BootFile(settings.stateFolder().resolve(BootAddresses.FILE));
        reader = new KernelReader(machine, interfaceName, addressFile.addresses(), clock);
        applier = new Applier(machine);
        notes = new NetworkNotes(settings.stateFolder());
        bootFile = new BootFile(settings.stateFolder().resolve(BootFile.FILE));
        guard = new InterfaceGuard(machine, settings, notes);
        access = new AccessControl(machine, settings.rules(), clock);
        log = new ChangeLog(interfaceName);
        underlay = new HostNetwork(machine, interfaceName, clock);
        tunnels = new TunnelKeeper(machine, settings.mesh(), reader.mesh(), applier, underlay, log, clock);
        inputs = new InputSource(machine, settings, access, underlay, tunnels, residents, notes, clock);
        status = new StatusKeeper(machine, health, !settings.rules().isEmpty(), clock);
    }

    ChangeLog log() {
        return log;
    }

    AccessControl access() {
        return access;
    }

    StatusKeeper status() {
        return status;
    }

    TunnelKeeper tunnels() {
        return tunnels;
    }

    /** Takes a change that the kernel reports, and returns whether it may be one of the mesh interface. */
    boolean see(NetworkChange change) {
        boolean isOfMesh = reader.mesh().isConcernedBy(change);
        if (isOfMesh) {
            reader.invalidate();
        }
        if (!isOfMesh || change.isLost()) {
            reader.invalidateRoutes();
            underlay.changed();
        }
        return isOfMesh;
    }

    boolean interfaceExists() {
        return machine.link(interfaceName).isPresent();
    }

    /** @throws MachineException if this machine's state keeps the agent from starting */
    public synchronized void check(Snapshot snapshot) {
        guard.check(snapshot, read(snapshot).of(interfaceName));
    }

    private ActualKernel read(Snapshot snapshot) {
        Ownership own = guard.ownership(snapshot.view());
        underlay.exclude(own.interfaces().keySet());
        return reader.read(own);
    }

    private ActualKernel readWhole(Snapshot snapshot) {
        reader.invalidate();
        return read(snapshot);
    }

    private Map<Feature, String> withoutTable() {
        return refusedTables.at(clock.monotonicMillis(), machine.filterTables().hasNft());
    }

    private DesiredState derive(Snapshot snapshot, ActualKernel actual, Map<Feature, String> withoutTable) {
        Inputs.Failures failures = new Inputs.Failures(withoutTable.keySet(), enforcement.switchedOff());
        return derivation.derive(
                inputs.read(snapshot, actual, failures, machine.filterTables().hasNft()));
    }

    private Plan plan(KernelState desired, ActualKernel actual, View view, Set<PublicKey32> toRenew) {
        PeerPolicy policy = new PeerPolicy(
                log.causes(view)::nameOf,
                (wanted, present) -> tunnels.nextEndpoint(wanted, present, view, applied),
                toRenew);
        return Planner.plan(desired, actual, guard.ownership(view), policy);
    }

    /** A state to reach, and the plan that reaches it from what was read. */
    private record Round(ActualKernel actual, Map<Feature, String> withoutTable, DesiredState desired, Plan plan) {}

    /** @param renews whether to begin dead sessions anew, which a pass does only once */
    private Round round(Snapshot snapshot, ActualKernel actual, boolean renews) {
        Map<Feature, String> withoutTable = withoutTable();
        DesiredState desired = derive(snapshot, actual, withoutTable);
        Set<PublicKey32> toRenew =
                renews ? tunnels.toRenew(snapshot, desired.mesh(), actual.of(interfaceName), applied) : Set.of();
        return new Round(actual, withoutTable, desired, plan(desired.kernel(), actual, snapshot.view(), toRenew));
    }

    /** The plan with which a pass would begin now. It only reads, so it lacks what needs a new key file first. */
    synchronized Plan plan(Snapshot snapshot) {
        if (Derivation.isUnknown(snapshot)) {
            return Plan.EMPTY;
        }
        return round(snapshot, readWhole(snapshot), true).plan();
    }

    /** Whether a new snapshot asks for anything that was not applied yet. */
    synchronized boolean hasUnappliedChanges(Snapshot snapshot) {
        PassResult before = last;
        return !Derivation.isUnknown(snapshot)
                && (before == null
                        || inputs.follow(snapshot)
                        || !isStillWanted(before, snapshot)
                        || !enforcement.isUpToDate(snapshot.view())
                        || !snapshot.reach().silent().isEmpty());
    }

    private boolean isStillWanted(PassResult before, Snapshot snapshot) {
        DesiredState now = derive(snapshot, before.actual(), withoutTable());
        return now.kernel().equals(before.desired().kernel())
                && now.routing().topology().equals(before.desired().routing().topology());
    }

    /** Whether the snapshot's revocations and rules are in force. */
    synchronized boolean isEnforced(Snapshot snapshot) {
        return enforcement.isUpToDate(snapshot.view());
    }

    /** Whether the link, addresses or routes changed since the last pass; starts no process. */
    synchronized boolean linkChanged() {
        return settledLink == null || !settledLink.hasSameLink(reader.mesh().readLink());
    }

    /** Makes the next pass try again whatever has failed, and look at the machine's own routes. */
    synchronized void retryNow() {
        refusedTables.clear();
        underlay.refresh();
    }

    /**
     * Brings the kernel to the desired state. What fails becomes a finding.
     *
     * @throws MachineException if the mesh interface is not as desired, or a removal is not in force yet
     */
    public synchronized void pass(Snapshot snapshot) {
        if (Derivation.isUnknown(snapshot)) {
            return;
        }
        PassResult result;
        try {
            settledLink = null;
            ActualKernel before = read(snapshot);
            settledLink = before.of(interfaceName);
            guard.check(snapshot, settledLink);
            residents.begin(settledLink.peers());
            inputs.follow(snapshot);
            PassResult previous = last;
            if (previous == null || !isNothingToPlan(previous, snapshot, before)) {
                result = reconcile(snapshot, before);
                residents.end(result.mesh().peers());
            } else {
                residents.end(settledLink.peers());
                if (!status.needsUpdates()) {
                    log.worked();
                    return;
                }
                result = previous;
            }
        } catch (RuntimeException e) {
            status.interrupted(String.valueOf(e.getMessage()));
            throw e;
        }
        last = result;
        settledLink = result.mesh();
        bootFile.save(result.desired().bootTable());
        addressFile.save(BootAddresses.text(result.desired(), guard.ownership(snapshot.view())));
        // The boot file's table bears the interface's name too.
        if (result.failures().isEmpty() && bootFile.failure().isEmpty()) {
            guard.forgetFormer().forEach(log::renamed);
        }
        status.update(
                result,
                enforcement,
                tunnels.wish(),
                List.of(notes.failure(), bootFile.failure(), addressFile.failure()));
        boolean mayBeOpen = enforcement.switchedOff().isEmpty()
                && !result.remaining().where(Action::enforces).isEmpty();
        if (!result.isInPlace(Feature.MESH) || mayBeOpen) {
            throw new MachineException(result.failures().values().iterator().next());
        }
        log.worked();
    }

    /** Whether the last pass's result still holds, as it does in nearly every poll. */
    @SuppressWarnings("ReferenceEquality") // a state that is merely equal may as well get a whole pass
    private boolean isNothingToPlan(PassResult before, Snapshot snapshot, ActualKernel actual) {
        return before.failures().isEmpty()
                && actual.differsOnlyInTraffic(before.actual(), interfaceName)
                && derive(snapshot, actual, withoutTable()) == before.desired()
                && tunnels.staysSteady(
                        snapshot.view(),
                        before.desired().mesh(),
                        actual.of(interfaceName).peers());
    }

    private PassResult reconcile(Snapshot snapshot, ActualKernel found) {
        View view = snapshot.view();
        ActualInterface before = found.of(interfaceName);
        boolean isReadable = before.failure().isEmpty();
        if (isReadable) {
            tunnels.begin(snapshot, inputs.topology(snapshot), before);
        }
        Round first = round(snapshot, found, true);
        if (!first.plan().changesOnlyPeers()) {
            // Rules and settings are read only now and then while the machine needs none.
            first = round(snapshot, readWhole(snapshot), true);
        }
        log.begin(
                view,
                first.desired().mesh().skipped(),
                drift(first, view),
                first.actual().of(interfaceName));
        PassResult result = converge(snapshot, first);
        if (enforcement.update(view, result.remaining(), result.mesh().failure().isEmpty())) {
            result = converge(snapshot, round(snapshot, result.actual(), false));
        }
        if (result.mesh().failure().isEmpty()) {
            tunnels.doubt(ResidentWatch.unproven(result.desired().routing().inputs()));
            tunnels.end(view, result.desired().mesh(), before, result.mesh(), result.isInPlace(Feature.MESH));
        }
        if (result.isInPlace(Feature.MESH)) {
            applied = result.desired().mesh();
        }

        log.end(view);
        return result;
    }

    /** The steps that undo what others have changed since the last pass. */
    private Plan drift(Round round, View view) {
        PassResult before = last;
        return before == null || round.plan().isEmpty()
                ? Plan.EMPTY
                : plan(before.desired().kernel(), round.actual(), view, Set.of())
                        .withoutEndpointHints()
                        .where(action -> before.isInPlace(action.feature()) && action.feature() != Feature.HOST_ROUTES);
    }

    private PassResult converge(Snapshot snapshot, Round first) {
        Map<Feature, MachineException> errors = new EnumMap<>(Feature.class);
        Round round = first;
        Plan tried = Plan.EMPTY;
        for (int count = 0;
                count < MAX_ROUNDS && !round.plan().isEmpty() && !round.plan().equals(tried);
                count++) {
            tried = round.plan();
            errors.putAll(apply(snapshot.view(), round));
            round = round(snapshot, tried.changesOnlyPeers() ? read(snapshot) : readWhole(snapshot), false);
        }
        Map<Feature, String> failures = Failures.of(
                guard.ownership(snapshot.view()),
                round.desired(),
                round.actual(),
                round.plan(),
                round.withoutTable(),
                explained(errors, round.desired().routing().inputs().settings()));
        if (!settings.guestKeyFailure().isEmpty()) {
            failures.put(Feature.GUESTS, settings.guestKeyFailure());
        }
        return new PassResult(round.desired(), round.actual(), round.plan(), failures);
    }

    private Map<Feature, MachineException> apply(View view, Round round) {
        long start = clock.monotonicMillis();
        ActualInterface mesh = round.actual().of(interfaceName);
        guard.claim(guard.ownership(view));
        Applier.Outcome outcome = applier.apply(
                round.plan(),
                mesh.failure().isEmpty() || !mesh.up(),
                table -> table.isOfAccess() && !table.table().text().isEmpty()
                        ? access.elements(round.desired(), round.actual())
                        : "");
        refusedTables.note(outcome, clock.monotonicMillis());
        tunnels.applied(outcome.done().of(Feature.MESH), round.desired().mesh(), mesh);
        log.applied(outcome.done(), view, clock.monotonicMillis() - start, clock.epochSeconds());
        return outcome.failures();
    }

    /** Where a port is taken, names its holder and the setting. */
    private Map<Feature, String> explained(Map<Feature, MachineException> errors, Inputs.Settings chosen) {
        Map<Feature, String> texts = new EnumMap<>(Feature.class);
        errors.forEach((feature, error) -> {
            InterfaceConfig config = feature == Feature.GUESTS ? chosen.guests() : chosen.mesh();
            String setting = feature == Feature.GUESTS ? "guestPort" : "listenPort";
            texts.put(
                    feature,
                    String.valueOf((config != null && error instanceof CommandException failure
                                    ? machine.explain(failure, config.name(), config.listenPort(), setting)
                                    : error)
                            .getMessage()));
        });
        return texts;
    }

    /** See {@link TunnelKeeper#watchHandshakes}. */
    synchronized void watchHandshakes() {
        PassResult before = last;
        if (before != null) {
            tunnels.watchHandshakes(
                    before.desired().routing().inputs().snapshot().view(),
                    before.desired().mesh());
        }
    }

    /** When the next pass is due without further events: at {@code pollMillis}, or sooner. */
    synchronized long nextPassMillis(long pollMillis) {
        return tunnels.nextPassMillis(pollMillis);
    }

    synchronized OptionalLong nextPollMillis() {
        return tunnels.nextPollMillis();
    }

    /** Restores the addresses of silent peers, since no agent will be running to do so when they respond again. */
    synchronized void handOver(Snapshot snapshot) {
        if (tunnels.forgetSilent() && applied != null && interfaceExists()) {
            converge(snapshot, round(snapshot, readWhole(snapshot), false));
        }
    }

    /**
     * Removes everything that the agent owns.
     *
     * @return whether there was a mesh interface
     * @throws MachineException if the interface is somebody else's, or something stays
     */
    public synchronized boolean tearDown(Snapshot lastKnown) {
        Ownership own = guard.ownership(lastKnown.view());
        ActualKernel found = readWhole(lastKnown);
        if (!guard.isOurs(lastKnown, found.of(interfaceName))) {
            throw new MachineException(
                    "interface " + interfaceName + " is left alone: it does not belong to this agent");
        }
        // The exit stays chosen, and is used again from the next start on.
        boolean keepsBootFile = settings.exit().get() != null && lastKnown.standing() != Snapshot.Standing.LEFT;
        if (!keepsBootFile) {
            bootFile.save("");
        }
        Set<String> errors = new LinkedHashSet<>();
        Plan plan = Planner.plan(KernelState.NONE, found, own, PeerPolicy.NONE);
        for (int count = 0; count < MAX_ROUNDS && !plan.isEmpty(); count++) {
            applier.apply(plan, true, table -> "").failures().values().forEach(error -> errors.add(error.getMessage()));
            plan = Planner.plan(KernelState.NONE, readWhole(lastKnown), own, PeerPolicy.NONE);
        }
        // A member's agent starts again at the next boot, and its services need their addresses then.
        if (lastKnown.standing() == Snapshot.Standing.LEFT) {
            addressFile.save("");
        }
        errors.add(bootFile.failure());
        if (!plan.isEmpty() || !bootFile.failure().isEmpty()) {
            errors.remove("");
            throw new MachineException("not everything could be removed: " + String.join("; ", errors));
        }
        if (!keepsBootFile) {
            guard.forgetFormer();
        }
        return own.footprints().stream()
                .anyMatch(names -> found.of(names.meshInterface()).exists());
    }

    /** See {@link TunnelKeeper#addressChanged}. */
    synchronized void addressChanged() {
        if (applied != null && interfaceExists()) {
            tunnels.addressChanged(applied);
        }
    }

    /** The current tunnel states according to WireGuard; unknown while it does not respond. */
    Map<PublicKey32, TunnelState> tunnelStates(View view) {
        try {
            SortedMap<PublicKey32, PeerState> peers = guard.ownPeers(tunnels.shownState());
            synchronized (this) {
                return tunnels.states(peers, applied == null ? Map.of() : applied.relays(), view);
            }
        } catch (MachineException e) {
            PassResult before = last;
            Set<PublicKey32> keys =
                    before == null ? Set.of() : before.desired().mesh().peers().keySet();
            return keys.stream().collect(Collectors.toMap(key -> key, key -> TunnelState.unknown()));
        }
    }

    Set<NodeId> silentMembers() {
        PassResult before = last;
        return before == null
                ? Set.of()
                : before.desired().routing().inputs().tunnels().silent();
    }

    /** Goes by the peers as they were last read, and by the routes of this moment. */
    Optional<PublicKey32> peerFor(InetAddress address) {
        PassResult before = last;
        IpPrefix host = IpPrefix.host(address);
        return Stream.ofNullable(before)
                .flatMap(result -> result.actual().interfaces().entrySet().stream())
                .flatMap(named -> named.getValue().peers().values().stream()
                        .filter(peer -> peer.allowedIps().contains(host) && machine.leadsInto(address, named.getKey())))
                .map(PeerState::key)
                .findFirst();
    }

    /** The guests' peers as they were last read, by key. */
    SortedMap<PublicKey32, PeerState> guestPeers() {
        PassResult before = last;
        return before == null
                ? new TreeMap<>()
                : before.actual().of(InterfaceNames.forGuests(interfaceName)).peers();
    }
}
