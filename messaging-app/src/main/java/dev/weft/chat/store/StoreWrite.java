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

/** One change of the store. All changes of a step are one transaction. */
public sealed interface StoreWrite {
    /** So that a store can have a switch over all of them. */
    enum Kind {
        START_NUMBER,
        PEER_KNOWN,
        MEMBER_KNOWN,
        ITEM_ADDED,
        DIRECT_MOVED,
        FEED_DROPPED,
        FORKED,
        HEAD_NAMED,
        HELD_ELSEWHERE,
        EVIDENCE_ADDED,
        MARKED_READ,
        OLD_DROPPED,
        PREFERRED,
        ROOM_CHANGED,
        PERSON_CLAIMED
    }

    Kind kind();

    /** The own start number. */
    record StartNumber(long number) implements StoreWrite {
        @Override
        public Kind kind() {
            return Kind.START_NUMBER;
        }
    }

    /**
     * A chat node, inserted or put in the place of what was known of it.
     *
     * @param chatId the key of this row
     * @param member who announced it
     * @param name what that one is called
     * @param isReplaced whether its member has announced another key since
     * @param highestStart the highest start number that it was seen with
     */
    record PeerKnown(
            NodeId chatId,
            PublicKey32 key,
            PublicKey32 seal,
            NodeId member,
            String name,
            boolean isReplaced,
            long highestStart)
            implements StoreWrite {
        @Override
        public Kind kind() {
            return Kind.PEER_KNOWN;
        }
    }

    /** A member as the agent told of it last, inserted or replaced by its id. */
    record MemberKnown(
            NodeId member,
            String name,
            MemberStatus status,
            String reason,
            String entry,
            @Nullable NodeId chatId) implements StoreWrite {
        @Override
        public Kind kind() {
            return Kind.MEMBER_KNOWN;
        }
    }

    /** A new item of any kind; no item with its {@link ConversationItem#key} or arrival is there. */
    record ItemAdded(ConversationItem item) implements StoreWrite {
        @Override
        public Kind kind() {
            return Kind.ITEM_ADDED;
        }
    }

    /** A direct message gets another state; the receipt only ever comes once. */
    record DirectMoved(MessageId.Direct id, DirectState state, String reason, byte @Nullable [] receipt)
            implements StoreWrite {
        @Override
        public Kind kind() {
            return Kind.DIRECT_MOVED;
        }
    }

    /** Of this author group messages with lower numbers go, with their evidence and marks; none will be taken again. */
    record FeedDropped(NodeId author, long base) implements StoreWrite {
        @Override
        public Kind kind() {
            return Kind.FEED_DROPPED;
        }
    }

    /**
     * An author signed two entries with one number: the other one, as proof. The first such proof of an author is kept.
     */
    record Forked(NodeId author, long sequence, byte[] otherWire) implements StoreWrite {
        @Override
        public Kind kind() {
            return Kind.FORKED;
        }
    }

    /**
     * An entry at that place builds on one of this author that is not here; replaces what was named of the author
     * before.
     */
    record HeadNamed(NodeId author, long sequence, Position at) implements StoreWrite {
        @Override
        public Kind kind() {
            return Kind.HEAD_NAMED;
        }
    }

    /**
     * A peer says, over that connection, that it has these of the own group messages on its disk. The ranges of one
     * peer do not overlap.
     */
    record HeldElsewhere(NodeId peer, long first, long last, long atMillis, long connection) implements StoreWrite {
        @Override
        public Kind kind() {
            return Kind.HELD_ELSEWHERE;
        }
    }

    record EvidenceAdded(Evidence evidence) implements StoreWrite {
        @Override
        public Kind kind() {
            return Kind.EVIDENCE_ADDED;
        }
    }

    /** Items of the scope up to there, as far as they are here now, count as read. */
    record MarkedRead(Scope scope, Position upTo) implements StoreWrite {
        @Override
        public Kind kind() {
            return Kind.MARKED_READ;
        }
    }

    /**
     * What is old goes: memberships and the texts, wires and evidence of direct messages that came before the first
     * time and are not open; their ids and receipts stay, so that none is ever taken as new, until the second time.
     */
    record OldDropped(long itemsBeforeMillis, long idsBeforeMillis) implements StoreWrite {
        @Override
        public Kind kind() {
            return Kind.OLD_DROPPED;
        }
    }

    /** The user wants to be told of other things than before. */
    record Preferred(Preferences preferences) implements StoreWrite {
        @Override
        public Kind kind() {
            return Kind.PREFERRED;
        }
    }

    /** A member signed who is in a room. */
    record RoomChanged(NodeId room, byte[] wire) implements StoreWrite {
        @Override
        public Kind kind() {
            return Kind.ROOM_CHANGED;
        }
    }

    /** A chat signed who uses its machine; replaces what it signed before. */
    record PersonClaimed(NodeId chatId, byte[] wire) implements StoreWrite {
        @Override
        public Kind kind() {
            return Kind.PERSON_CLAIMED;
        }
    }
}
