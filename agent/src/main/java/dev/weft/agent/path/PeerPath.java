package dev.weft.agent.path;

import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Metered;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The state machine of the path to one peer.
 *
 * <pre>
 * state     | when                                                    | then
 * IDLE      | a packet waits, or the tunnel becomes standing          | SEARCHING
 * SEARCHING | a try is due, or there is a new endpoint                | SEARCHING, with a new handshake
 *           | nothing waits for a tunnel on demand                    | IDLE
 *           | the member is dead, and there is no session after 3 s   | SILENT
 * SILENT    | the member is back                                      | SEARCHING
 * all three | there is a session                                      | UP
 * UP        | the session has ended, or has proved dead               | SEARCHING
 *           | it takes a detour, and a knock is due                   | UP, directly if the knock arrives
 *           | there may be a better path                              | MOVING
 *           | it is relayed and busy, and the agents meet directly    | MOVING
 *           | it runs inside another VPN, and there is another way    | MOVING
 *           | the member is dead, and a probe has no answer for 3 s   | DORMANT
 * MOVING    | the trial is over                                       | UP, on the new path or the old
 * DORMANT   | anything arrives                                        | UP
 *           | a program sends, or the session has ended               | SEARCHING
 *           | the member is back, but nothing arrives within 1 s      | SEARCHING
 * </pre>
 */
final class PeerPath {
    enum State {
        /** It has no session, and needs none. */
        IDLE,
        SEARCHING,
        UP,
        MOVING,

        /**
         * The tunnel to a dead member does not answer. It is left as it is, so that it works at once when a split
         * heals.
         */
        DORMANT,

        /** The peer has lost its addresses, so that programs fail at once. */
        SILENT
    }

    /** How long traffic or a handshake may go unanswered before anything follows from that. */
    static final long ANSWER_MILLIS = 3_000;

    /** Each endpoint delays the relay by this much more. */
    private static final long ENDPOINT_MILLIS = 500;

    /** Roughly the time that the control plane's probes take to fail. */
    private static final long UNHEARD_MILLIS = 4_000;

    /**
     * By then WireGuard has sent a keepalive and answered two handshakes, whatever a firewall does inside the tunnel.
     */
    private static final long OVERDUE_MILLIS = 21_000;

    /** Longer than two of WireGuard's initiations, and than its wait before a keepalive. */
    private static final long WANTED_MILLIS = 12_000;

    /** Longer than any round trip. */
    private static final long ROUND_TRIP_MILLIS = 1_000;

    /** For this long after a search begins, its handshake is expected at any moment. */
    private static final long EXPECTED_MILLIS = 5_000;

    /** Keeps the session with a dead member's machine alive. */
    private static final long PROBE_EVERY_MILLIS = 40_000;

    /** How long a packet from that machine confirms its tunnel: until the next probe has had its time. */
    private static final long CARRIED_MILLIS = PROBE_EVERY_MILLIS + WANTED_MILLIS;

    /**
     * A new session first brings the packets that have waited for it. They confirm nothing, so the probe is repeated.
     */
    private static final long BACKLOG_SECONDS = 2;

    /** WireGuard renews a session with the first packet after 120 s, which a metered member may not send by itself. */
    private static final long RENEW_SECONDS = 135;

    /** The age of a session in use whose initiator has failed to renew it, as the two ends see it. */
    private static final long FIRST_UNRENEWED_SECONDS = 172;

    private static final long SECOND_UNRENEWED_SECONDS = 175;

    /** Longer than the interval between the probes of a standing tunnel. */
    private static final long IN_USE_MILLIS = 60_000;

    /**
     * A relay doubles the legs of a handshake, so a line that loses 30 % swallows three in four. Both ends try a dozen
     * by then.
     */
    private static final long LOSSY_SEARCH_MILLIS = 30_000;

    private static final long LONG_AGO = Long.MIN_VALUE / 2;
    private static final long NEVER = Long.MAX_VALUE / 2;

