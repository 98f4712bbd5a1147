package dev.weft.chat.conversation;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A direct message as stored by its sender or receiver, or a room message. A room message is addressed to the room and
 * has no delivery state of its own, because it has many receivers.
 *
 * @param id chosen by the sender
 * @param from chat id of the sender
 * @param to chat id of the receiver, or id of the room
 * @param isOutgoing whether this node wrote it
 * @param time hybrid time, by the sender
 * @param writtenAtMillis when it was written, by the sender's clock
 * @param storedAtMillis when it was stored here, by this machine's clock
 * @param expiresAtMillis when delivery is abandoned, by the sender's clock; 0 for an incoming message
 * @param text the plaintext
 * @param wire the sealed and signed form, exactly as it goes over the wire; once erased, its hash, or in a room its
 *     stub
 * @param state the delivery state; always delivered for an incoming message
 * @param reason explains the state to the user
 * @param receipt the receipt received or issued for it; null when there is none
 * @param number its sequence number among its author's messages in the room, from 1; 0 for a direct message
 */
public record StoredDirect(
        MessageId.Direct id,
        NodeId from,
        NodeId to,
        boolean isOutgoing,
        long time,
        long writtenAtMillis,
        long storedAtMillis,
        long expiresAtMillis,
        String text,
        byte[] wire,
        DirectState state,
        String reason,
        byte @Nullable [] receipt,
        long number) {
    public boolean isToRoom() {
        return number > 0;
    }

    /** The other party of the conversation, or the room. */
    public NodeId peer() {
        return isOutgoing || isToRoom() ? to : from;
    }

    public Position position() {
        return new Position(time, from, isToRoom() ? number : id.high() >>> 1);
    }

    /** The hash that a receipt names. No sealed message is as short as a hash. */
    public byte[] wireHash() {
        return wire.length == Entry.HASH_BYTES ? wire : Hashes.sha256(wire);
    }

    /** With what is left after an erasure. */
    public StoredDirect erased(String newText, byte[] newWire) {
        return with(newText, newWire, state, reason, receipt);
    }

    public StoredDirect moved(DirectState newState, String newReason, byte @Nullable [] newReceipt) {
        return with(text, wire, newState, newReason, newReceipt);
    }

    private StoredDirect with(
            String newText, byte[] newWire, DirectState newState, String newReason, byte @Nullable [] newReceipt) {
        return new StoredDirect(
                id,
                from,
                to,
                isOutgoing,
                time,
                writtenAtMillis,
                storedAtMillis,
                expiresAtMillis,
                newText,
                newWire,
                newState,
                newReason,
                newReceipt,
                number);
    }
}
