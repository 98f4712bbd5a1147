package dev.weft.agent.path;

import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Metered;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.rules.MemberNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides every path. It is shown the {@link Situation}, and answers with {@link Orders} to carry out once, with
 * {@link Decisions} for the desired state, with the paths for the control plane, and with the time of its next step.
 * Each peer has a {@link PeerPath}; {@link Punching}, {@link StandingTunnels} and {@link RouterChoice} decide what
 * concerns several.
 */
public final class PathCore {
    static final int MAX_TRIALS = 64;

    /** How often WireGuard is read while a handshake is expected. */
    private static final long QUICK_POLL_MILLIS = 100;

    /** How long the same snapshot keeps the same tunnels on demand. */
    private static final long STANDING_MILLIS = 30_000;

    /**
     * What the kernel must have for as long as it is decided.
     *
     * @param silent the members whose agent and tunnel are both down
     * @param nested the peers whose tunnel runs inside that to a relay
     * @param carriers the router of each range, and the exit if there is a choice
     * @param moves for the {@link MoveTable}
     * @param ranges for the {@link PunchTable}; null if that is not needed
     */
    public record Decisions(
            SortedSet<NodeId> silent,
            Set<PublicKey32> nested,
            Map<IpPrefix, NodeId> carriers,
            List<BetterPath.Move> moves,
            @Nullable Map<Flow, Flow.Range> ranges) {
        static final Decisions NONE = new Decisions(new TreeSet<>(), Set.of(), Map.of(), List.of(), null);
    }

    private final StandingTunnels standing = new StandingTunnels();
    private final RouterChoice routers = new RouterChoice();
    private final ExitTurns exits = new ExitTurns();
    private final Punching punching;

    private Map<PublicKey32, PeerPath> paths = Map.of();
    private Optional<PublicKey32> ownKey = Optional.empty();
    private Set<NodeId> onDemand = Set.of();
    private @Nullable Snapshot standingOf;
    private long standingMillis;
    private boolean hasMoved;
    private long clockAheadSeconds;
    private Decisions decisions = Decisions.NONE;
    private DataPath dataPath = DataPath.NONE;

    public PathCore(Supplier<RandomGenerator> random) {
        punching = new Punching(random);
    }

    /** This machine's addresses have changed. */
    public void moved() {
        hasMoved = true;
    }

    public Punching punching() {
        return punching;
    }

    /** @param unproven the endpoints at which this machine, as a router, has to know whether a peer is there */
    public Orders step(Situation now, Map<PublicKey32, List<Endpoint>> unproven) {
        Orders orders = new Orders();
        Optional<Member> self = now.view().member(now.snapshot().self());
        Peer.Own own = new Peer.Own(
                self.map(Member::endpoints).orElse(List.of()),
                self.filter(member -> Metered.isAnnounced(member.services())).isPresent(),
                now.wireguard().peers().values().stream()
                        .anyMatch(peer ->
                                peer.endpoint().filter(TcpEndpoints::isOutgoing).isPresent()));
        chooseStanding(now, own);
        stepPeers(now, own, unproven, orders);
        // The steady clock stands still while the machine sleeps. One second may be rounding.
        if (now.systemSeconds() - now.seconds() > clockAheadSeconds + 1) {
            paths.values().forEach(PeerPath::mayHaveSlept);
        }
        clockAheadSeconds = now.systemSeconds() - now.seconds();
        if (hasMoved) {
            hasMoved = false;
            paths.values().forEach(PeerPath::moved);
        }
        dataPath = report(now, orders);
        for (Endpoint released : punching.step(now, dataPath, orders)) {
            paths.values().forEach(path -> path.released(released));
        }
        chooseRouters(now, orders);
        decisions = decide(now);
        return orders;
    }

    @SuppressWarnings("ReferenceEquality") // comparing snapshots by content would cost as much as deciding again
    private void chooseStanding(Situation now, Peer.Own own) {
        boolean isCalm = dataPath.unreached().isEmpty() && !own.isOverTcp();
        if (now.snapshot() != standingOf || !isCalm || now.millis() - standingMillis >= STANDING_MILLIS) {
            standingOf = isCalm ? now.snapshot() : null;
            standingMillis = now.millis();
            boolean needsAll = now.wanted().config().keepaliveSeconds() > 0 || own.isOverTcp();
            onDemand = standing.onDemand(
                    now.snapshot(),
                    now.topology(),
                    new StandingTunnels.Site(needsAll, dataPath.unreached(), now.uplinks()::leadsTo),
                    now.millis());
        }
    }

    private void stepPeers(Situation now, Peer.Own own, Map<PublicKey32, List<Endpoint>> unproven, Orders orders) {
        // A new key of this machine has ended all sessions.
        Map<PublicKey32, PeerPath> before = ownKey.equals(now.wireguard().publicKey()) ? paths : Map.of();
        ownKey = now.wireguard().publicKey();
        paths = new LinkedHashMap<>();
        int trials = decisions.moves.size();
        for (Member member : now.view().members()) {
            PublicKey32 key = member.wireguardKey();
            DesiredPeer wanted = now.wanted().peers().get(key);
            PeerState present = now.wireguard().peers().get(key);
            if (wanted != null && present != null && isOf(member, wanted) && !paths.containsKey(key)) {
                Peer peer = new Peer(
                        member,
                        wanted,
                        present,
                        onDemand.contains(member.id()),
                        unproven.getOrDefault(key, List.of()),
                        own,
                        now);
                PeerPath path = Objects.requireNonNullElseGet(before.get(key), () -> new PeerPath(peer, orders));
                boolean wasMoving = path.trial().isPresent();
                path.step(peer, trials < MAX_TRIALS, orders);
                trials += !wasMoving && path.trial().isPresent() ? 1 : 0;
                paths.put(key, path);
            }
        }
    }

