package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.Applier;
import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.kernel.InterfaceReader;
import dev.weft.agent.kernel.KernelState;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Step;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.reconcile.tunnel.BetterPath;
import dev.weft.agent.reconcile.tunnel.BetterPath.Move;
import dev.weft.agent.reconcile.tunnel.MoveTable;
import dev.weft.agent.reconcile.tunnel.Uplinks;
import dev.weft.agent.tcp.TcpEndpoints;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Makes the moves that {@link BetterPath} decides on. The tunnels keep their sessions. */
final class PathMover {
    private static final Logger LOG = LoggerFactory.getLogger(PathMover.class);

    /** How long a trial waits for an answer, and so stalls the tunnel if the path is closed. */
    private static final long ANSWER_MILLIS = 400;

    /** How much longer the old path stays closed after an answer, while packets are still under way on it. */
    private static final long DRAIN_MILLIS = 800;

    private static final long QUEUE_MILLIS = 20;
    private static final int MAX_MOVES_AT_ONCE = 64;

    private record Moving(DesiredPeer peer, BetterPath path, Move move) {}

    private final Machine machine;
    private final InterfaceConfig config;
    private final InterfaceReader reader;
    private final Applier applier;
    private final HostNetwork underlay;
    private final SteadyTime clock;

    /** One for each peer that has a session over UDP. */
    private Map<PublicKey32, BetterPath> paths = Map.of();

    private Map<PublicKey32, List<Endpoint>> unproven = Map.of();
    private List<Route> routes = List.of();
    private Uplinks uplinks = new Uplinks(List.of(), List.of(), address -> Optional.empty());
    private long dueMillis = Long.MAX_VALUE;

    PathMover(
            Machine machine,
            InterfaceConfig config,
            InterfaceReader reader,
            Applier applier,
            HostNetwork underlay,
            SteadyTime clock) {
        this.machine = machine;
        this.config = config;
        this.reader = reader;
        this.applier = applier;
        this.underlay = underlay;
        this.clock = clock;
    }

    /** Takes the endpoints at which the next runs are to look for each peer. */
    void doubt(Map<PublicKey32, List<Endpoint>> endpoints) {
        unproven = endpoints;
    }

    /** Whether {@link #run} has work although no peer has changed. */
    boolean isDue() {
        return clock.monotonicMillis() >= dueMillis || hasNetworkChanged();
    }

    @SuppressWarnings("ReferenceEquality") // routes that differ only in their source are equal
    private boolean hasNetworkChanged() {
        return underlay.routes() != routes;
    }

    private void readUplinks() {
        List<Route> now = underlay.routes();
        List<InetAddress> outer = machine.localAddresses(List.of(), config.name());
        List<Link> links = machine.links().stream()
                .filter(link -> link.addresses().stream().anyMatch(own -> outer.contains(own.address())))
                .toList();
        uplinks = new Uplinks(links, now, machine::sourceTo);
        routes = now;
    }

    /**
     * Makes the moves that are due.
     *
     * @param ask sends these peers something that they answer
     */
    void run(View view, DesiredInterface desired, Map<PublicKey32, PeerState> peers, Consumer<List<DesiredPeer>> ask) {
        List<Moving> due = decide(view, desired, peers);
        List<Moving> escapes =
                due.stream().filter(each -> !each.move().isTrial()).toList();
        List<Moving> trials = due.stream().filter(each -> each.move().isTrial()).toList();
        if (!escapes.isEmpty()) {
            point(escapes, Move::to);
            ask.accept(peersOf(escapes));
            escapes.forEach(each -> log(each).log("path.lost"));
        }
        if (!trials.isEmpty()) {
            try {
                attempt(trials, ask);
            } finally {
                closeOldPaths(List.of());
            }
            nudge(trials);
        }
        dueMillis =
                paths.values().stream().mapToLong(BetterPath::dueMillis).min().orElse(Long.MAX_VALUE);
    }

