package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.ActualInterface;
import dev.weft.agent.kernel.Applier;
import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.kernel.InterfaceReader;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Step;
import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.reconcile.desired.Inputs;
import dev.weft.agent.reconcile.tunnel.AgentlessTunnels;
import dev.weft.agent.reconcile.tunnel.EndpointTries;
import dev.weft.agent.reconcile.tunnel.HandshakeWatch;
import dev.weft.agent.reconcile.tunnel.IdleTunnels;
import dev.weft.agent.reconcile.tunnel.NestedTunnels;
import dev.weft.agent.reconcile.tunnel.OverdueSessions;
import dev.weft.agent.reconcile.tunnel.PathReports;
import dev.weft.agent.reconcile.tunnel.QuietWatch;
import dev.weft.agent.reconcile.tunnel.RouterChoice;
import dev.weft.agent.reconcile.tunnel.StandingTunnels;
import dev.weft.agent.reconcile.tunnel.StandingWish;
import dev.weft.agent.reconcile.tunnel.TunnelState;
import dev.weft.agent.routing.ForwardingFaults;
import dev.weft.agent.routing.Topology;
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
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.OfferedRoute;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks after what no desired state can say: when a peer should begin a handshake, at which endpoint, and when it must
 * be recreated. It goes by WireGuard's counters, and tells the control plane what it sees.
 */
final class TunnelKeeper {
    /** How long tunnels that are idle, well or silent go without a whole pass. */
    private static final long MAX_STEADY_MILLIS = 30_000;

    /** An older session is about to become overdue, or to expire. */
    private static final long STEADY_SESSION_SECONDS = 165;

    private final Machine machine;
    private final InterfaceReader reader;
    private final Applier applier;
    private final String interfaceName;
    private final HostNetwork underlay;
    private final ChangeLog log;
    private final SteadyTime clock;
    private final boolean wantsKeepalives;
    private final HandshakeWatch watch;
    private final DirectTries directTries;
    private final PathMover mover;
    private final AgentlessTunnels agentless = new AgentlessTunnels();
    private final EndpointTries tries = new EndpointTries();
    private final AtomicReference<List<Endpoint>> toRetry = new AtomicReference<>(List.of());
    private final PathReports reports = new PathReports();
    private final QuietWatch quiet = new QuietWatch();
    private final StandingTunnels standing = new StandingTunnels();
    private final IdleTunnels idle = new IdleTunnels();
    private final RouterChoice routers = new RouterChoice();

    private PublicKey32 ownKey;

    /** The peers that this pass has found dead, and those that it has added or pointed elsewhere. */
    private Set<PublicKey32> dead = Set.of();

    private final Set<PublicKey32> changed = new TreeSet<>();

    /** Whether a pass has ended; the first finds the sessions of an earlier run. */
    private boolean hasStarted;

    /** Whether a range has a second router, so that a failure must be noticed soon. */
    private boolean hasStandby;

    private boolean isHandedOver;
    private @Nullable Boolean isInUserSpace;

    /** Whether a silent peer is responding again and needs its addresses back. */
    private boolean isBack;

    private boolean isOverTcp;
    private @Nullable Snapshot followed;
    private long followedMillis;
    private long steadyUntilMillis = Long.MIN_VALUE;
    /** The peers as the last pass or poll saw them. */
    private Map<PublicKey32, PeerState> counted = Map.of();
    /** The peers of silent members, for which there is nothing to do but try their endpoints in turn. */
    private final Set<PublicKey32> awaited = new HashSet<>();

    /** The members that were silent in the last pass. */
    private Set<NodeId> wereSilent = Set.of();

    TunnelKeeper(
            Machine machine,
            InterfaceConfig config,
            InterfaceReader reader,
            Applier applier,
            HostNetwork underlay,
            ChangeLog log,
            SteadyTime clock) {
        this.machine = machine;
        this.reader = reader;
        this.applier = applier;
        this.interfaceName = config.name();
        this.underlay = underlay;
        this.log = log;
        this.clock = clock;
        this.ownKey = config.ownKey();
        this.wantsKeepalives = config.keepaliveSeconds() > 0;
        this.watch = new HandshakeWatch(ownKey);
        this.directTries = new DirectTries(machine, interfaceName, reader, applier, clock);
        this.mover = new PathMover(machine, config, reader, applier, underlay, clock);
    }

    void setOwnKey(PublicKey32 key) {
        ownKey = key;
        watch.setOwnKey(key);
    }

    void onPaths(Consumer<DataPath> listener) {
        reports.onChange(listener);
    }