    /** A member that claims another's key has no peer, and must not pass for that one. */
    private static boolean isOf(Member member, DesiredPeer peer) {
        return MemberNames.isCurrent(member)
                && (peer.allowedIps().isEmpty() || peer.allowedIps().contains(IpPrefix.host(member.meshIp6())));
    }

    private DataPath report(Situation now, Orders orders) {
        SortedMap<NodeId, Endpoint> sessions = new TreeMap<>();
        SortedSet<NodeId> unreached = new TreeSet<>();
        SortedSet<NodeId> indirect = new TreeSet<>();
        SortedSet<NodeId> quiet = new TreeSet<>();
        Set<NodeId> dead = new HashSet<>();
        for (PeerPath path : paths.values()) {
            Peer peer = path.peer();
            NodeId member = peer.member().id();
            if (path.isUnreached()) {
                unreached.add(member);
            }
            if (peer.hasSession() && !orders.restarts().containsKey(peer.key())) {
                path.endpoint(peer.present())
                        .filter(at -> !path.isUnreached() && !now.isNested(at))
                        .ifPresentOrElse(at -> sessions.put(member, at), () -> indirect.add(member));
            }
            if (path.isQuiet()) {
                quiet.add(member);
            }
            if (peer.isDead()) {
                dead.add(member);
            }
        }
        return new DataPath(
                sessions, unreached, indirect, quiet, now.wanted().config().mtu(), onDemand, dead);
    }

    private void chooseRouters(Situation now, Orders orders) {
        Function<NodeId, Optional<PeerPath>> pathTo =
                router -> now.view().member(router).map(member -> paths.get(member.wireguardKey()));
        Function<NodeId, RouterChoice.Tunnel> tunnels = router -> pathTo.apply(router)
                // A peer without addresses is silent, or behind a relay that carries only those of members.
                .filter(path -> !path.peer().present().allowedIps().isEmpty())
                .map(path -> new RouterChoice.Tunnel(
                        path.peer().hasSession(),
                        path.traffic().unansweredMillis(),
                        path.peer().present().allowedIps()))
                .orElse(RouterChoice.Tunnel.NONE);
        Predicate<OfferedRoute> isBlocked =
                route -> now.topology().obstacle(route, now.view()).isPresent();
        Stream.concat(
                        routers.observe(now.topology().remoteRoutes(), tunnels, isBlocked, now.millis()).stream(),
                        exits.observe(now, tunnels, isBlocked).stream())
                .forEach(doubted -> pathTo.apply(doubted)
                        .ifPresent(path -> orders.nudges().add(path.peer().key())));
    }

    private Decisions decide(Situation now) {
        Decisions next = new Decisions(
                new TreeSet<>(), new HashSet<>(), routers.carriers(), new ArrayList<>(), punching.ranges());
        next.carriers.putAll(exits.carriers());
        paths.forEach((key, path) -> {
            if (path.state() == PeerPath.State.SILENT) {
                next.silent.add(path.peer().member().id());
            }
            if (path.endpoint(path.peer().present()).filter(now::isNested).isPresent()) {
                next.nested.add(key);
            }
            path.trial().ifPresent(trial -> next.moves.add(trial.move));
        });
        return next;
    }

    /** Takes the peers as the last orders have left them. */
    public void carriedOut(Map<PublicKey32, PeerState> peers, long nowMillis) {
        paths.forEach((key, path) -> path.trial()
                .ifPresent(trial ->
                        trial.carriedOut(peers.getOrDefault(key, path.peer().present()), nowMillis)));
    }

    /** Takes back all that only a running agent would end. */
    public Orders stop() {
        Orders orders = new Orders();
        paths.values().forEach(path -> path.endTrial(orders));
        decisions = new Decisions(new TreeSet<>(), decisions.nested, decisions.carriers, List.of(), null);
        return orders;
    }

    public Decisions decisions() {
        return decisions;
    }

    public DataPath dataPath() {
        return dataPath;
    }

    public StandingWish wish() {
        return standing.wish();
    }

    /** When a step is due even if nothing happens. WireGuard reports nothing, so it needs regular steps as well. */
    public long wakeMillis() {
        // Each step reads all peers, and a newcomer makes all members expect a handshake.
        long quickPollMillis = Math.max(QUICK_POLL_MILLIS, (long) paths.size() * paths.size() / 4);
        return paths.values().stream()
                .mapToLong(path -> path.wakeMillis(quickPollMillis))
                .reduce(Math.min(punching.wakeMillis(), Math.min(routers.wakeMillis(), exits.wakeMillis())), Math::min);
    }

    /** Whether the regular steps may be further apart. */
    public boolean isAtRest() {
        return paths.values().stream().allMatch(PeerPath::isAtRest);
    }

    /**
     * The tunnels as users should see them. It changes nothing.
     *
     * @param aheadSeconds how far the system clock, which users see, is ahead of the steady clock
     */
    public Map<PublicKey32, TunnelState> tunnels(Situation now, long aheadSeconds) {
        Map<PublicKey32, TunnelState> tunnels = new TreeMap<>();
        now.wireguard()
                .peers()
                .forEach((key, present) -> tunnels.put(
                        key,
                        TunnelState.of(present, Optional.ofNullable(paths.get(key)), punching, now, aheadSeconds)));
        return tunnels;
    }
}