    private State state = State.IDLE;
    private long sinceMillis;
    private Peer peer;
    private Orders orders = new Orders();
    private Traffic traffic;
    private Tries tries;
    private BetterPath better = new BetterPath();
    private final Detours detours = new Detours();
    private @Nullable Trial trial;

    /** The endpoints of the last step, and those of them that were tried since the last direct session. */
    private List<Endpoint> known = List.of();

    private final Set<Endpoint> tried = new HashSet<>();

    /** Where the last direct session was, which no announcement may name. */
    private Optional<Endpoint> roamed;

    private boolean isUnreached;
    private long relayMillis;
    private boolean wantsProbe;

    /** When WireGuard was last seen to begin a handshake, which it does when a packet waits. */
    private long wantedMillis = LONG_AGO;

    /** When the member last died or came back. */
    private long verdictMillis;

    private long probedMillis = LONG_AGO;
    private boolean isHeardSinceVerdict;

    /** When a packet last came out of the tunnel, unless there has been a verdict or a break since. */
    private long carriedMillis = LONG_AGO;

    /** Since when the tunnel has been up without a break. A session from crossed handshakes does not count. */
    private long upSinceMillis = NEVER;

    private boolean mayLackKeys;
    private long receivedMillis = LONG_AGO;

    /** Whether a firewall seems to drop the probes to a dead member, so that only WireGuard's keepalives answer. */
    private boolean answersLate;

    /** Takes over a peer that was just added, or that an earlier run has left. */
    PeerPath(Peer first, Orders out) {
        peer = first;
        traffic = new Traffic(first.present().receivedBytes(), first.present().sentBytes(), millis());
        tries = new Tries(true, LONG_AGO);
        tries.endQuick();
        roamed = first.present().endpoint();
        verdictMillis = millis();
        if (!first.hasSession()) {
            known = first.wanted().endpoints();
            wantedMillis = first.isOnDemand() || first.present().sentBytes() == 0 ? LONG_AGO : millis();
        } else if (!first.isOnDemand()) {
            // The peer may have forgotten the session.
            out.nudges().add(first.key());
        }
    }

    private long millis() {
        return peer.now().millis();
    }

    /** @param mayMove whether there is room for another trial */
    void step(Peer next, boolean mayMove, Orders out) {
        boolean hasVerdict = next.isDead() != peer.isDead();
        boolean isSessionNew = peer.now().seconds() - next.present().latestHandshakeSeconds() < BACKLOG_SECONDS;
        // Counters do not say when they rose, so after a stall they tell nothing of a dead member's present.
        boolean hasStalled = next.now().millis() - millis() >= OVERDUE_MILLIS;
        peer = next;
        orders = out;
        wantsProbe = false;
        Traffic.Change change = traffic.count(peer.present(), millis());
        isHeardSinceVerdict = !hasVerdict && !hasStalled && (isHeardSinceVerdict || change.isHeard());
        mayLackKeys &= !change.isHeard();
        receivedMillis = change.hasReceived() ? millis() : receivedMillis;
        if (change.hasReceivedData() && isSessionNew) {
            probedMillis = LONG_AGO;
        } else if (change.hasReceivedData()) {
            carriedMillis = millis();
        }
        if (hasVerdict) {
            verdictMillis = millis();
            doubt();
            answersLate = false;
        } else if (hasStalled) {
            doubt();
        }
        if (change.hasSent() && !peer.hasSession() && state != State.UP) {
            wantedMillis = millis();
        }
        // A one-way session sends data all the time, which is no progress.
        if (change.hasReceived() || (change.hasSent() && !peer.hasSession())) {
            tries.progressed(millis());
        }
        Optional<Endpoint> fresh = peer.wanted().endpoints().stream()
                .filter(endpoint -> !known.contains(endpoint))
                .findFirst();
        switch (state) {
            case IDLE, SEARCHING, SILENT -> {
                if (peer.hasSession() && !hasCrossed()) {
                    connect();
                    keep(mayMove);
                } else {
                    seek(fresh, hasVerdict && !peer.isDead());
                }
            }
            case UP -> keep(mayMove);
            case MOVING -> move(Objects.requireNonNull(trial));
            case DORMANT -> rest(change, fresh, hasVerdict);
        }
        if (state != State.MOVING) {
            known = peer.wanted().endpoints();
            tried.retainAll(known);
        }
    }

