package dev.weft.simulator.scale.weft;

import java.util.List;

/** The message in a Weft datagram, excluding piggybacked entries. */
sealed interface WeftMessage {
    record Gossip(long digest) implements WeftMessage {}

    record Ping(long probeId, long digest) implements WeftMessage {}

    record Ack(long probeId, long digest) implements WeftMessage {}

    record PingRequest(long probeId, int target) implements WeftMessage {}

    record RelayedAck(long probeId, int target) implements WeftMessage {}

    record Nack(long probeId, int target) implements WeftMessage {}

    record Introduction() implements WeftMessage {}

    record Introduced(long digest) implements WeftMessage {}

    /** The digests of all buckets of the sender's ledger. Requests the heads in the buckets that differ. */
    record Buckets(long[] digests) implements WeftMessage {}

    /** The sender's heads for the authors from {@code first} on. Requests any later entries. */
    record Heads(int first, char[] heads) implements WeftMessage {}

    /** Asks for an author's entries after {@code sequence}. */
    record Want(int author, int sequence) implements WeftMessage {}

    /** Entries that were asked for. */
    record SyncEntries(long digest) implements WeftMessage {}

    /** A message and its piggybacked entries. */
    record Packet(WeftMessage message, List<Statement> entries) {}

    /** Returns the ledger digest in a gossip, ping or ack message; 0 for other messages. */
    static long digestOf(WeftMessage message) {
        if (message instanceof Gossip gossip) {
            return gossip.digest();
        }
        if (message instanceof Ping ping) {
            return ping.digest();
        }
        return message instanceof Ack ack ? ack.digest() : 0;
    }
}
