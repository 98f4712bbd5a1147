package dev.weft.chat.store;

import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Preferences;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state that the core loads at startup.
 *
 * @param startNumber the last value written; 0 in a new store
 * @param lastTime the highest hybrid time of any item
 * @param lastArrival the highest arrival number of any item, including pruned ones
 * @param peers all known chat nodes
 * @param members all known members
 * @param feeds one for each author whose entries are held, were held, or were referred to
 * @param open outgoing direct messages that are queued, sent or unknown, in the order they were written
 * @param askable the newest outgoing direct messages that have expired, at most {@link #MAX_ASKABLE}
 * @param heldElsewhere which of this chat's group messages each peer reports holding
 * @param preferences the user's notification preferences
 * @param claims each chat's latest signed claim about who uses its machine
 * @param revoked the chats whose machines were revoked
 * @param ageNote of the last {@link StoreWrite.Aged}; empty if there was none
 */
public record StoredState(
        long startNumber,
        long lastTime,
        long lastArrival,
        List<StoreWrite.PeerKnown> peers,
        List<StoreWrite.MemberKnown> members,
        List<FeedState> feeds,
        List<StoredDirect> open,
        List<StoredDirect> askable,
        Map<NodeId, Ranges> heldElsewhere,
        Preferences preferences,
        List<byte[]> claims,
        List<StoreWrite.Revoked> revoked,
        String ageNote) {
    public static final int MAX_ASKABLE = 256;

    /**
     * The stored part of one author's feed.
     *
     * @param base lower numbers were pruned; initially 1
     * @param held the stored sequence numbers
     * @param isForked whether there is proof that the author signed two entries with the same number
     * @param named the number of the last {@link StoreWrite.HeadNamed}; 0 when there is none
     * @param namedAt its position; null when there is none
     */
    public record FeedState(
            NodeId author,
            long base,
            Ranges held,
            boolean isForked,
            long named,
            @Nullable Position namedAt) {}
}