    private void enter(State next) {
        if (state != next) {
            state = next;
            sinceMillis = millis();
            if (next == State.UP || next == State.MOVING) {
                upSinceMillis = Math.min(upSinceMillis, millis());
            } else {
                upSinceMillis = NEVER;
                doubt();
            }
        }
    }

    /** A dead member's tunnel has to show again that it carries packets. */
    private void doubt() {
        carriedMillis = LONG_AGO;
        probedMillis = LONG_AGO;
    }

    private boolean isWanted() {
        return peer.isOnDemand() ? millis() - wantedMillis < WANTED_MILLIS : !Peer.isJoining(peer.member());
    }

    private boolean hasCrossed() {
        return traffic.hasCrossed() && tries.areQuick();
    }

    /** IDLE, SEARCHING and SILENT. */
    private void seek(Optional<Endpoint> fresh, boolean isBack) {
        if (state == State.SILENT && !isBack) {
            fresh.ifPresentOrElse(this::restart, this::tryNext);
        } else if (!isWanted()) {
            enter(State.IDLE);
            isUnreached = false;
            if (!peer.present().hasHandshake() || !peer.isAt(peer.wanted().endpoints()::contains)) {
                peer.wanted().endpoint().ifPresent(this::point);
            }
        } else if (state != State.SEARCHING || isBack || fresh.isPresent()) {
            boolean mayBeUnderWay = state == State.IDLE;
            search(fresh.or(() -> isBack ? peer.wanted().endpoint() : Optional.empty()))
                    .ifPresent(this::point);
            if (mayBeUnderWay && !orders.points().containsKey(peer.key())) {
                tries.progressed(wantedMillis);
            }
        } else if (peer.isDead() && millis() - Math.max(sinceMillis, verdictMillis + ANSWER_MILLIS) >= ANSWER_MILLIS) {
            enter(State.SILENT);
            isUnreached = true;
            tries.endQuick();
        } else {
            isUnreached |= millis() >= relayMillis;
            tryNext();
        }
    }

    /** Begins a search, and returns where. */
    private Optional<Endpoint> search(Optional<Endpoint> preferred) {
        if (state != State.SEARCHING) {
            relayMillis = millis()
                    + ANSWER_MILLIS
                    + ENDPOINT_MILLIS * peer.wanted().endpoints().size();
        }
        Tries earlier = tries;
        tries = new Tries(peer.now().goesBefore(peer.key()), millis());
        // A new detour is tried at once, since the peer's handshakes may have come by a path that is one-way.
        if ((state == State.SEARCHING || traffic.hasCrossed())
                && peer.detour().filter(detour -> !known.contains(detour)).isEmpty()) {
            tries.follow(earlier);
        }
        enter(State.SEARCHING);
        isUnreached |= peer.needsRelay();
        orders.nudges().add(peer.key());
        Optional<Endpoint> first = peer.detour()
                .filter(TcpEndpoints::isOutgoing)
                .or(() -> Stream.of(
                                preferred.stream(),
                                peer
                                        .present()
                                        .endpoint()
                                        .filter(at -> !TcpEndpoints.isOutgoing(at) && !peer.isStranded())
                                        .stream(),
                                peer.wanted().endpoints().stream())
                        .flatMap(endpoints -> endpoints)
                        .filter(this::mayTry)
                        .findFirst())
                .or(peer.wanted()::endpoint)
                .or(peer.present()::endpoint);
        first.ifPresent(tried::add);
        return first;
    }