    private SortedSet<NodeId> unreached() {
        return reports.unreached();
    }

    StandingWish wish() {
        return standing.wish();
    }

    /** What the desired state must take into account. */
    Inputs.Tunnels decisions(View view, ActualInterface actual) {
        Set<NodeId> silent = isHandedOver ? Set.of() : agentless.silent();
        if (silent.isEmpty()) {
            isInUserSpace = null;
        } else if (isInUserSpace == null && actual.exists()) {
            isInUserSpace = machine.wireguard(interfaceName).isInUserSpace();
        }
        return new Inputs.Tunnels(
                silent,
                Boolean.TRUE.equals(isInUserSpace),
                unreached(),
                actual.peers().values().stream()
                        .filter(peer -> RelayPorts.isNested(peer, view))
                        .map(PeerState::key)
                        .collect(Collectors.toSet()),
                routers.carriers());
    }

    /** From now on no member counts as silent. Returns whether any did. */
    boolean forgetSilent() {
        isHandedOver = true;
        return !agentless.silent().isEmpty();
    }

    /** When the next pass is due: at {@code pollMillis}, or sooner. */
    long nextPassMillis(long pollMillis) {
        long now = clock.monotonicMillis();
        return isBack ? now : hasStandby ? Math.min(pollMillis, now + RouterChoice.POLL_MILLIS) : pollMillis;
    }

    /** Decides which tunnels are on demand, and returns whether that needs a pass. */
    @SuppressWarnings("ReferenceEquality") // comparing snapshots by content would cost as much as deciding again
    boolean follow(Snapshot snapshot, Topology topology) {
        long millis = clock.monotonicMillis();
        if (snapshot == followed
                && unreached().isEmpty()
                && !isOverTcp
                && millis - followedMillis < MAX_STEADY_MILLIS) {
            return false;
        }
        followed = unreached().isEmpty() ? snapshot : null;
        followedMillis = millis;
        StandingWish before = standing.wish();
        StandingTunnels.Site site =
                new StandingTunnels.Site(wantsKeepalives || isOverTcp, unreached(), underlay::isRoutable);
        boolean wakes = idle.follow(snapshot.view(), standing.onDemand(snapshot, topology, site, millis));
        if (wakes || !before.equals(standing.wish())) {
            endCalm();
            return true;
        }
        return false;
    }

    /** Begins a pass. */
    void begin(Snapshot snapshot, Topology topology, ActualInterface actual) {
        View view = snapshot.view();
        isBack = false;
        endCalm();
        observe(view, actual.peers());
        log.silent(agentless.silent(), view);
        chooseRouters(view, topology, actual.peers());
        dead = dead(snapshot, actual);
        log.dead(dead, view);
    }

    /** Chooses the routers by the state of their tunnels, and probes those in doubt. */
    private void chooseRouters(View view, Topology topology, SortedMap<PublicKey32, PeerState> peers) {
        long millis = clock.monotonicMillis();
        SortedMap<IpPrefix, List<OfferedRoute>> routes = topology.remoteRoutes();
        hasStandby = routes.values().stream().anyMatch(offers -> offers.size() > 1);
        Function<NodeId, RouterChoice.Tunnel> tunnels = router -> view.member(router)
                .map(member -> peers.get(member.wireguardKey()))
                // A peer without addresses is silent, or behind a relay that carries only those of members.
                .filter(peer -> !peer.allowedIps().isEmpty())
                .map(peer -> new RouterChoice.Tunnel(
                        peer.hasSession(clock.epochSeconds()),
                        quiet.unansweredMillis(peer.key(), millis),
                        peer.allowedIps()))
                .orElse(RouterChoice.Tunnel.NONE);
        Predicate<OfferedRoute> isBlocked = route -> ForwardingFaults.statedBy(route.router(), view)
                .reason(route.offer())
                .isPresent();
        machine.nudge(routers.observe(routes, tunnels, isBlocked, millis).stream()
                .flatMap(router -> Topology.meshAddresses(view, router).stream().limit(1))
                .toList());
    }

    /** Uses the traffic counters to update which peers are responding. */
    private void observe(View view, SortedMap<PublicKey32, PeerState> peers) {
        long millis = clock.monotonicMillis();
        quiet.observe(peers, millis);
        idle.observe(peers, clock.epochSeconds(), millis);
        List<PublicKey32> heardAgain = agentless.observe(view, peers, quiet, millis);
        isBack |= !heardAgain.isEmpty();
        // After a partition, both sides try at the same time, as new peers do.
        watch.added(heardAgain, millis);
        isOverTcp = peers.values().stream()
                .anyMatch(
                        peer -> peer.endpoint().filter(TcpEndpoints::isOutgoing).isPresent());
        underlay.pollPathMtu(peers.values().stream().filter(peer -> !RelayPorts.isNested(peer, view)));
    }