    private List<Moving> decide(View view, DesiredInterface desired, Map<PublicKey32, PeerState> peers) {
        if (hasNetworkChanged()) {
            readUplinks();
        }
        long millis = clock.monotonicMillis();
        long seconds = clock.epochSeconds();
        List<Endpoint> own = view.members().stream()
                .filter(member -> member.wireguardKey().equals(desired.config().ownKey()))
                .flatMap(member -> member.endpoints().stream())
                .toList();
        Map<PublicKey32, BetterPath> kept = new HashMap<>();
        List<Moving> due = new ArrayList<>();
        for (DesiredPeer wanted : desired.peers().values()) {
            PeerState peer = peers.get(wanted.key());
            if (peer == null
                    || !peer.hasSession(seconds)
                    || peer.endpoint().map(TcpEndpoints::isOverTcp).orElse(true)) {
                continue;
            }
            BetterPath path = Objects.requireNonNullElseGet(paths.get(peer.key()), BetterPath::new);
            kept.put(peer.key(), path);
            path.observe(peer, wanted.endpoints(), own, uplinks, millis);
            path.doubt(unproven.getOrDefault(peer.key(), List.of()));
            if (due.size() < MAX_MOVES_AT_ONCE) {
                path.take(millis).ifPresent(move -> due.add(new Moving(wanted, path, move)));
            }
        }
        paths = kept;
        return due;
    }

    /** Whoever holds this object's lock sees no endpoint that is only on trial. */
    private synchronized void attempt(List<Moving> trials, Consumer<List<DesiredPeer>> ask) {
        List<Moving> answered = new ArrayList<>();
        List<Moving> unanswered = new ArrayList<>(trials);
        closeOldPaths(trials);
        try {
            // What has passed the filter but is not decrypted yet would undo the move, and pass for an answer.
            pause(QUEUE_MILLIS);
            point(trials, Move::to);
            Map<PublicKey32, PeerState> before = reader.wireguard().peers();
            ask.accept(peersOf(trials));
            pause(ANSWER_MILLIS);
            Map<PublicKey32, PeerState> after = reader.wireguard().peers();
            trials.stream().filter(each -> isAnswered(each, before, after)).forEach(answered::add);
            unanswered.removeAll(answered);
        } finally {
            point(unanswered, Move::from);
        }
        trials.forEach(each ->
                log(each).addKeyValue("answered", answered.contains(each)).log("path.tried"));
        if (!answered.isEmpty()) {
            answered.forEach(each -> each.path().answered());
            if (!unanswered.isEmpty()) {
                closeOldPaths(answered);
            }
            // This end's last packets on the old path may have drawn the peer back.
            nudge(trials);
            pause(DRAIN_MILLIS);
        }
    }

    /** The answer may come from another of the peer's addresses than the one that was asked. */
    private static boolean isAnswered(
            Moving trial, Map<PublicKey32, PeerState> before, Map<PublicKey32, PeerState> after) {
        PeerState first = before.get(trial.peer().key());
        PeerState last = after.get(trial.peer().key());
        Move move = trial.move();
        return first != null
                && last != null
                && last.receivedBytes() > first.receivedBytes()
                && (move.from().equals(move.to()) || !last.endpoint().equals(Optional.of(move.from())));
    }

    /** Where this fails, a tunnel still moves if it pauses. A table that stays is removed by the next pass. */
    private void closeOldPaths(List<Moving> trials) {
        if (!machine.filterTables().hasNft()) {
            return;
        }
        String name = new Footprint(config.name()).moveTable();
        String text = MoveTable.text(
                name, config.listenPort(), trials.stream().map(Moving::move).toList());
        try {
            applier.apply(Plan.ofPeers(
                    config.name(), List.of(new Step.SetTable(name, new KernelState.Table(text, List.of()), false))));
        } catch (MachineException e) {
            LOG.atWarn().addKeyValue("error", e.getMessage()).log("path.unfiltered");
        }
    }

    private void point(List<Moving> moves, Function<Move, Endpoint> end) {
        applier.apply(Plan.ofPeers(
                config.name(),
                moves.stream()
                        .map(each -> Step.ChangePeer.pointing(each.peer().key(), end.apply(each.move())))
                        .toList()));
    }

    private void nudge(List<Moving> moves) {
        machine.nudge(moves.stream()
                .flatMap(each -> each.peer().meshAddresses().stream().limit(1))
                .toList());
    }

    private static List<DesiredPeer> peersOf(List<Moving> moves) {
        return moves.stream().map(Moving::peer).toList();
    }

    private static LoggingEventBuilder log(Moving moving) {
        return LOG.atInfo()
                .addKeyValue("peer", moving.peer().label())
                .addKeyValue("from", moving.move().from())
                .addKeyValue("to", moving.move().to())
                .addKeyValue("source", moving.move().source().getHostAddress());
    }

    private static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