    /** Another VPN is the last resort. */
    private boolean mayTry(Endpoint endpoint) {
        return peer.hasRouteTo(endpoint) && !(tries.areQuick() && peer.shuns(endpoint));
    }

    private void tryNext() {
        Endpoint present = peer.present().endpoint().orElse(null);
        if (present == null) {
            peer.wanted().endpoint().ifPresent(this::point);
            return;
        }
        // In a split of a large mesh, recreating the peers of the other half would only add to the load.
        if (peer.isOnDemand() && !peer.member().status().isUndoubted()) {
            tries.endQuick();
        }
        boolean isAnswering = peer.present().receivedBytes() > 0 && millis() - receivedMillis < Tries.SLOW_MILLIS;
        boolean stays =
                isAnswering && tries.staysWithPeer(millis()) && peer.detour().isEmpty() && !peer.shuns(present);
        boolean isQuick = tries.areQuick();
        tries.take(() -> stays ? List.of(present) : candidates(present), present, isAnswering, millis())
                .ifPresent(next -> {
                    tried.add(next);
                    if (isQuick) {
                        restart(next);
                        orders.note(
                                Level.INFO,
                                "handshake.again",
                                "peers",
                                peer.wanted().label(),
                                "at",
                                next,
                                "cause",
                                "local");
                    } else {
                        point(next);
                    }
                });
    }

    /** A detour gets all quick tries, since it is known to lead there, and the other end may merely not be ready. */
    private List<Endpoint> candidates(Endpoint present) {
        if (peer.hasSession() || peer.wanted().endpoints().isEmpty()) {
            return List.of(present);
        }
        return peer.detour()
                .filter(detour -> tries.areQuick() || TcpEndpoints.isOutgoing(detour))
                .map(List::of)
                .orElseGet(() -> Stream.concat(
                                peer.wanted().endpoints().stream(),
                                roamed.stream().filter(at -> !peer.now().isDetour(at)))
                        .distinct()
                        .filter(this::mayTry)
                        .toList());
    }

    private void connect() {
        if (state != State.SEARCHING) {
            // Both ends may have begun this handshake.
            tries = new Tries(peer.now().goesBefore(peer.key()), millis());
        }
        enter(State.UP);
        // A dead member's agent may be back too, and is otherwise probed only rarely.
        wantsProbe |= peer.isDead();
        better = new BetterPath();
        wantedMillis = LONG_AGO;
        detours.knockFrom(millis() + ROUND_TRIP_MILLIS);
    }

    /** UP. */
    private void keep(boolean mayMove) {
        if (!peer.hasSession()) {
            seek(Optional.empty(), false);
        } else if (hasCrossed() && millis() - sinceMillis <= 2 * ROUND_TRIP_MILLIS) {
            search(Optional.empty());
        } else if (hasProvedDead()) {
            orders.note(
                    Level.WARN,
                    "tunnel.dead",
                    "peer",
                    peer.wanted().label(),
                    "cause",
                    "local",
                    "reason",
                    "its member is alive, and nothing comes back through its tunnel");
            isUnreached = true;
            renew(peer.detour());
        } else if (peer.isStranded() || isUnrenewed()) {
            renew(Optional.empty());
        } else if (peer.isDead() && traffic.unansweredMillis() >= (answersLate ? OVERDUE_MILLIS : ANSWER_MILLIS)) {
            enter(State.DORMANT);
            answersLate = true;
        } else {
            // A nested session also shows that the other end has found no direct path.
            isUnreached = peer.isAt(peer.now()::isNested) || peer.isAt(peer::shuns);
            if (!peer.isAt(peer.now()::isDetour)) {
                roamed = peer.present().endpoint();
                tried.clear();
            }
            probeIfDead();
            knockAtSuccessor();
            if (!followsDetour() && !(mayMove && (moves() || leavesDetour()))) {
                tried.addAll(detours.knock(peer, known, orders));
            }
        }
    }

