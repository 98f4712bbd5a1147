package dev.weft.chat.core.attention;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Position;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;

/** One conversation's new messages that are waiting for a notification. */
final class PendingNotification {
    /** The most messages kept; older ones are only counted. */
    static final int MAX_KEPT = 50;

    final long dueMillis;
    private final TreeMap<Position, Message> kept = new TreeMap<>();
    private int more;

    private record Message(ConversationItem item, boolean isMention) {}

    PendingNotification(long dueMillis) {
        this.dueMillis = dueMillis;
    }

    void add(ConversationItem item, boolean isMention) {
        kept.put(item.position(), new Message(item, isMention));
        if (kept.size() > MAX_KEPT) {
            kept.pollFirstEntry();
            more++;
        }
    }

    /** Removes the messages read up to a position; those that were only counted come before the kept ones. */
    void read(Position upTo) {
        if (!kept.headMap(upTo, true).isEmpty()) {
            kept.headMap(upTo, true).clear();
            more = 0;
        }
    }

    int count() {
        return kept.isEmpty() ? 0 : kept.size() + more;
    }

    boolean hasMention() {
        return kept.values().stream().anyMatch(Message::isMention);
    }

    /** The newest message that mentions this machine, or else the newest message. */
    Optional<ConversationItem> foremost() {
        return kept.values().stream()
                .max(Comparator.comparing(Message::isMention)
                        .thenComparing(message -> message.item().position()))
                .map(Message::item);
    }
}
