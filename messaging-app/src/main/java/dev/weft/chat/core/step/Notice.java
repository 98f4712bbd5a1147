package dev.weft.chat.core.step;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Scope;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;

/** An event that a user interface may want to show immediately. */
public sealed interface Notice {
    /** A new item was stored. */
    record ItemAdded(ConversationItem item) implements Notice {}

    /** A direct message changed state; the details are in the store. */
    record DirectMoved(MessageId.Direct id) implements Notice {}

    /** A peer reports having stored this range of this chat's group messages. */
    record HeldElsewhere(NodeId peer, long first, long last) implements Notice {}

    /**
     * The user should be notified of new messages.
     *
     * @param with their conversation
     * @param count how many there are
     * @param isMention whether one of them mentions this machine
     * @param item the newest of the most important ones
     */
    record Notified(Scope with, int count, boolean isMention, ConversationItem item) implements Notice {}

    /** The state of a file offered by this message changed. */
    record FileMoved(MessageId message) implements Notice {}

    /** A conversation was marked as read up to a position. */
    record MarkedRead(Scope scope, Position upTo) implements Notice {}

    /** These messages are no longer unread, because they were shown or deleted. */
    record Shown(List<MessageId> messages) implements Notice {}

    /** The author's items numbered below {@code base} were pruned. */
    record Dropped(NodeId author, long base) implements Notice {}

    /** {@code ChatCore#view} changed: members, gaps or readiness. */
    record ViewChanged() implements Notice {}

    /** A message received a reaction, or a peer reported storing one of this chat's room messages. */
    record MessageMarked(MessageId message) implements Notice {}
}
