package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.Applier;
import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.kernel.InterfaceReader;
import dev.weft.agent.kernel.KernelState;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Step;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.machine.StandInSocket;
import dev.weft.agent.path.Flow;
import dev.weft.agent.path.MoveTable;
import dev.weft.agent.path.Orders;
import dev.weft.agent.path.OuterEndpoints;
import dev.weft.agent.path.PathCore;
import dev.weft.agent.path.PathReport;
import dev.weft.agent.path.PunchTable;
import dev.weft.agent.path.Situation;
import dev.weft.agent.reconcile.desired.Inputs;
import dev.weft.agent.routing.Topology;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.PublicKey32;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Shows the {@link PathCore} the machine, and carries out its orders. It decides nothing. */
final class PathDriver {
    private static final Logger LOG = LoggerFactory.getLogger(PathCore.class);

    /** An unchanged report is repeated after this time, since the control plane may not have been listening yet. */
    private static final long REPEAT_MILLIS = 10_000;

    /** The longest wait for WireGuard to send a knock. What else it sends meanwhile may be lost. */
    private static final long MAX_KNOCK_MILLIS = 20;

    private static final int MAX_KNOCK_READS = 50;

    private final PathCore core = new PathCore(Entropy::secure);
    private final Machine machine;
    private final LocalSettings settings;
    private final InterfaceReader reader;
    private final Applier applier;
    private final HostNetwork underlay;
    private final ResidentWatch residents;
    private final SteadyTime clock;

    /** Open only while the core wants the {@link PunchTable}. */
    private final Map<Flow.Port, StandInSocket> standIns = new EnumMap<>(Flow.Port.class);

    private String socketFailure = "";
    private @Nullable Boolean isInUserSpace;
    private volatile Consumer<PathReport> listener = any -> {};
    private volatile PathReport report = PathReport.NONE;
    private long reportedMillis = Long.MIN_VALUE / 2;

    PathDriver(
            Machine machine,
            LocalSettings settings,
            InterfaceReader reader,
            Applier applier,
            HostNetwork underlay,
            ResidentWatch residents,
            SteadyTime clock) {
        this.machine = machine;
        this.settings = settings;
        this.reader = reader;
        this.applier = applier;
        this.underlay = underlay;
        this.residents = residents;
        this.clock = clock;
    }

    PathCore core() {
        return core;
    }

    void onReport(Consumer<PathReport> next) {
        listener = next;
    }

    PathReport report() {
        return report;
    }

    Situation situation(Snapshot snapshot, Topology topology, DesiredInterface wanted, WireGuardState wireguard) {
        return new Situation(
                snapshot,
                topology,
                settings.exit().in(snapshot.view()),
                wanted,
                wireguard,
                underlay.uplinks(),
                clock.monotonicMillis(),
                clock.epochSeconds(),
                clock.systemSeconds(),
                clock.isCatchingUp());
    }

    /** Lets the core decide. Its orders wait until the kernel has what {@link #decisions} says. */
    Orders step(Situation now, Map<PublicKey32, List<Endpoint>> unproven) {
        standIns.forEach((port, socket) ->
                socket.drain((from, datagram) -> core.punching().received(new Flow(port, from), datagram)));
        underlay.pollPathMtu(now.wireguard().peers().values().stream()
                .filter(peer -> !RelayPorts.isNested(peer, now.snapshot().view())));
        Orders orders = core.step(now, unproven);
        followDecisions();
        return orders;
    }

    /** See {@link PathCore#stop}. */
    Orders stop() {
        Orders orders = core.stop();
        followDecisions();
        return orders;
    }

    private void followDecisions() {
        if (core.decisions().silent().isEmpty()) {
            isInUserSpace = null;
        } else if (isInUserSpace == null) {
            isInUserSpace = machine.wireguard(settings.mesh().name()).isInUserSpace();
        }
        socketFailure = "";
        if (core.decisions().ranges() == null) {
            standIns.values().forEach(StandInSocket::close);
            standIns.clear();
            return;
        }
        try {
            for (Flow.Port port : Flow.Port.values()) {
                if (!standIns.containsKey(port)) {
                    standIns.put(port, machine.openStandIn());
                }
            }
        } catch (IOException e) {
            socketFailure = String.valueOf(e.getMessage());
        }
    }

    /** What the desired state must take into account. */
    Inputs.Tunnels decisions() {
        PathCore.Decisions decided = core.decisions();
        Inputs.Settings chosen = settings.current();
        Footprint names = new Footprint(chosen.mesh().name());
        int listenPort = chosen.mesh().listenPort();
        Map<String, KernelState.Table> tables = new TreeMap<>();
        if (!decided.moves().isEmpty()) {
            tables.put(
                    names.moveTable(),
                    new KernelState.Table(MoveTable.text(names.moveTable(), listenPort, decided.moves()), List.of()));
        }
        if (decided.ranges() != null && socketFailure.isEmpty()) {
            Map<Flow.Port, Integer> ports = new EnumMap<>(Flow.Port.class);
            standIns.forEach((port, socket) -> ports.put(port, socket.port()));
            Map<Flow.Port, Integer> real =
                    Map.of(Flow.Port.CONTROL, chosen.controlPort(), Flow.Port.WIREGUARD, listenPort);
            tables.put(
                    names.punchTable(),
                    new KernelState.Table(
                            PunchTable.text(names.punchTable(), real, ports, chosen.user(), decided.ranges()),
                            List.of()));
        }
        return new Inputs.Tunnels(
                decided.silent(),
                Boolean.TRUE.equals(isInUserSpace),
                core.dataPath().unreached(),
                decided.nested(),
                decided.carriers(),
                tables);
    }