    /** Peers whose session is dead although their member is alive. */
    private Set<PublicKey32> dead(Snapshot snapshot, ActualInterface actual) {
        return quiet.dead(snapshot, actual.peers(), clock.epochSeconds(), clock.monotonicMillis());
    }

    /** The peers that must be recreated, so that they begin a new session. */
    Set<PublicKey32> toRenew(
            Snapshot snapshot, DesiredInterface desired, ActualInterface actual, @Nullable DesiredInterface applied) {
        View view = snapshot.view();
        Set<PublicKey32> keys = new TreeSet<>(dead(snapshot, actual));
        keys.addAll(agentless.toRenew(actual.peers()));
        for (PeerState present : actual.peers().values()) {
            // One that gets its addresses back without a session would wait up to 5 s for WireGuard to begin one.
            DesiredPeer wanted = desired.peers().get(present.key());
            boolean wasSilent = present.allowedIps().isEmpty()
                    && !present.hasHandshake()
                    && (applied == null || !applied.relays().containsKey(present.key()));
            if (wasSilent && wanted != null && !wanted.allowedIps().isEmpty()) {
                keys.add(present.key());
            }
        }
        keys.addAll(NestedTunnels.stranded(actual.peers(), view));
        keys.addAll(OverdueSessions.of(view, ownKey, actual.peers(), quiet, idle, clock));
        return keys;
    }

    /** The endpoint to write now for an existing peer; empty to leave it unchanged. */
    Optional<Endpoint> nextEndpoint(
            DesiredPeer wanted, PeerState present, View view, @Nullable DesiredInterface applied) {
        long seconds = clock.epochSeconds();
        if (TcpTunnels.concerns(wanted, present)) {
            return TcpTunnels.next(wanted, present, applied, seconds);
        }
        return NestedTunnels.next(wanted, present, view, applied, seconds)
                .or(() -> idle.idle().contains(wanted.key()) && !present.hasSession(seconds)
                        ? IdleTunnels.endpoint(wanted, present)
                        : tries.next(wanted, present, seconds, clock.monotonicMillis()));
    }

    /** Takes the steps that a pass has applied to the mesh interface. */
    void applied(Plan plan, DesiredInterface desired, ActualInterface before) {
        plan.only(Step.AddPeer.class).forEach(step -> changed.add(step.key()));
        changed.addAll(EndpointTries.triedElsewhere(plan));
        tries.applied(plan, desired.peers(), before, clock.monotonicMillis());
    }

    /** See {@link PathMover#doubt}. */
    void doubt(Map<PublicKey32, List<Endpoint>> endpoints) {
        mover.doubt(endpoints);
    }

    /** Ends a pass. */
    void end(View view, DesiredInterface desired, ActualInterface before, ActualInterface after, boolean hasSucceeded) {
        if (hasSucceeded) {
            tries.settle(after, clock.epochSeconds());
            reports.dead(dead, clock.monotonicMillis());
        }
        startSessions(view, desired, before, after);
        hasStarted = true;
        changed.clear();
        if (hasSucceeded) {
            probe(view, desired, after.peers());
        }
    }

