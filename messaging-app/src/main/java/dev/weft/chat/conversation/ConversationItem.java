package dev.weft.chat.conversation;

import dev.weft.chat.text.Content;
import dev.weft.chat.text.ContentCodec;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/** An item that is stored and shown in the conversation. Gaps are not stored: see {@link ChatView#gaps}. */
public sealed interface ConversationItem {
    Position position();

    /** The order in which items were stored on this node, counting from 1. */
    long arrival();

    /** A key that no other item has. */
    String key();

    /** An item that a user wrote. */
    sealed interface Message extends ConversationItem {
        MessageId id();

        /** As it was signed, unless it was erased; see {@link #content}. */
        String text();

        /** By its author's clock. */
        long writtenAtMillis();

        boolean isUnread();

        default NodeId author() {
            return position().author();
        }

        /** How an operation names this message. */
        default Content.Target asTarget(String authorName) {
            return new Content.Target(authorName, id().shortText());
        }

        /** Whether it was deleted, and only its {@link Stubs stub} is left. */
        default boolean isErased() {
            return Stubs.isErased(text());
        }

        default Content content() {
            return ContentCodec.decode(text());
        }
    }

    /**
     * A message to everyone.
     *
     * @param entry as its author signed it, or its stub; verified before it was stored
     * @param text the message text
     * @param writtenAtMillis by its author's clock
     * @param storedAtMillis when it was stored here, by this machine's clock
     * @param origin how it arrived
     * @param from chat id of the peer it came from; this node's own when it was written here
     * @param connection number of the connection it came over; 0 when it was written here
     * @param isUnread whether it is still unread here
     */
    record Group(
            long arrival,
            Entry entry,
            String text,
            long writtenAtMillis,
            long storedAtMillis,
            Origin origin,
            NodeId from,
            long connection,
            boolean isUnread)
            implements Message {
        /** How far a live message's clock may be off before that is shown. */
        private static final long TOLERATED_MILLIS = 5 * 60 * 1000L;

        @Override
        public MessageId.Group id() {
            return new MessageId.Group(entry.author(), entry.sequence());
        }

        @Override
        public Position position() {
            return positionOf(entry);
        }

        /** The messages that its author had seen and not referenced before, including any that are missing here. */
        public List<MessageId.Group> parents() {
            return GroupBody.ofStored(entry).parents().stream()
                    .filter(parent -> !parent.author().equals(entry.author()))
                    .map(parent -> new MessageId.Group(parent.author(), parent.sequence()))
                    .toList();
        }

        @Override
        public Content.Target asTarget(String authorName) {
            return targetOf(entry, authorName);
        }

        /** How an operation names the message in an entry. */
        public static Content.Target targetOf(Entry entry, String authorName) {
            return new Content.Target(
                    authorName,
                    new MessageId.Group(entry.author(), entry.sequence()).shortText(),
                    OptionalLong.of(Original.of(entry).shortHash()));
        }

        /** With what is left after an erasure. */
        public Group erased(String newText, Entry stub) {
            return new Group(
                    arrival, stub, newText, writtenAtMillis, storedAtMillis, origin, from, connection, isUnread);
        }

        public static Position positionOf(Entry entry) {
            return new Position(entry.time(), entry.author(), entry.sequence());
        }

        @Override
        public String key() {
            return id().toString();
        }

        /**
         * An estimate of how far the author's clock is ahead of this machine's (negative: behind); 0 when it is not
         * worth showing. A recovered message may simply be old.
         */
        public long clockOffMillis() {
            long off = writtenAtMillis - storedAtMillis;
            return off > TOLERATED_MILLIS || (off < -TOLERATED_MILLIS && origin == Origin.LIVE) ? off : 0;
        }
    }

    /**
     * A direct message.
     *
     * @param message the stored message
     * @param isUnread whether it is still unread here
     */
    record Direct(long arrival, StoredDirect message, boolean isUnread) implements Message {
        @Override
        public MessageId.Direct id() {
            return message.id();
        }

        @Override
        public String text() {
            return message.text();
        }

        @Override
        public long writtenAtMillis() {
            return message.writtenAtMillis();
        }

        @Override
        public Position position() {
            return message.position();
        }

        @Override
        public String key() {
            return message.id().toString();
        }
    }

    /**
     * A change in a member's status.
     *
     * @param atMillis when this machine heard of it, by its clock
     * @param member node id in the mesh
     * @param name the member's name
     * @param change what happened
     * @param reason the agent's explanation
     * @param entry the agent's reference to the entry that records the change
     */
    record Membership(
            Position position,
            long arrival,
            long atMillis,
            NodeId member,
            String name,
            Change change,
            String reason,
            String entry)
            implements ConversationItem {
        @Override
        public String key() {
            return "membership-" + arrival;
        }
    }

    /** The kinds of membership change. */
    enum Change {
        JOINED,
        LEFT,
        FAILED,
        BACK,
        REVOKED,
        /** The member has a new chat key because its chat was reinstalled. */
        REPLACED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
