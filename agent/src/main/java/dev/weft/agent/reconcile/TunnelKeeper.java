package dev.weft.agent.reconcile;

import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.reconcile.plan.Actual;
import dev.weft.agent.reconcile.plan.Desired;
import dev.weft.agent.reconcile.plan.DesiredPeer;
import dev.weft.agent.reconcile.plan.InterfaceConfig;
import dev.weft.agent.reconcile.plan.Plan;
import dev.weft.agent.reconcile.plan.Topology;
import dev.weft.agent.reconcile.tunnel.AgentlessTunnels;
import dev.weft.agent.reconcile.tunnel.EndpointTries;
import dev.weft.agent.reconcile.tunnel.HandshakeWatch;
import dev.weft.agent.reconcile.tunnel.IdleTunnels;
import dev.weft.agent.reconcile.tunnel.NestedTunnels;
import dev.weft.agent.reconcile.tunnel.OverdueSessions;
import dev.weft.agent.reconcile.tunnel.PathReports;
import dev.weft.agent.reconcile.tunnel.QuietWatch;
import dev.weft.agent.reconcile.tunnel.StandingTunnels;
import dev.weft.agent.reconcile.tunnel.StandingWish;
import dev.weft.agent.reconcile.tunnel.SteadyTime;
import dev.weft.agent.reconcile.tunnel.TunnelState;
import dev.weft.agent.tcp.TcpEndpoints;
import dev.weft.agent.tcp.TcpTunnels;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks after what no desired state can say: when a peer should begin a handshake, at which endpoint, and when it must
 * be recreated. It goes by WireGuard's counters, and tells the control plane what it sees.
 */
final class TunnelKeeper {
    /** How long tunnels that are idle or well are left alone while no counter moves. */
    private static final long MAX_CALM_MILLIS = 30_000;

    /** An older session is about to become overdue, or to expire. */
    private static final long CALM_SESSION_SECONDS = 165;

    private final Machine machine;
    private final ActualReader reader;
    private final Applier applier;
    private final Underlay underlay;
    private final ChangeLog log;
    private final SteadyTime clock;
    private final boolean wantsKeepalives;
    private final HandshakeWatch watch;
    private final DirectTries directTries;
    private final AgentlessTunnels agentless = new AgentlessTunnels();
    private final EndpointTries tries = new EndpointTries();
    private final PathReports reports = new PathReports();
    private final QuietWatch quiet = new QuietWatch();
    private final StandingTunnels standing = new StandingTunnels();
    private final IdleTunnels idle = new IdleTunnels();
    private PublicKey32 ownKey;

    /** Whether a silent peer is responding again and needs its addresses back. */
    private boolean isBack;

    private boolean isOverTcp;
    private @Nullable Snapshot followed;
    private long followedMillis;
    private long calmUntilMillis = Long.MIN_VALUE;

    /** The members that were silent in the last pass. */
    private Set<NodeId> wereSilent = Set.of();

    TunnelKeeper(
            Machine machine,
            InterfaceConfig config,
            ActualReader reader,
            Applier applier,
            Underlay underlay,
            ChangeLog log,
            SteadyTime clock) {
        this.machine = machine;
        this.reader = reader;
        this.applier = applier;
        this.underlay = underlay;
        this.log = log;
        this.clock = clock;
        this.ownKey = config.ownKey();
        this.wantsKeepalives = config.keepaliveSeconds() > 0;
        this.watch = new HandshakeWatch(ownKey);
        this.directTries = new DirectTries(machine, reader, applier, clock);
    }

    void ownKeyIs(PublicKey32 key) {
        ownKey = key;
        watch.ownKeyIs(key);
    }

    void onPaths(Consumer<DataPath> listener) {
        reports.onChange(listener);
    }

    QuietWatch quiet() {
        return quiet;
    }

    SortedSet<NodeId> silent() {
        return agentless.silent();
    }

    SortedSet<NodeId> unreached() {
        return reports.unreached();
    }

    StandingWish wish() {
        return standing.wish();
    }

    boolean isBack() {
        return isBack;
    }

    /** Decides which tunnels are on demand, and returns whether that needs a pass. */
    @SuppressWarnings("ReferenceEquality") // comparing snapshots by content would cost as much as deciding again
    boolean follow(Snapshot snapshot, Topology topology) {
        long millis = clock.monotonicMillis();
        if (snapshot == followed && unreached().isEmpty() && !isOverTcp && millis - followedMillis < MAX_CALM_MILLIS) {
            return false;
        }
        followed = unreached().isEmpty() ? snapshot : null;
        followedMillis = millis;
        StandingWish before = standing.wish();
        StandingTunnels.Site site =
                new StandingTunnels.Site(wantsKeepalives || isOverTcp, unreached(), underlay::isRoutable);
        boolean wakes = idle.follow(snapshot.view(), standing.onDemand(snapshot, topology, site, millis));
        return wakes || !before.equals(standing.wish());
    }