    /**
     * Sends the first packet into tunnels that should have a session. The peer may have forgotten ours, or may not know
     * us yet. So each side sends when it starts or adds a peer, and the later one gets a response. Otherwise the
     * session stalls for 15 s.
     */
    private void startSessions(View view, DesiredInterface desired, ActualInterface before, ActualInterface after) {
        boolean isFirst = !hasStarted;
        observe(view, after.peers());
        Set<PublicKey32> keys = new TreeSet<>(isFirst ? desired.peers().keySet() : changed);
        Set<PublicKey32> woken = idle.takeWoken();
        List<PublicKey32> returned = returned(view);
        keys.addAll(woken);
        keys.addAll(returned);
        keys.removeAll(idle.idle());
        // WireGuard's own retries suffice at a silent member's next endpoint. It gets the quick ones when it returns.
        wereSilent.forEach(id -> view.member(id).map(Member::wireguardKey).ifPresent(keys::remove));
        if (isFirst) {
            keys.removeIf(idle::isOnDemand);
        }
        // WireGuard ignores the packet if it has tried within the last 5 s, which the counters then show. For a peer
        // that was idle, that attempt may still be answered.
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

    /** Access rules and firewalls drop a nudge in silence, so the control plane probes these tunnels as well. */
    private void ask(List<DesiredPeer> peers, View view) {
        send(peers.stream());
        reports.requestProbes(peers.stream().map(DesiredPeer::key).toList(), view);
    }

    private void probe(View view, DesiredInterface desired, SortedMap<PublicKey32, PeerState> peers) {
        machine.nudge(
                agentless.questions(view, member -> addressOf(member, desired), idle.idle(), clock.monotonicMillis()));
        mover.run(view, desired, peers, moved -> ask(moved, view));
        directTries.run(view, desired, peers);
        long seconds = clock.epochSeconds();
        long millis = clock.monotonicMillis();
        counted = peers;
        awaited.clear();
        long steadyMillis = watch.isEmpty() && !isOverTcp && !hasStandby ? MAX_STEADY_MILLIS : 0;
        for (Member member : view.members()) {
            PeerState peer = peers.get(member.wireguardKey());
            if (peer != null && isAwaited(member, peer)) {
                awaited.add(peer.key());
            } else if (peer != null && !idle.idle().contains(peer.key())) {
                boolean isWell = member.status() != MemberStatus.DEAD
                        && quiet.unansweredMillis(peer.key(), millis) == 0
                        && !RelayPorts.isNested(peer, view);
                long leftSeconds = peer.latestHandshakeSeconds() + STEADY_SESSION_SECONDS - seconds;
                steadyMillis = isWell ? Math.min(steadyMillis, 1_000 * leftSeconds) : 0;
            }
        }
        steadyUntilMillis = millis + Math.max(0, steadyMillis);
    }

    private boolean isAwaited(Member member, PeerState peer) {
        return wereSilent.contains(member.id()) && !peer.hasHandshake() && !idle.isOnDemand(peer.key());
    }

    /** A peer lacks its IPv4 address if another network of this machine has taken that. */
    private static InetAddress addressOf(Member member, DesiredInterface desired) {
        InetAddress ipv4 = member.meshIp4();
        DesiredPeer peer = desired.peers().get(member.wireguardKey());
        return ipv4 == null
                        || (peer != null
                                && !peer.allowedIps().isEmpty()
                                && !peer.meshAddresses().contains(ipv4))
                ? member.meshIp6()
                : ipv4;
    }

    private void endCalm() {
        steadyUntilMillis = Long.MIN_VALUE;
    }

    /**
     * Takes the counters, and returns whether no tunnel needs a pass.
     *
     * @param peers differ only in their counters from those of the last pass
     */
    boolean staysSteady(View view, DesiredInterface desired, SortedMap<PublicKey32, PeerState> peers) {
        long millis = clock.monotonicMillis();
        if (millis >= steadyUntilMillis || mover.isDue()) {
            return false;
        }
        for (PublicKey32 key : awaited) {
            DesiredPeer wanted = desired.peers().get(key);
            PeerState present = peers.get(key);
            if (wanted == null
                    || present == null
                    || nextEndpoint(wanted, present, view, desired).isPresent()) {
                return false;
            }
        }
        List<PeerState> used = peers.values().stream()
                .filter(peer -> !Objects.equals(peer, counted.get(peer.key())))
                .toList();
        if (used.isEmpty()) {
            quiet.unchanged(millis);
            return true;
        }
        quiet.observe(peers, millis);
        if (!used.stream().allMatch(peer -> hasUsualTraffic(peer, millis))) {
            return false;
        }
        counted = peers;
        idle.observe(peers, clock.epochSeconds(), millis);
        report(view, desired, peers);
        return true;
    }

    /** Whether a silent peer has stayed silent, or one with a session has answered. */
    private boolean hasUsualTraffic(PeerState peer, long millis) {
        return awaited.contains(peer.key())
                ? peer.receivedBytes()
                        == Objects.requireNonNull(counted.get(peer.key())).receivedBytes()
                : peer.hasSession(clock.epochSeconds())
                        && !idle.idle().contains(peer.key())
                        && quiet.unansweredMillis(peer.key(), millis) == 0;
    }

    private void report(View view, DesiredInterface desired, SortedMap<PublicKey32, PeerState> peers) {
        long seconds = clock.epochSeconds();
        long millis = clock.monotonicMillis();
        reports.observe(view, desired, peers, quiet.quiet(peers, seconds, millis), idle, seconds, millis);
    }

    /** Takes effect at the next look at the handshakes; safe to call from any thread. */
    void retryHandshakesAt(List<Endpoint> endpoints) {
        toRetry.set(endpoints);
    }

    /** Monitors the first handshakes of new peers; called often while any are pending. */
    void watchHandshakes(View view, DesiredInterface desired) {
        if (watch.isEmpty()) {
            return;
        }
        SortedMap<PublicKey32, PeerState> peers = reader.wireguard().peers();
        observe(view, peers);
        report(view, desired, peers);
        // In a split of a large mesh, recreating the peers of the other half would only add to the load.
        Set<PublicKey32> doubted = view.members().stream()
                .filter(member -> !member.status().isUndoubted())
                .map(Member::wireguardKey)
                .collect(Collectors.toSet());
        Map<PublicKey32, Endpoint> retried =
                EndpointTries.unansweredAt(toRetry.getAndSet(List.of()), desired.peers(), peers);
        List<DesiredPeer> again = Stream.concat(
                        watch.due(peers, clock.monotonicMillis()).stream(), retried.keySet().stream())
                .distinct()
                .filter(key -> !idle.idle().contains(key) && !(idle.isOnDemand(key) && doubted.contains(key)))
                .map(key -> desired.peers().get(key))
                .filter(Objects::nonNull)
                .filter(peer -> peer.isUndisturbed(peers.get(peer.key())))
                .toList();
        if (!again.isEmpty()) {
            applier.apply(Plan.ofPeers(
                    interfaceName,
                    again.stream()
                            .flatMap(peer -> Stream.<Step>of(
                                    new Step.RemovePeer(peer.key(), peer.label()),
                                    new Step.AddPeer(
                                            peer,
                                            endpointAgain(
                                                    peer,
                                                    Objects.requireNonNull(peers.get(peer.key())),
                                                    retried,
                                                    view))))
                            .toList()));
            again.forEach(peer -> tries.addedAgain(peer.key(), clock.monotonicMillis()));
            send(again.stream());
            log.handshakeAgain(again);
        }
    }

    /** A handshake through a relay is repeated there, since the other end may not have been ready for it. */
    private Optional<Endpoint> endpointAgain(
            DesiredPeer wanted, PeerState present, Map<PublicKey32, Endpoint> retried, View view) {
        return TcpTunnels.connectionOf(wanted)
                .or(() -> RelayPorts.isNested(present, view) ? NestedTunnels.relayOf(wanted, view) : Optional.empty())
                .or(() -> Optional.ofNullable(retried.get(wanted.key())))
                .or(() -> tries.again(wanted, present));
    }

    OptionalLong nextPollMillis() {
        return watch.nextPollMillis(clock.monotonicMillis());
    }

    /**
     * Contacts the peers at once after this machine's address changed. wireguard-go 0.0.20220316 keeps sending from the
     * old address, and nothing gets out (Linux 6.18), until an endpoint is set, so the current one is rewritten.
     */
    void addressChanged(DesiredInterface desired) {
        applier.apply(Plan.ofPeers(
                interfaceName,
                reader.wireguard().peers().values().stream()
                        .flatMap(peer -> peer.endpoint().map(at -> Step.ChangePeer.pointing(peer.key(), at)).stream())
                        .toList()));
        send(desired.peers().values().stream().filter(peer -> !idle.idle().contains(peer.key())));
    }

    /** WireGuard's state as users should see it; safe to call from any thread. */
    WireGuardState shownState() {
        synchronized (mover) {
            return directTries.readBetweenTries();
        }
    }

    /**
     * WireGuard's account of the tunnels, corrected by what is known here.
     *
     * @param relays maps each peer that is relayed readably to its relay
     */
    Map<PublicKey32, TunnelState> states(
            Map<PublicKey32, PeerState> peers, Map<PublicKey32, PublicKey32> relays, View view) {
        Map<PublicKey32, TunnelState> tunnels = new TreeMap<>();
        peers.forEach((key, peer) -> {
            Optional<PeerState> readable = Optional.ofNullable(relays.get(key)).map(peers::get);
            TunnelState state = TunnelState.of(peer, readable, clock.epochSeconds(), clock.clockOffsetSeconds());
            if (readable.isEmpty() && RelayPorts.isNested(peer, view)) {
                state = state.inside(NestedTunnels.carrier(peer, peers, view), clock.epochSeconds());
            }
            tunnels.put(key, state);
        });
        agentless.doubted(view).forEach(key -> tunnels.computeIfPresent(key, (same, tunnel) -> tunnel.doubted()));
        idle.idle().forEach(key -> tunnels.computeIfPresent(key, (same, tunnel) -> tunnel.idle()));
        return tunnels;
    }
}
