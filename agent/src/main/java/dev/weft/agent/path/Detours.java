package dev.weft.agent.path;

import dev.weft.controlplane.DirectSign;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.invite.Contact;
import java.util.List;
import java.util.Optional;

/** Decides how and when one working tunnel tries to leave a relay, TCP or another VPN: by a knock, or by a trial. */
final class Detours {
    static final int MAX_KNOCKS_AT_ONCE = 8;
    private static final long FIRST_KNOCKS_MILLIS = 5_000;
    private static final int FIRST_KNOCKS = 12;

    /** Shorter than the 30 s for which NATs keep an unanswered mapping, so the two ends need not knock together. */
    static final long KNOCK_MILLIS = 20_000;

    /** With less traffic, there are pauses in which a knock succeeds, unless the round trip is long. */
    private static final long BUSY_BYTES_PER_SECOND = 2_000;

    private static final long LONG_ROUND_TRIP_MILLIS = 300;

    private WayOut outOfRelay = new WayOut();
    private final WayOut outOfVpn = new WayOut();
    private int knocks;
    private long knockMillis;

    /** Begins again with the frequent knocks. */
    void knockFrom(long millis) {
        knocks = 0;
        knockAt(millis);
    }

    void knockAt(long millis) {
        knockMillis = millis;
    }

    long knockMillis() {
        return knockMillis;
    }

    /** The knocks and trials so far were held back, and say nothing. */
    void released(long nowMillis) {
        outOfRelay = new WayOut();
        knockAt(nowMillis);
    }

    /**
     * One packet of the session goes to each direct endpoint, which opens this machine's NAT. If it arrives, both
     * WireGuards follow it. A lost packet would make the tunnel to a dead member look silent.
     *
     * @param known the peer's endpoints at the last step
     * @return where it knocks now
     */
    List<Endpoint> knock(Peer peer, List<Endpoint> known, Orders orders) {
        long millis = peer.now().millis();
        // Only a running agent takes TCP, whatever a coordinator has said before it went away.
        if (!peer.isAt(peer.now()::isDetour) || (peer.isDead() && !peer.isAt(TcpEndpoints::isOutgoing))) {
            knockFrom(millis + FIRST_KNOCKS_MILLIS);
        } else if ((millis >= knockMillis || !known.containsAll(peer.directEndpoints()))
                && orders.knocks().size() < MAX_KNOCKS_AT_ONCE) {
            knocks = Math.min(FIRST_KNOCKS, knocks + 1);
            knockAt(millis + (knocks < FIRST_KNOCKS ? FIRST_KNOCKS_MILLIS : KNOCK_MILLIS));
            List<Endpoint> routed = peer.directEndpoints().stream()
                    .filter(at -> peer.now().uplinks().isRouted(at.address())
                            && !peer.now().isInSideVpn(at))
                    .toList();
            orders.knocks().put(peer.key(), routed);
            return routed;
        }
        return List.of();
    }

    /** The trial that is due, which then counts as made. */
    Optional<Trial> takeTrial(Peer peer, Traffic traffic, boolean isUnreached) {
        return leaveRelay(peer, traffic).or(() -> leaveSideVpn(peer, isUnreached));
    }

    /**
     * Every relayed packet undoes a knock, so a busy tunnel needs a trial. Most relayed pairs have no direct path, and
     * must not be stalled, so that takes a sign of one.
     */
    private Optional<Trial> leaveRelay(Peer peer, Traffic traffic) {
        DirectSign sign =
                peer.now().snapshot().reach().directSigns().get(peer.member().id());
        if (sign == null) {
            outOfRelay = new WayOut();
            return Optional.empty();
        }
        List<Endpoint> targets = peer.directEndpoints().stream()
                .filter(at ->
                        sign.addresses().contains(at.address()) && !peer.now().isInSideVpn(at))
                .toList();
        boolean undoesKnocks =
                traffic.bytesPerSecond() >= BUSY_BYTES_PER_SECOND || sign.relayedMillis() >= LONG_ROUND_TRIP_MILLIS;
        // A trial closes the relay's path, by which the peer may be repeating a handshake that it has cut short.
        return peer.isAt(peer.now()::isNested) && undoesKnocks && !traffic.mayCross() && !traffic.hasCrossed()
                ? trial(peer, outOfRelay, targets, sign.relayedMillis())
                : Optional.empty();
    }

    /** For the relay or, while there is none, for a public endpoint. */
    private Optional<Trial> leaveSideVpn(Peer peer, boolean isUnreached) {
        if (peer.isDead() || !peer.isAt(peer.now()::isInSideVpn)) {
            return Optional.empty();
        }
        List<Endpoint> targets = isUnreached
                ? peer.detour().stream().toList()
                : peer.outsideSideVpns().stream()
                        .filter(at -> !Contact.isPrivate(at))
                        .toList();
        // A relay is known to lead there, so a long wait for its answer stalls nothing.
        return trial(peer, outOfVpn, targets, isUnreached ? Trial.MAX_ROUND_TRIP_MILLIS : 0);
    }

    private static Optional<Trial> trial(Peer peer, WayOut way, List<Endpoint> targets, long roundTripMillis) {
        Endpoint from = peer.present().endpoint().orElseThrow();
        return way.take(targets, peer.now().millis())
                .flatMap(to -> peer.now()
                        .uplinks()
                        .anySourceTo(to.address())
                        .map(own -> new Trial(new BetterPath.Move(from, to, own, true), roundTripMillis)));
    }
}