    /**
     * Carries out the orders of a step, and reports the paths.
     *
     * @param seen the peers as that step saw them
     * @param tableFailure why the core's tables are not in place; empty if they are
     */
    void carryOut(Orders orders, DesiredInterface wanted, Map<PublicKey32, PeerState> seen, String tableFailure) {
        String failure = socketFailure.isEmpty() ? tableFailure : socketFailure;
        orders.notes().forEach(PathDriver::log);
        // Without the table, the nodes of the DHT would report the stand-ins' own ports.
        if (failure.isEmpty()) {
            orders.datagrams()
                    .forEach((flow, datagram) ->
                            Objects.requireNonNull(standIns.get(flow.port())).send(flow.to(), datagram));
        }
        Map<PublicKey32, PeerState> peers = seen;
        try {
            peers = orders.changesPeers() ? changePeers(orders, wanted, seen) : seen;
        } catch (MachineException e) {
            // It was only a try, and others follow. A pass reports what is wrong with the interface.
            LOG.atInfo().addKeyValue("error", e.getMessage()).log("path.failed");
        }
        nudge(orders.nudges(), wanted);
        core.carriedOut(peers, clock.monotonicMillis());
        publish(failure);
    }

    /** Returns the peers afterwards. */
    private Map<PublicKey32, PeerState> changePeers(
            Orders orders, DesiredInterface wanted, Map<PublicKey32, PeerState> seen) {
        // Only what is there now is touched, and keeps its addresses, so an order never opens what a plan has closed.
        Map<PublicKey32, PeerState> before = reader.wireguard().peers();
        residents.begin(before);
        List<Step> steps = new ArrayList<>();
        before.forEach((key, peer) -> {
            Endpoint restart = orders.restarts().get(key);
            Endpoint point = orders.points().get(key);
            // A handshake may have succeeded since the step.
            if (restart != null
                    && peer.receivedBytes() <= seen.getOrDefault(key, peer).receivedBytes()) {
                steps.add(new Step.RemovePeer(key, ""));
                steps.add(new Step.AddPeer(
                        new DesiredPeer(key, "", peer.allowedIps(), List.of(), peer.keepaliveSeconds()),
                        Optional.of(restart)));
            } else if (point != null) {
                steps.add(Step.ChangePeer.pointing(key, point));
            }
        });
        apply(steps);
        orders.knocks()
                .forEach((key, endpoints) -> Optional.ofNullable(seen.get(key))
                        .flatMap(PeerState::endpoint)
                        .ifPresent(detour -> endpoints.forEach(direct -> knock(key, direct, detour, wanted))));
        Map<PublicKey32, PeerState> after = reader.wireguard().peers();
        residents.end(after);
        return after;
    }

    private void knock(PublicKey32 key, Endpoint direct, Endpoint detour, DesiredInterface wanted) {
        if (read(key).flatMap(PeerState::endpoint).filter(detour::equals).isEmpty()) {
            return;
        }
        boolean hasMoved = false;
        try {
            apply(List.of(Step.ChangePeer.pointing(key, direct)));
            Optional<PeerState> before = read(key);
            nudge(Set.of(key), wanted);
            long until = clock.monotonicMillis() + MAX_KNOCK_MILLIS;
            Optional<PeerState> after = read(key);
            for (int reads = 1;
                    after.equals(before) && reads < MAX_KNOCK_READS && clock.monotonicMillis() < until;
                    reads++) {
                after = read(key);
            }
            // Whatever arrived has set the endpoint to the path that it came by.
            hasMoved = !after.map(PeerState::receivedBytes).equals(before.map(PeerState::receivedBytes));
        } finally {
            if (!hasMoved) {
                apply(List.of(Step.ChangePeer.pointing(key, detour)));
            }
        }
    }

    private Optional<PeerState> read(PublicKey32 key) {
        return Optional.ofNullable(reader.wireguard().peers().get(key));
    }

    private void apply(List<Step> steps) {
        applier.apply(Plan.ofPeers(settings.mesh().name(), steps));
    }

    private void nudge(Set<PublicKey32> keys, DesiredInterface wanted) {
        machine.nudge(keys.stream()
                .flatMap(key -> Stream.ofNullable(wanted.peers().get(key)))
                .flatMap(peer -> peer.meshAddresses().stream().limit(1))
                .toList());
    }

    private void publish(String failure) {
        PathReport now = new PathReport(
                core.dataPath(),
                failure.isEmpty()
                        ? core.punching().outer()
                        : OuterEndpoints.missing("the agent cannot ask for its outer ports: " + failure));
        if (!failure.isEmpty() && !now.outer().equals(report.outer())) {
            LOG.atInfo().addKeyValue("reason", failure).log("nat.unaided");
        }
        if (!now.equals(report) || clock.monotonicMillis() - reportedMillis >= REPEAT_MILLIS) {
            report = now;
            reportedMillis = clock.monotonicMillis();
            listener.accept(now);
        }
    }

    private static void log(Orders.Note note) {
        LoggingEventBuilder line = LOG.atLevel(note.level());
        for (int at = 0; at < note.fields().size(); at += 2) {
            line = line.addKeyValue(
                    note.fields().get(at).toString(), note.fields().get(at + 1));
        }
        line.log(note.event());
    }
}