    private boolean hasProvedDead() {
        boolean failsProbes =
                peer.now().snapshot().reach().silent().contains(peer.member().id());
        return peer.member().status().isUndoubted()
                && ((failsProbes && traffic.unheardMillis() >= UNHEARD_MILLIS)
                        || traffic.overdueMillis() >= OVERDUE_MILLIS);
    }

    /**
     * After the initiator's clock was set back, this end ignores its handshakes as replays. Recreating the peer forgets
     * the later timestamp. A session on demand that was last used before its renewal was due simply lapses.
     */
    private boolean isUnrenewed() {
        return peer.member().status().isUndoubted()
                && !peer.now().isClockBehind()
                && peer.sessionSeconds()
                        >= (peer.now().goesBefore(peer.key()) ? FIRST_UNRENEWED_SECONDS : SECOND_UNRENEWED_SECONDS)
                && traffic.unheardMillis() < (peer.isOnDemand() ? IN_USE_MILLIS / 2 : IN_USE_MILLIS);
    }

    /** Ends the session. Packets wait for the next one. */
    private void renew(Optional<Endpoint> preferred) {
        wantedMillis = millis();
        search(preferred).ifPresent(this::restart);
    }

    /** The machine refuses a nudge by ICMP, which needs no agent. */
    private void probeIfDead() {
        if (peer.isDead()
                && millis() - probedMillis >= (traffic.owesAnswer() ? ROUND_TRIP_MILLIS : PROBE_EVERY_MILLIS)) {
            probedMillis = millis();
            traffic.asked();
            orders.nudges().add(peer.key());
        }
    }

    /**
     * A new connection over TCP takes the session over, and a new relay takes it from the old one. Otherwise WireGuard
     * follows the other end, so the two need not agree.
     */
    private boolean followsDetour() {
        Optional<Endpoint> detour = peer.detour();
        if (peer.isAt(TcpEndpoints::isOutgoing)) {
            detour.or(peer.wanted()::endpoint).ifPresent(this::point);
        } else {
            detour.filter(to -> !known.contains(to) && (TcpEndpoints.isOutgoing(to) || peer.isAt(peer.now()::isNested)))
                    .ifPresent(this::point);
        }
        return orders.points().containsKey(peer.key());
    }

    /** A member that has replaced the tunnel's endpoint sends from the new one, which a NAT here would keep out. */
    private void knockAtSuccessor() {
        List<Endpoint> announced = peer.directEndpoints();
        if (peer.isAt(at -> !peer.now().isDetour(at) && known.contains(at) && !announced.contains(at))) {
            announced.stream()
                    .filter(at -> !known.contains(at) && Flow.isOuter(at) && peer.hasRouteTo(at))
                    .findFirst()
                    .ifPresent(at -> orders.knocks().put(peer.key(), List.of(at)));
        }
    }

    private boolean moves() {
        if (!peer.isAt(at -> !TcpEndpoints.isOverTcp(at))) {
            return false;
        }
        better.observe(
                peer.present(),
                peer.outsideSideVpns(),
                peer.own().endpoints(),
                peer.now().uplinks(),
                millis());
        better.doubt(peer.unproven());
        Optional<BetterPath.Move> due = better.take(millis());
        due.ifPresent(move -> {
            if (move.isTrial()) {
                begin(new Trial(move, 0));
            } else {
                ask(move.to());
                note("path.lost", move);
            }
        });
        return due.isPresent();
    }

    private boolean leavesDetour() {
        detours.takeTrial(peer, traffic, isUnreached).ifPresent(this::begin);
        return state == State.MOVING;
    }

    private void begin(Trial next) {
        trial = next;
        enter(State.MOVING);
    }

