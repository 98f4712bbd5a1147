package dev.weft.agent.path;

import dev.weft.agent.wireguard.PeerState;
import java.util.Optional;

/**
 * One attempt to move a working tunnel. WireGuard follows every packet, so the {@link MoveTable} closes the old path
 * meanwhile.
 */
final class Trial {
    enum Phase {
        /** What has passed the filter but is not decrypted yet would undo the move, and pass for an answer. */
        CLOSING(20),

        /** The tunnel stalls for this long if the new path is closed. */
        ASKING(400),

        /** The peer has answered, but packets are still under way on the old path. */
        DRAINING(800);

        private final long millis;

        Phase(long millis) {
            this.millis = millis;
        }
    }

    /** With more, the answer would come after the rules of the {@link MoveTable} have expired. */
    static final long MAX_ROUND_TRIP_MILLIS = 4_000;

    final BetterPath.Move move;
    private final long roundTripMillis;
    private Phase phase = Phase.CLOSING;
    private long endMillis = Long.MAX_VALUE;
    private long receivedBytes;

    /** @param roundTripMillis of the old path, if the new one may be nearly as long; 0 for a LAN */
    Trial(BetterPath.Move move, long roundTripMillis) {
        this.roundTripMillis = Math.min(roundTripMillis, MAX_ROUND_TRIP_MILLIS);
        this.move = move;
    }

    Phase phase() {
        return phase;
    }

    long endMillis() {
        return endMillis;
    }

    void enter(Phase next) {
        phase = next;
        endMillis = Long.MAX_VALUE;
    }

    /** A phase begins when its orders are carried out, which takes longer than the phase on a slow machine. */
    void carriedOut(PeerState peer, long nowMillis) {
        if (endMillis == Long.MAX_VALUE) {
            endMillis = nowMillis + phase.millis + (phase == Phase.ASKING ? roundTripMillis : 0);
            receivedBytes = peer.receivedBytes();
        }
    }

    /** The answer may come from another of the peer's addresses than the one that was asked. */
    boolean isAnswered(PeerState peer) {
        return peer.receivedBytes() > receivedBytes
                && (move.from().equals(move.to()) || !peer.endpoint().equals(Optional.of(move.from())));
    }
}
