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

    final BetterPath.Move move;
    private Phase phase = Phase.CLOSING;
    private long endMillis = Long.MAX_VALUE;
    private long receivedBytes;

    Trial(BetterPath.Move move) {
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
            endMillis = nowMillis + phase.millis;
            receivedBytes = peer.receivedBytes();
        }
    }

    /** The answer may come from another of the peer's addresses than the one that was asked. */
    boolean isAnswered(PeerState peer) {
        return peer.receivedBytes() > receivedBytes
                && (move.from().equals(move.to()) || !peer.endpoint().equals(Optional.of(move.from())));
    }
}