    /** Begins a pass. */
    void begin(View view, SortedMap<PublicKey32, PeerState> peers) {
        isBack = false;
        calmUntilMillis = Long.MIN_VALUE;
        look(view, peers);
        log.silent(agentless.silent(), view);
    }

    /** Uses the traffic counters to update which peers are responding. */
    private void look(View view, SortedMap<PublicKey32, PeerState> peers) {
        long millis = clock.monotonicMillis();
        quiet.look(peers, millis);
        idle.look(peers, clock.epochSeconds(), millis);
        List<PublicKey32> heardAgain = agentless.look(view, peers, quiet, millis);
        isBack |= !heardAgain.isEmpty();
        // After a partition, both sides try at the same time, as new peers do.
        watch.added(heardAgain, millis);
        isOverTcp = peers.values().stream()
                .anyMatch(
                        peer -> peer.endpoint().filter(TcpEndpoints::isOutgoing).isPresent());
        underlay.peersAt(peers.values().stream().filter(peer -> !RelayPorts.isNested(peer, view)));
    }

    /** Peers whose session is dead although their member is alive. */
    Set<PublicKey32> dead(Snapshot snapshot, Actual actual) {
        return quiet.dead(snapshot, actual.peers(), clock.epochSeconds(), clock.monotonicMillis());
    }

    /** The other peers that must be recreated, so that they begin a new session. */
    Set<PublicKey32> toRenew(View view, Actual actual) {
        Set<PublicKey32> keys = new TreeSet<>(agentless.toRenew(actual.peers()));
        keys.addAll(NestedTunnels.stranded(actual.peers(), view));
        keys.addAll(OverdueSessions.of(view, ownKey, actual.peers(), quiet, idle, clock));
        return keys;
    }

    /** The endpoint to write now for an existing peer; empty to leave it unchanged. */
    Optional<Endpoint> nextEndpoint(DesiredPeer wanted, PeerState present, View view, @Nullable Desired applied) {
        long seconds = clock.epochSeconds();
        if (TcpTunnels.concerns(wanted, present)) {
            return TcpTunnels.next(wanted, present, applied, seconds);
        }
        return NestedTunnels.next(wanted, present, view, applied, seconds)
                .or(() -> idle.idle().contains(wanted.key()) && !present.hasSession(seconds)
                        ? IdleTunnels.endpoint(wanted, present)
                        : tries.next(wanted, present, seconds, clock.monotonicMillis()));
    }

    void applying(Plan plan, Desired desired, Actual before) {
        tries.applied(plan, desired.peers(), before, clock.monotonicMillis());
    }

    void converged(Actual actual, Set<PublicKey32> dead) {
        tries.settle(actual, clock.epochSeconds());
        reports.dead(dead, clock.monotonicMillis());
    }

    /**
     * Sends the first packet into tunnels that should have a session. The peer may have forgotten ours, or may not know
     * us yet. So each side sends when it starts or adds a peer, and the later one gets a response. Otherwise the
     * session stalls for 15 s.
     *
     * @param changed the peers that the pass added or pointed elsewhere
     * @param isFirst whether this is the first pass, which finds the sessions of an earlier run
     */
    void startSessions(
            View view, Desired desired, Actual before, Actual after, Set<PublicKey32> changed, boolean isFirst) {
        look(view, after.peers());
        Set<PublicKey32> keys = new TreeSet<>(isFirst ? desired.peers().keySet() : changed);
        Set<PublicKey32> woken = idle.takeWoken();
        List<PublicKey32> returned = returned(view);
        keys.addAll(woken);
        keys.addAll(returned);
        keys.removeAll(idle.idle());
        if (isFirst) {
            keys.removeIf(idle::isOnDemand);
        }
        // WireGuard ignores the packet if it has tried within the last 5 s, which the counters then show. For a peer
        // that
        // was idle, that attempt may still be answered.
        Map<PublicKey32, PeerState> counters = new HashMap<>(after.peers());
        counters.keySet()
                .removeIf(key -> !keys.contains(key)
                        || woken.contains(key)
                        || !before.peers().containsKey(key));
        watch.added(
                keys.stream()
                        .filter(key -> changed.contains(key)
                                || woken.contains(key)
                                || returned.contains(key)
                                || !before.hasHandshake(key))
                        .toList(),
                counters,
                clock.monotonicMillis());
        List<DesiredPeer> begun = keys.stream()
                .flatMap(key -> Stream.ofNullable(desired.peers().get(key)))
                .toList();
        send(begun.stream());
        reports.dead(
                begun.stream().filter(this::needsRelay).map(DesiredPeer::key).toList(), clock.monotonicMillis());
        report(view, desired, after.peers());
    }

    /** Whether waiting for a direct session is futile: UDP is blocked here, or no route leads to the peer. */
    private boolean needsRelay(DesiredPeer peer) {
        List<Endpoint> endpoints = peer.endpoints();
        return !endpoints.isEmpty()
                && endpoints.stream().noneMatch(TcpEndpoints::isOverTcp)
                && (isOverTcp || endpoints.stream().map(Endpoint::address).noneMatch(underlay::isRoutable));
    }

