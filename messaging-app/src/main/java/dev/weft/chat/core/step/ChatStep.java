package dev.weft.chat.core.step;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Origin;
import dev.weft.chat.store.StoreWrite;
import java.util.List;
import java.util.Map;

/**
 * The effects that the core requests, in order: the writes, in one transaction that is durable on return unless the
 * step {@link #canWait}; then the sends and closes; then the notices. If the writes fail, nothing else may be done and
 * the core must be rebuilt from the store, because its state has already advanced.
 */
public record ChatStep(
        List<StoreWrite> writes, List<Outgoing> sends, List<Closing> closes, List<Notice> notices, List<LogLine> logs) {
    /** One frame for one connection, without the length prefix. */
    public record Outgoing(long connection, byte[] frame) {}

    /** A connection to close once its earlier frames have been written. */
    public record Closing(long connection, String reason) {}

    /**
     * One line of the log.
     *
     * @param isWarning whether it needs a person's attention
     * @param name the event's name
     * @param fields the event's details, in order
     */
    public record LogLine(boolean isWarning, String name, Map<String, Object> fields) {}

    /**
     * Whether the writes may be lost in a power failure: peers have all the data, and none was told that it is stored
     * here. The writes must reach the disk before anything else is written or sent.
     */
    public boolean canWait() {
        return sends.isEmpty() && writes.stream().allMatch(ChatStep::isElsewhere);
    }

    private static boolean isElsewhere(StoreWrite write) {
        return switch (write) {
            // A note of the age is lost only together with all that was dated after it.
            case StoreWrite.HeadNamed _, StoreWrite.HeldElsewhere _, StoreWrite.Aged _ -> true;
            case StoreWrite.ItemAdded added ->
                added.item() instanceof ConversationItem.Group group && group.origin() != Origin.WRITTEN;
            default -> false;
        };
    }

    public boolean isEmpty() {
        return writes.isEmpty() && sends.isEmpty() && closes.isEmpty() && notices.isEmpty() && logs.isEmpty();
    }
}