    private void note(String event, BetterPath.Move move, Object... more) {
        Stream<Object> ends = Stream.of("peer", peer.wanted().label(), "from", move.from(), "to", move.to());
        Stream<Object> source = Stream.of("source", move.source().getHostAddress());
        orders.note(
                Level.INFO,
                event,
                Stream.concat(Stream.concat(ends, source), Stream.of(more)).toArray());
    }

    /** MOVING. */
    private void move(Trial running) {
        BetterPath.Move move = running.move;
        if (millis() < running.endMillis()) {
            return;
        }
        switch (running.phase()) {
            case CLOSING -> {
                running.enter(Trial.Phase.ASKING);
                ask(move.to());
            }
            case ASKING -> {
                boolean isAnswered = running.isAnswered(peer.present());
                note("path.tried", move, "answered", isAnswered);
                if (isAnswered) {
                    better.answered();
                    running.enter(Trial.Phase.DRAINING);
                    // This end's last packets on the old path may have drawn the peer back.
                    orders.nudges().add(peer.key());
                } else {
                    endTrial(orders);
                }
            }
            case DRAINING -> endTrial(orders);
        }
    }

    /** Leaves the tunnel on a path that is known to work. */
    void endTrial(Orders out) {
        if (trial != null) {
            if (trial.phase() == Trial.Phase.ASKING) {
                out.points().put(peer.key(), trial.move.from());
            }
            out.nudges().add(peer.key());
            trial = null;
            enter(State.UP);
        }
    }

    /** DORMANT. */
    private void rest(Traffic.Change change, Optional<Endpoint> fresh, boolean hasVerdict) {
        if (!peer.hasSession()) {
            seek(fresh, !peer.isDead());
        } else if (!change.isHeard() && !peer.isDead() && millis() - receivedMillis < ROUND_TRIP_MILLIS) {
            // Recreating the peer amid its handshake would leave it with a session that only it has.
            orders.nudges().add(peer.key());
        } else if (fresh.isPresent() && !change.isHeard()) {
            renew(fresh);
        } else if (change.isHeard()) {
            enter(State.UP);
            followsDetour();
        } else if (hasVerdict) {
            orders.nudges().add(peer.key());
        } else if (peer.isStranded()
                || (peer.isDead() ? change.hasSentData() : millis() - verdictMillis >= ROUND_TRIP_MILLIS)) {
            renew(Optional.empty());
        }
    }

    /** The kernel wipes WireGuard's keys before a sleep, and goes on reporting the session. */
    void mayHaveSlept() {
        mayLackKeys = true;
    }

    /** This machine has other addresses now, which a peer that only listens would not notice. */
    void moved() {
        detours.knockAt(millis());
        if (mayLackKeys && (state == State.UP || state == State.SEARCHING) && !peer.isDead()) {
            // A handshake that was begun before the network was back would be repeated only after 5 s.
            renew(Optional.empty());
            return;
        }
        if (state == State.SEARCHING) {
            search(peer.wanted().endpoint()).ifPresent(this::point);
        } else if (state != State.IDLE) {
            orders.nudges().add(peer.key());
        }
        // wireguard-go goes on sending from the old address until an endpoint is set.
        peer.present().endpoint().ifPresent(at -> orders.points().putIfAbsent(peer.key(), at));
    }

    /** Packets to this endpoint were held back until now, so the tries that were made there say nothing. */
    void released(Endpoint endpoint) {
        if (known.contains(endpoint)) {
            detours.released(millis());
            if (state == State.SEARCHING && peer.present().receivedBytes() == 0) {
                renew(Optional.of(endpoint));
                // The other end has had its tries meanwhile.
                relayMillis = Math.min(relayMillis, millis() + ENDPOINT_MILLIS);
            }
        }
    }

    private void point(Endpoint endpoint) {
        if (!peer.isAt(endpoint::equals)) {
            orders.points().put(peer.key(), endpoint);
            if (state != State.IDLE) {
                orders.nudges().add(peer.key());
                orders.note(Level.INFO, "path.next", "peer", peer.wanted().label(), "to", endpoint);
            }
        }
    }

