package dev.weft.chat.core.attention;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Position;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** One conversation's new messages that are waiting for a notification. */
final class PendingNotification {
    /** The most messages kept; older ones are only counted. */
    static final int MAX_KEPT = 50;

    final long dueMillis;
    private final TreeMap<Position, Message> kept = new TreeMap<>();
    private int more;

    private record Message(ConversationItem.Message item, boolean isMention) {}

    PendingNotification(long dueMillis) {
        this.dueMillis = dueMillis;
    }

    void add(ConversationItem.Message item, boolean isMention) {
        kept.put(item.position(), new Message(item, isMention));
        if (kept.size() > MAX_KEPT) {
            kept.pollFirstEntry();
            more++;
        }
    }

    /** Removes the messages that were read. The user has then looked, so those that were only counted go too. */
    void read(Predicate<ConversationItem.Message> isRead) {
        if (kept.values().removeIf(message -> isRead.test(message.item()))) {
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
