package dev.weft.chat.store;

import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Read-only queries about rooms. */
public interface RoomStore {
    /** All signed room changes, in the order they were stored. */
    List<byte[]> changes();

    /** The message numbers that are or were stored, per room and author. */
    List<Written> written();

    /** One message, as long as its text is kept. */
    Optional<StoredDirect> message(NodeId room, NodeId author, long number);

    /** The newest messages of a room, the newest first. */
    List<Place> newest(NodeId room, int limit);

    /** An author's messages with these numbers that were written in this period, the highest number first. */
    List<MessageId.Direct> within(NodeId room, NodeId author, Ranges.Range numbers, Room.Stay times, int limit);

    /** The messages of a room that a peer reports having stored. */
    Set<MessageId.Direct> storedBy(NodeId room, NodeId peer);

    /**
     * One author's message numbers in one room.
     *
     * @param lastTime the time of the message with the highest number
     */
    record Written(NodeId room, NodeId author, Ranges numbers, long lastTime) {}

    /** A message, and its hybrid time. */
    record Place(MessageId.Direct id, long time) {}
}
