package dev.weft.controlplane.nodeplane.core;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import dev.weft.controlplane.time.Moment;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Moves to a new session when this machine may have been restored from a snapshot with its memory. Its counter has then
 * gone back, so it would use keys and nonces again, and peers would silently drop its datagrams as replays.
 *
 * <p>A jump of the clocks shows that before anything is sealed. If they go on from the snapshot, the sign is a peer
 * that answers introductions, which have no counter, but no pings. Both signs have harmless causes too, and a needless
 * renewal costs only a new key and a long ping for each peer.
 */
final class SessionRenewal {
    /** More than lies between the readings of the two clocks. */
    private static final long MAX_CLOCK_STEP_MILLIS = 1_000;

    /** More than a busy machine is usually late. */
    private static final long MAX_LATE_MILLIS = 5_000;

    /** Further pings rule out mere loss. The detector sends none once a helper has reached the peer. */
    private static final int MAX_PINGS = 4;

    private static final long PING_PERIOD_MILLIS = 200;

    private final CoreClock clock;
    private final Ledger ledger;
    private final SealedDatagrams sealed;
    private final Transmitter transmitter;
    private final Outbox outbox;
    private final RandomGenerator random;
    private @Nullable NodeId silentPeer;
    private int pings;
    private long checkAt = Long.MAX_VALUE;

    SessionRenewal(
            CoreClock clock,
            Ledger ledger,
            SealedDatagrams sealed,
            Transmitter transmitter,
            Outbox outbox,
            RandomGenerator random) {
        this.clock = clock;
        this.ledger = ledger;
        this.sealed = sealed;
        this.transmitter = transmitter;
        this.outbox = outbox;
        this.random = random;
    }

    /**
     * Sets the core's clock, and renews the session if the time has jumped.
     *
     * @param dueMillis when the core wanted to be woken, which tells a gap from an idle time
     */
    void setTime(Moment at, LongSupplier dueMillis) {
        long passedMillis = at.millis() - clock.millis();
        boolean hasJumped = sealed.hasSession()
                && (Math.abs(at.wallMillis() - clock.wallMillis() - passedMillis) > MAX_CLOCK_STEP_MILLIS
                        || (passedMillis > MAX_LATE_MILLIS && dueMillis.getAsLong() < at.millis() - MAX_LATE_MILLIS));
        clock.set(at);
        if (hasJumped) {
            renew("clock-jumped");
        }
    }

    /** A peer has answered an introduction, so the path to it works in both directions. */
    void introduced(NodeId peer) {
        if (silentPeer == null && sealed.shortForm().awaitsAnswer(peer)) {
            silentPeer = peer;
            pings = 0;
            checkAt = clock.millis() + PING_PERIOD_MILLIS;
        }
    }

    void acknowledged(NodeId peer) {
        if (peer.equals(silentPeer)) {
            stopWaiting();
        }
    }

    long nextWakeMillis() {
        return checkAt;
    }

    void wake(long now) {
        NodeId peer = silentPeer;
        if (peer == null || now < checkAt) {
            return;
        }
        if (!sealed.shortForm().awaitsAnswer(peer)) {
            // The session has ended meanwhile.
            stopWaiting();
        } else if (pings++ < MAX_PINGS) {
            checkAt = now + PING_PERIOD_MILLIS;
            transmitter.send(peer, Packet.of(new Ping(random.nextLong() >>> 1, Ping.NO_DIGEST), List.of()), now);
        } else {
            stopWaiting();
            renew("pings-ignored");
        }
    }

    private void stopWaiting() {
        silentPeer = null;
        checkAt = Long.MAX_VALUE;
    }

    private void renew(String reason) {
        sealed.renewSession(ledger.feeds().headSequence(sealed.self()));
        outbox.count("sessions.renewed");
        outbox.log("session.renewed", "reason", reason);
    }
}