    /** The peers that were silent until their agent came back. */
    private List<PublicKey32> returned(View view) {
        Set<NodeId> before = wereSilent;
        wereSilent = agentless.silent();
        return before.stream()
                .filter(member -> !wereSilent.contains(member))
                .flatMap(member -> view.member(member).stream())
                .map(Member::wireguardKey)
                .toList();
    }

    private void send(Stream<DesiredPeer> peers) {
        machine.nudge(
                peers.flatMap(peer -> peer.meshAddresses().stream().limit(1)).toList());
    }

    /** Ends a pass that has succeeded. */
    void probe(View view, Desired desired, SortedMap<PublicKey32, PeerState> peers) {
        machine.nudge(agentless.questions(view, idle.idle(), clock.monotonicMillis()));
        directTries.run(view, desired, peers);
        long seconds = clock.epochSeconds();
        long millis = clock.monotonicMillis();
        long calmMillis = watch.isEmpty() && !isOverTcp ? MAX_CALM_MILLIS : 0;
        for (Member member : view.members()) {
            PeerState peer = peers.get(member.wireguardKey());
            if (peer != null && !idle.idle().contains(peer.key())) {
                boolean isWell = member.status() != MemberStatus.DEAD
                        && quiet.unansweredMillis(peer.key(), millis) == 0
                        && !RelayPorts.isNested(peer, view);
                long leftSeconds = peer.latestHandshakeSeconds() + CALM_SESSION_SECONDS - seconds;
                calmMillis = isWell ? Math.min(calmMillis, 1_000 * leftSeconds) : 0;
            }
        }
        calmUntilMillis = millis + Math.max(0, calmMillis);
    }

    /** Whether no tunnel needs anything as long as no counter moves, and if so, notes that none has. */
    boolean staysCalm() {
        long millis = clock.monotonicMillis();
        if (millis >= calmUntilMillis) {
            return false;
        }
        quiet.unchanged(millis);
        return true;
    }

    private void report(View view, Desired desired, SortedMap<PublicKey32, PeerState> peers) {
        long seconds = clock.epochSeconds();
        long millis = clock.monotonicMillis();
        reports.look(view, desired, peers, quiet.quiet(peers, seconds, millis), idle, seconds, millis);
    }

    /** Monitors the first handshakes of new peers; called often while any are pending. */
    void watchHandshakes(View view, Desired desired) {
        if (watch.isEmpty()) {
            return;
        }
        SortedMap<PublicKey32, PeerState> peers = reader.wireguard().peers();
        look(view, peers);
        report(view, desired, peers);
        // In a split of a large mesh, recreating the peers of the other half would only add to the load.
        Set<PublicKey32> doubted = view.members().stream()
                .filter(member -> !member.status().isUndoubted())
                .map(Member::wireguardKey)
                .collect(Collectors.toSet());
        List<DesiredPeer> again = watch.due(peers, clock.monotonicMillis()).stream()
                .filter(key -> !idle.idle().contains(key) && !(idle.isOnDemand(key) && doubted.contains(key)))
                .map(key -> desired.peers().get(key))
                .filter(Objects::nonNull)
                .filter(peer -> peer.isUndisturbed(peers.get(peer.key())))
                .toList();
        if (!again.isEmpty()) {
            applier.addAgain(again, peer -> endpointAgain(peer, Objects.requireNonNull(peers.get(peer.key())), view));
            again.forEach(peer -> tries.addedAgain(peer.key(), clock.monotonicMillis()));
            send(again.stream());
            log.handshakeAgain(again);
        }
    }

    /** A handshake through a relay is repeated there, since the other end may not have been ready for it. */
    private Optional<Endpoint> endpointAgain(DesiredPeer wanted, PeerState present, View view) {
        return TcpTunnels.connectionOf(wanted)
                .or(() -> RelayPorts.isNested(present, view) ? NestedTunnels.relayOf(wanted, view) : Optional.empty())
                .or(() -> tries.again(wanted, present));
    }

    OptionalLong nextLookMillis() {
        return watch.nextLookMillis(clock.monotonicMillis());
    }

    /**
     * Contacts the peers at once after this machine's address changed. wireguard-go 0.0.20220316 keeps sending from the
     * old address, and nothing gets out (Linux 6.18), until an endpoint is set, so the current one is rewritten.
     */
    void addressChanged(Desired desired) {
        applier.rewriteEndpoints(reader.wireguard().peers().values());
        send(desired.peers().values().stream().filter(peer -> !idle.idle().contains(peer.key())));
    }

    /** WireGuard's state as users should see it; safe to call from any thread. */
    WireGuardState shownState() {
        return directTries.readBetweenTries();
    }

    /** Corrects WireGuard's account of the tunnels by what is known here. */
    void correct(Map<PublicKey32, TunnelState> tunnels, View view) {
        agentless.doubted(view).forEach(key -> tunnels.computeIfPresent(key, (same, tunnel) -> tunnel.doubted()));
        idle.idle().forEach(key -> tunnels.computeIfPresent(key, (same, tunnel) -> tunnel.idle()));
    }
}