    private void restart(Endpoint endpoint) {
        orders.restarts().put(peer.key(), endpoint);
        orders.nudges().add(peer.key());
        traffic = new Traffic(0, 0, millis());
    }

    /** Access rules and firewalls drop a nudge in silence, so the control plane probes as well. */
    private void ask(Endpoint endpoint) {
        orders.points().put(peer.key(), endpoint);
        orders.nudges().add(peer.key());
        wantsProbe = true;
    }

    /** When the next step is due, apart from the regular ones. */
    long wakeMillis(long quickPollMillis) {
        long soon = millis() + quickPollMillis;
        return switch (state) {
            case IDLE, SILENT -> Long.MAX_VALUE;
            case SEARCHING -> tries.ageMillis(millis()) < EXPECTED_MILLIS ? soon : Long.MAX_VALUE;
            case UP ->
                traffic.mayCross() && millis() - sinceMillis < ROUND_TRIP_MILLIS
                        ? soon
                        : Math.max(soon, detours.knockMillis());
            case MOVING -> Objects.requireNonNull(trial).endMillis();
            case DORMANT -> peer.isDead() ? Long.MAX_VALUE : Math.max(soon, verdictMillis + ROUND_TRIP_MILLIS);
        };
    }

    /** Whether nothing that WireGuard may do next would need a prompt step. */
    boolean isAtRest() {
        return state == State.SILENT || (state == State.UP && !peer.isDead() && traffic.isAtRest());
    }

    State state() {
        return state;
    }

    Peer peer() {
        return peer;
    }

    Traffic traffic() {
        return traffic;
    }

    Optional<Trial> trial() {
        return Optional.ofNullable(trial);
    }

    boolean hasTried(Endpoint endpoint) {
        return tried.contains(endpoint);
    }

    boolean isNewSearch() {
        return state == State.SEARCHING && millis() - sinceMillis < LOSSY_SEARCH_MILLIS;
    }

    /** Whether it has had no direct session in time, so that a relay should carry it while the search goes on. */
    boolean isUnreached() {
        return isUnreached && (state != State.SILENT || isWanted());
    }

    /** Whether the control plane should probe the tunnel; for a dead member, whether it should leave it alone. */
    boolean isQuiet() {
        boolean needsRenewal = !peer.isOnDemand()
                && peer.sessionSeconds() >= RENEW_SECONDS
                && (peer.own().isMetered() || Metered.isAnnounced(peer.member().services()));
        return peer.hasSession() && (wantsProbe || needsRenewal || traffic.unansweredMillis() >= ANSWER_MILLIS);
    }

    /** Where the tunnel goes. An endpoint that is only on trial does not count. */
    Optional<Endpoint> endpoint(PeerState present) {
        return trial != null && trial.phase() == Trial.Phase.ASKING
                ? Optional.of(trial.move.from())
                : present.endpoint();
    }

    /** Corrects what WireGuard's state alone suggests: a session says little about a dead member. */
    TunnelState.Status shown(TunnelState.Status bySession, boolean isDead) {
        if (bySession != TunnelState.Status.UP) {
            return state == State.IDLE || (state == State.SILENT && !isWanted()) ? TunnelState.Status.IDLE : bySession;
        } else if (!isDead) {
            return bySession;
        } else if (state == State.DORMANT) {
            return traffic.unansweredMillis() >= WANTED_MILLIS ? TunnelState.Status.DOWN : TunnelState.Status.UNKNOWN;
        } else if (!peer.isDead() || !isHeardSinceVerdict || millis() - upSinceMillis < ANSWER_MILLIS) {
            // A machine that comes back answers a handshake before its agent has been heard.
            return TunnelState.Status.UNKNOWN;
        }
        return millis() - carriedMillis < CARRIED_MILLIS ? bySession : TunnelState.Status.UNCONFIRMED;
    }
}
