package dev.weft.chat.store;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.DirectState;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Preferences;
import dev.weft.chat.conversation.Scope;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import org.jspecify.annotations.Nullable;

/** One change to the store. All changes of a step form one transaction. */
public sealed interface StoreWrite {
    /** This chat's start number. */
    record StartNumber(long number) implements StoreWrite {}

    /**
     * Inserts or replaces a chat node.
     *
     * @param chatId the key of this row
     * @param member the member that announced it
     * @param name that member's name
     * @param isReplaced whether its member has announced another key since
     * @param highestStart the highest start number seen from it
     * @param erases whether it announces that it erases deleted messages, which 0.8 does not
     */
    record PeerKnown(
            NodeId chatId,
            PublicKey32 key,
            PublicKey32 seal,
            NodeId member,
            String name,
            boolean isReplaced,
            long highestStart,
            boolean erases)
            implements StoreWrite {
        public PeerKnown with(boolean isNowReplaced, long newHighestStart) {
            return new PeerKnown(chatId, key, seal, member, name, isNowReplaced, newHighestStart, erases);
        }
    }

    /** Inserts or replaces, by id, the agent's latest report on a member. */
    record MemberKnown(
            NodeId member,
            String name,
            MemberStatus status,
            String reason,
            String entry,
            @Nullable NodeId chatId) implements StoreWrite {}

    /** Adds an item of any kind. Its {@link ConversationItem#key} and arrival number must be new. */
    record ItemAdded(ConversationItem item) implements StoreWrite {}

    /**
     * Replaces the text and the wire form of a stored message by those of its stub, and forgets who has its files. The
     * store keeps no trace of the former ones.
     */
    record Erased(MessageId id, String text, byte[] wire) implements StoreWrite {}

    /** Changes the state of a direct message; the receipt arrives only once. */
    record DirectMoved(MessageId.Direct id, DirectState state, String reason, byte @Nullable [] receipt)
            implements StoreWrite {}

    /**
     * Prunes the author's group messages below {@code base}, with their evidence and marks. They are never accepted
     * again.
     */
    record FeedDropped(NodeId author, long base) implements StoreWrite {
        public boolean covers(MessageId id) {
            return id instanceof MessageId.Group group && group.author().equals(author) && group.sequence() < base;
        }
    }

    /**
     * Records that an author signed two entries with the same number. Of the other entry only the hash is kept, since
     * its text may be deleted; only the first record per author counts.
     */
    record Forked(NodeId author, long sequence, byte[] otherHash) implements StoreWrite {}

    /**
     * The entry at position {@code at} refers to a missing entry by this author. Replaces the author's previously named
     * head.
     */
    record HeadNamed(NodeId author, long sequence, Position at) implements StoreWrite {}

    /**
     * A peer reported over that connection that it has stored this range of this chat's group messages. One peer's
     * ranges do not overlap.
     */
    record HeldElsewhere(NodeId peer, long first, long last, long atMillis, long connection) implements StoreWrite {}

    record EvidenceAdded(Evidence evidence) implements StoreWrite {}

    /** Marks the scope's currently stored items as read, up to that position. */
    record MarkedRead(Scope scope, Position upTo) implements StoreWrite {}

    /** Marks one message as read, or as unread again. */
    record Flagged(MessageId id, boolean isUnread) implements StoreWrite {}

    /**
     * Prunes data that arrived before {@code itemsBeforeMillis}: membership changes, and the texts, wire forms and
     * evidence of direct messages that are no longer pending. Ids and receipts are kept to detect duplicates, unless
     * they arrived before {@code idsBeforeMillis}.
     */
    record OldDropped(long itemsBeforeMillis, long idsBeforeMillis) implements StoreWrite {}

    /** Replaces the note of the {@link dev.weft.controlplane.time.AgeClock}. */
    record Aged(String note) implements StoreWrite {}

    /** The user's notification preferences changed. */
    record Preferred(Preferences preferences) implements StoreWrite {}

    /** Stores a room change signed by a member. */
    record RoomChanged(NodeId room, byte[] wire) implements StoreWrite {}

    /** Stores a chat's signed claim about who uses its machine, replacing its previous claim. */
    record PersonClaimed(NodeId chatId, byte[] wire) implements StoreWrite {}

    /**
     * Stores that a chat's machine was revoked, replacing an earlier such record. Both times are hybrid times.
     *
     * @param at when it was revoked
     * @param until what the chat was given up to then is lost; later than {@code at} if some of it was given in
     *     ignorance of the revocation
     */
    record Revoked(NodeId chatId, long at, long until) implements StoreWrite {}
}
