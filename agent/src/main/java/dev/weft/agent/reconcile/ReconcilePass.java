package dev.weft.agent.reconcile;

import dev.weft.agent.finding.Health;
import dev.weft.agent.kernel.Action;
import dev.weft.agent.kernel.ActualInterface;
import dev.weft.agent.kernel.ActualKernel;
import dev.weft.agent.kernel.Applier;
import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.kernel.Feature;
import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.kernel.KernelReader;
import dev.weft.agent.kernel.KernelState;
import dev.weft.agent.kernel.Ownership;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Planner;
import dev.weft.agent.kernel.Step;
import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.InterfaceNames;
import dev.weft.agent.os.network.Lookup;
import dev.weft.agent.os.network.NetworkChange;
import dev.weft.agent.path.Orders;
import dev.weft.agent.path.TunnelState;
import dev.weft.agent.reconcile.desired.BootAddresses;
import dev.weft.agent.reconcile.desired.Derivation;
import dev.weft.agent.reconcile.desired.DesiredState;
import dev.weft.agent.reconcile.desired.Inputs;
import dev.weft.agent.reconcile.desired.RoutingLayout;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.rules.MemberNames;
import java.net.InetAddress;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reconciler's logic, separate from its thread. A pass reads the kernel, derives the desired state, applies the
 * difference, and reads back, until nothing is left or nothing more succeeds.
 *
 * <p>A plain object, which {@link Reconciler} lets one thread use at a time. Any thread may call {@link #see}, and what
 * only reads the last pass's result.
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
    private final PathDriver paths;
    private final InputSource inputs;
    private final ChangeLog log;
    private final StatusKeeper status;
    private final NetworkNotes notes;
    private final GuestSessions guestSessions;
    private final BootFile bootFile;
    private final BootFile addressFile;
    private final Derivation derivation = new Derivation();
    private final RefusedTables refusedTables = new RefusedTables();
    private final Enforcement enforcement = new Enforcement();
    private final ResidentWatch residents = new ResidentWatch();

    /** What the last pass left; null before the first. */
    private volatile @Nullable PassResult last;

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
        guestSessions = new GuestSessions(settings.stateFolder());
        bootFile = new BootFile(settings.stateFolder().resolve(BootFile.FILE));
        guard = new InterfaceGuard(machine, settings, notes);
        access = new AccessControl(machine, settings.rules(), clock);
        log = new ChangeLog(interfaceName);
        underlay = new HostNetwork(machine, interfaceName, clock);
        paths = new PathDriver(machine, settings, reader.mesh(), applier, underlay, residents, clock);
        inputs = new InputSource(machine, settings, access, underlay, paths, residents, notes, clock);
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

    PathDriver paths() {
        return paths;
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
    public void check(Snapshot snapshot) {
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

    private Plan plan(KernelState desired, ActualKernel actual, View view) {
        return Planner.plan(desired, actual, guard.ownership(view), log.causes(view)::nameOf);
    }

    /** A state to reach, and the plan that reaches it from what was read. */
    private record Round(ActualKernel actual, Map<Feature, String> withoutTable, DesiredState desired, Plan plan) {}

    private Round round(Snapshot snapshot, ActualKernel actual) {
        Map<Feature, String> withoutTable = withoutTable();
        DesiredState desired = derive(snapshot, actual, withoutTable);
        return new Round(actual, withoutTable, desired, plan(desired.kernel(), actual, snapshot.view()));
    }

    /** The plan for the path core's tables alone, which are all that a machine has until it has joined. */
    private Plan planOfPaths(Snapshot snapshot) {
        return plan(
                        KernelState.ofTables(
                                paths.decisions().tables(), withoutTable().keySet()),
                        read(snapshot),
                        snapshot.view())
                .of(Feature.PATHS);
    }

    private void applyPaths(Snapshot snapshot) {
        refusedTables.note(applier.apply(planOfPaths(snapshot), true, table -> ""), clock.monotonicMillis());
    }

    /** The plan with which a pass would begin now. It only reads, so it lacks what needs a new key file first. */
    Plan plan(Snapshot snapshot) {
        if (Derivation.isUnknown(snapshot)) {
            return planOfPaths(snapshot);
        }
        return round(snapshot, readWhole(snapshot)).plan();
    }

    /** Whether a new snapshot asks for anything that was not applied yet. */
    boolean hasUnappliedChanges(Snapshot snapshot) {
        PassResult before = last;
        if (Derivation.isUnknown(snapshot) || before == null) {
            return !Derivation.isUnknown(snapshot);
        }
        if (!enforcement.isUpToDate(snapshot.view())) {
            return true;
        }
        // Verdicts and refutations come in bursts, and concern only the path core. The next poll derives all anew.
        if (withoutVerdicts(snapshot)
                .equals(withoutVerdicts(before.desired().routing().inputs().snapshot()))) {
            return false;
        }
        inputs.follow(snapshot);
        return !isStillWanted(before, snapshot);
    }

    private static List<?> withoutVerdicts(Snapshot snapshot) {
        List<?> members = snapshot.view().members().stream()
                .filter(MemberNames::isCurrent)
                .map(member -> List.of(
                        member.id(), member.name(), member.wireguardKey(), member.endpoints(), member.services()))
                .toList();
        return List.of(snapshot.standing(), snapshot.reach(), snapshot.view().withMembers(List.of()), members);
    }

    private boolean isStillWanted(PassResult before, Snapshot snapshot) {
        DesiredState now = derive(snapshot, before.actual(), withoutTable());
        return now.kernel().equals(before.desired().kernel())
                && now.routing().topology().equals(before.desired().routing().topology());
    }

    /** Whether the snapshot's revocations and rules are in force. */
    boolean isEnforced(Snapshot snapshot) {
        return enforcement.isUpToDate(snapshot.view());
    }

    /** Whether the link, addresses or routes changed since the last pass; starts no process. */
    boolean linkChanged() {
        return settledLink == null || !settledLink.hasSameLink(reader.mesh().readLink());
    }

    /** Makes the next pass try again whatever has failed, and look at the machine's own routes. */
    void retryNow() {
        refusedTables.clear();
        underlay.refresh();
    }

    /**
     * Brings the kernel to the desired state, and lets the path core take a step. What fails becomes a finding.
     *
     * @throws MachineException if the mesh interface is not as desired, or a removal is not in force yet
     */
    public void pass(Snapshot snapshot) {
        if (Derivation.isUnknown(snapshot)) {
            look(snapshot);
            return;
        }
        PassResult result;
        try {
            settledLink = null;
            ActualKernel before = read(snapshot);
            ActualInterface mesh = before.of(interfaceName);
            settledLink = mesh;
            guard.check(snapshot, mesh);
            residents.begin(mesh.peers());
            inputs.follow(snapshot);
            boolean isReadable = mesh.failure().isEmpty();
            Orders orders = isReadable
                    ? step(snapshot, derive(snapshot, before, withoutTable()), mesh.wireguard())
                    : new Orders();
            result = settle(snapshot, before);
            renewGuests(result);
            if (result.mesh().failure().isEmpty()) {
                carryOut(orders, result, mesh.wireguard());
                if (!result.actual().differsOnlyInTraffic(before, interfaceName)) {
                    // New peers begin their handshakes at once.
                    look(snapshot);
                }
            }
        } catch (RuntimeException e) {
            status.interrupted(String.valueOf(e.getMessage()));
            throw e;
        }
        boolean mayBeOpen = enforcement.switchedOff().isEmpty()
                && !result.remaining().where(Action::enforces).isEmpty();
        if (!result.isInPlace(Feature.MESH) || mayBeOpen) {
            throw new MachineException(result.failures().values().iterator().next());
        }
        log.worked();
    }

    private void renewGuests(PassResult result) {
        if (result.isInPlace(Feature.GUESTS)) {
            String name = InterfaceNames.forGuests(interfaceName);
            List<Step> steps = guestSessions.renewals(result.actual().of(name).peers(), clock.epochSeconds());
            // A failure must not end the pass. The next one finds and reports what is wrong with that interface.
            applier.apply(Plan.ofPeers(name, steps), true, table -> "");
        }
    }

    /** Lets the path core take a step between passes. Unless it decides something new, only WireGuard is read. */
    void look(Snapshot snapshot) {
        PassResult result = last;
        if (Derivation.isUnknown(snapshot)) {
            lookWhileJoining(snapshot);
        } else if (result != null && result.mesh().exists()) {
            WireGuardState wireguard = reader.mesh().wireguard();
            Orders orders = step(snapshot, result.desired(), wireguard);
            if (!paths.decisions().equals(result.desired().routing().inputs().tunnels())) {
                ActualKernel actual = read(snapshot);
                guard.check(snapshot, actual.of(interfaceName));
                residents.begin(actual.of(interfaceName).peers());
                inputs.follow(snapshot);
                result = settle(snapshot, actual);
            }
            carryOut(orders, result, wireguard);
        }
    }

    private void lookWhileJoining(Snapshot snapshot) {
        DesiredInterface none = DesiredInterface.of(settings.mesh(), new TreeMap<>());
        Orders orders = paths.step(
                paths.situation(snapshot, inputs.topology(snapshot), none, WireGuardState.empty()), Map.of());
        applyPaths(snapshot);
        paths.carryOut(
                orders,
                none,
                Map.of(),
                paths.decisions().tables().isEmpty() ? "" : withoutTable().getOrDefault(Feature.PATHS, ""));
    }

    private Orders step(Snapshot snapshot, DesiredState desired, WireGuardState wireguard) {
        Inputs known = desired.routing().inputs();
        Orders orders = paths.step(
                paths.situation(snapshot, known.topology(), desired.mesh(), wireguard), ResidentWatch.unproven(known));
        log.silent(paths.core().decisions().silent(), snapshot.view());
        return orders;
    }

    private void carryOut(Orders orders, PassResult result, WireGuardState seen) {
        paths.carryOut(
                orders, result.desired().mesh(), seen.peers(), result.failures().getOrDefault(Feature.PATHS, ""));
    }

    /** Applies what differs from the desired state, and records the result. */
    private PassResult settle(Snapshot snapshot, ActualKernel actual) {
        PassResult result = last;
        if (result == null || !isNothingToPlan(result, snapshot, actual)) {
            result = reconcile(snapshot, actual);
            residents.end(result.mesh().peers());
        } else {
            residents.end(actual.of(interfaceName).peers());
            if (!status.needsUpdates()
                    && paths.core().wish().equals(status.status().wish())) {
                return result;
            }
        }
        last = result;
        settledLink = result.mesh();
        bootFile.save(result.desired().bootTable());
        addressFile.save(BootAddresses.text(result.desired()));
        // The boot file's table bears the interface's name too.
        if (result.failures().isEmpty() && bootFile.failure().isEmpty()) {
            guard.forgetFormer().forEach(log::renamed);
        }
        status.update(
                result,
                enforcement,
                paths.core().wish(),
                List.of(notes.failure(), bootFile.failure(), addressFile.failure()));
        return result;
    }

    /** Whether the last pass's result still holds, as it does in nearly every poll. */
    @SuppressWarnings("ReferenceEquality") // a state that is merely equal may as well get a whole pass
    private boolean isNothingToPlan(PassResult before, Snapshot snapshot, ActualKernel actual) {
        return before.failures().isEmpty()
                && actual.differsOnlyInTraffic(before.actual(), interfaceName)
                && derive(snapshot, actual, withoutTable()) == before.desired();
    }

    private PassResult reconcile(Snapshot snapshot, ActualKernel found) {
        View view = snapshot.view();
        Round first = round(snapshot, found);
        if (!first.plan().changesOnlyPeers()) {
            // Rules and settings are read only now and then while the machine needs none.
            first = round(snapshot, readWhole(snapshot));
        }
        log.begin(
                view,
                first.desired().mesh().skipped(),
                drift(first, view),
                first.actual().of(interfaceName));
        PassResult result = converge(snapshot, first);
        if (enforcement.update(view, result.remaining(), result.mesh().failure().isEmpty())) {
            result = converge(snapshot, round(snapshot, result.actual()));
        }
        log.end(view);
        return result;
    }

    /** The steps that undo what others have changed since the last pass. */
    private Plan drift(Round round, View view) {
        PassResult before = last;
        return before == null || round.plan().isEmpty()
                ? Plan.EMPTY
                : plan(before.desired().kernel(), round.actual(), view)
                        .where(action -> before.isInPlace(action.feature())
                                && action.feature() != Feature.HOST_ROUTES
                                && action.feature() != Feature.PATHS
                                && !isOfVanishedLink(action, round.actual()));
    }

    /** The settings of an adapter that was unplugged have gone with it, and nobody has changed them. */
    private static boolean isOfVanishedLink(Action action, ActualKernel actual) {
        return action.step() instanceof Step.SetSysctl set
                && !actual.routing().settings().containsKey(set.setting().device());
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
            round = round(snapshot, tried.changesOnlyPeers() ? read(snapshot) : readWhole(snapshot));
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

        log.applied(outcome.done(), view, clock.monotonicMillis() - start, clock.epochSeconds());
        return outcome.failures();
    }

    /** Where a port is taken, names its holder and the setting. */
    private Map<Feature, String> explained(Map<Feature, MachineException> errors, Inputs.Settings chosen) {
        Map<Feature, String> texts = new EnumMap<>(Feature.class);
        errors.forEach((feature, error) -> {
            InterfaceConfig config = switch (feature) {
                case MESH -> chosen.mesh();
                case GUESTS -> chosen.guests();
                default -> null;
            };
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

    /** Whether nothing is expected, and the machine has no rules that drift or the clock could open. */
    boolean isAtRest() {
        PassResult before = last;
        if (before == null || !before.failures().isEmpty()) {
            return false;
        }
        KernelState kernel = before.desired().kernel();
        RoutingLayout layout = before.desired().routing();
        Set<String> ofAnyMember = Set.of(
                layout.names().relayTable(),
                Footprint.addressTable(layout.topology().mesh()));
        return kernel.rules().isEmpty()
                && ofAnyMember.containsAll(kernel.tables().keySet())
                && paths.core().isAtRest();
    }

    /** When the path core wants its next {@link #look}. */
    long nextLookMillis() {
        return paths.core().wakeMillis();
    }

    /** Restores the addresses of silent peers and removes the path core's tables, since no agent will do so later. */
    void handOver(Snapshot snapshot) {
        Inputs.Tunnels before = paths.decisions();
        Orders orders = paths.stop();
        try {
            if (!before.equals(paths.decisions())) {
                restore(snapshot, orders);
            }
        } finally {
            // The next agent may run in the same process.
            if (last != null) {
                applier.release(guard.ownership(snapshot.view()));
            }
        }
    }

    private void restore(Snapshot snapshot, Orders orders) {
        if (last != null && interfaceExists()) {
            PassResult result = converge(snapshot, round(snapshot, readWhole(snapshot)));
            carryOut(orders, result, result.mesh().wireguard());
        } else {
            applyPaths(snapshot);
        }
    }

    /**
     * Removes everything that the agent owns.
     *
     * @return whether there was a mesh interface
     * @throws MachineException if the interface is somebody else's, or something stays
     */
    public boolean tearDown(Snapshot lastKnown) {
        Ownership own = guard.ownership(lastKnown.view());
        ActualKernel found = readWhole(lastKnown);
        if (!guard.isOurs(lastKnown, found.of(interfaceName))) {
            throw new MachineException(
                    "interface " + interfaceName + " is left alone: it does not belong to this agent");
        }
        // The exit stays chosen, and is used again from the next start on.
        boolean keepsBootFile = settings.exit().isMade() && lastKnown.standing() != Snapshot.Standing.LEFT;
        if (!keepsBootFile) {
            bootFile.save("");
        }
        Set<String> errors = new LinkedHashSet<>();
        Plan plan = Planner.plan(KernelState.NONE, found, own, key -> "");
        for (int count = 0; count < MAX_ROUNDS && !plan.isEmpty(); count++) {
            applier.apply(plan, true, table -> "").failures().values().forEach(error -> errors.add(error.getMessage()));
            plan = Planner.plan(KernelState.NONE, readWhole(lastKnown), own, key -> "");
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

    /** The current tunnel states; unknown while WireGuard does not respond. */
    Map<PublicKey32, TunnelState> tunnelStates(Snapshot snapshot) {
        PassResult before = last;
        if (before == null) {
            return Map.of();
        }
        DesiredState desired = before.desired();
        try {
            WireGuardState wireguard = reader.mesh().wireguard();
            return guard.ownPeers(wireguard).isEmpty()
                    ? Map.of()
                    : paths.core()
                            .tunnels(
                                    paths.situation(snapshot, desired.routing().topology(), desired.mesh(), wireguard),
                                    clock.clockOffsetSeconds());
        } catch (MachineException e) {
            return desired.mesh().peers().keySet().stream()
                    .collect(Collectors.toMap(key -> key, key -> TunnelState.unknown()));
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
                        .filter(peer -> peer.allowedIps().contains(host)
                                && machine.network()
                                        .deviceFor(Lookup.own(address))
                                        .equals(Optional.of(named.getKey()))))
                .map(PeerState::key)
                .findFirst();
    }

    /** The guests' peers as they were last read, by key. */
    SortedMap<PublicKey32, PeerState> guestPeers() {
        PassResult before = last;
        SortedMap<PublicKey32, PeerState> peers = new TreeMap<>();
        if (before != null) {
            before.actual()
                    .of(InterfaceNames.forGuests(interfaceName))
                    .peers()
                    .forEach((key, peer) -> peers.put(key, guestSessions.remembering(peer)));
        }
        return peers;
    }
}
