package dev.weft.chat.store;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Persists the conversation and the core's durable state. All failures are {@code StoreException}s. */
public interface ChatStore extends AutoCloseable {
    /** Loads the core's initial state. */
    StoredState load();

    /** Applies the writes in one atomic transaction that is durable on return. */
    void write(List<StoreWrite> writes);

    /** Like {@link #write}, but a power failure can lose the data until the next {@link #write}, which may be empty. */
    default void writeSoon(List<StoreWrite> writes) {
        write(writes);
    }

    Optional<Entry> entry(NodeId author, long sequence);

    /** One author's stored entries from {@code first} to {@code last} inclusive, in order. */
    List<Entry> entries(NodeId author, long first, long last, int maximum);

    /** The lowest sequence number among the author's entries stored at or after that time, by this machine's clock. */
    OptionalLong firstStoredSince(NodeId author, long wallMillis);

    /**
     * An incoming or outgoing direct message. Old ones keep only their id, sender, receiver, state, receipt and times.
     */
    Optional<StoredDirect> direct(MessageId.Direct id);

    Optional<ConversationItem> item(MessageId id);

    /** Direct and room messages whose ids lie in a range, inclusive, in the order of their ids. */
    List<ConversationItem.Direct> directsBetween(MessageId.Direct low, MessageId.Direct high, int limit);

    /**
     * A page of the conversation, oldest first: the items preceding {@code before} if given, else those following
     * {@code after} if given, else the newest.
     *
     * @param before exclusive
     * @param after exclusive
     */
    Page conversation(Scope scope, @Nullable Position before, @Nullable Position after, int limit);

    /** Items with a higher arrival number, in arrival order. */
    List<ConversationItem> arrivedAfter(long arrival, int limit);

    /** Messages with these words, the newest first. */
    default List<ConversationItem> search(String words, int limit) {
        return search(words, null, limit);
    }

    /** The same for those before a position, exclusive. */
    List<ConversationItem> search(String words, @Nullable Position before, int limit);

    /** What happened to a message, in order. */
    List<Evidence> evidence(MessageId message);

    /** The peers that report holding one of this chat's group messages, and since when. */
    List<StoreWrite.HeldElsewhere> heldElsewhere(long sequence);

    /** Membership changes seen between two times inclusive, by this machine's clock. */
    List<ConversationItem.Membership> memberships(long fromMillis, long toMillis, int limit);

    Unread unread();

    /** The newest messages whose text contains any of {@code parts}, sorted oldest first. */
    List<ConversationItem> containing(List<String> parts, int limit);

    /** The newest unread messages from others, sorted oldest first. */
    List<ConversationItem.Message> newestUnread(int limit);

    /** The position of the first unread message. */
    Optional<Position> firstUnread(Scope scope);

    /** Queries about rooms and the positions of their messages. */
    RoomStore rooms();

    @Override
    void close();

    /** A page, and whether there are more items in the requested direction. */
    record Page(List<ConversationItem> items, boolean hasMore) {
        /** The oldest of the items when going forward, else the newest. */
        public static Page of(List<ConversationItem> found, boolean isForward, int limit) {
            List<ConversationItem> items = found.stream()
                    .sorted(Comparator.comparing(ConversationItem::position))
                    .toList();
            int excess = Math.max(0, items.size() - limit);
            return new Page(
                    isForward ? items.subList(0, items.size() - excess) : items.subList(excess, items.size()),
                    excess > 0);
        }
    }

    /**
     * Unread message counts.
     *
     * @param group group messages
     * @param direct by peer: its messages, plus messages to it that have expired
     * @param givenUp by peer: only the expired messages
     */
    record Unread(long group, Map<NodeId, Long> direct, Map<NodeId, Long> givenUp) {}
}
