package dev.weft.chat.conversation;

import dev.weft.controlplane.identity.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A part of the conversation.
 *
 * @param kind which part
 * @param peer the peer or room of a direct scope; otherwise null
 */
public record Scope(Kind kind, @Nullable NodeId peer) {
    /** The whole conversation; {@link #GROUP} excludes direct and room messages. */
    public static final Scope ALL = new Scope(Kind.ALL, null);

    public static final Scope GROUP = new Scope(Kind.GROUP, null);

    /** The kinds of scope. */
    public enum Kind {
        ALL,
        GROUP,
        DIRECT
    }

    public Scope {
        if ((kind == Kind.DIRECT) != (peer != null)) {
            throw new IllegalArgumentException("a direct scope needs a peer");
        }
    }

    public static Scope with(NodeId peer) {
        return new Scope(Kind.DIRECT, peer);
    }

    /** The conversation that a message belongs to. */
    public static Scope of(ConversationItem item) {
        return item instanceof ConversationItem.Direct direct
                ? with(direct.message().peer())
                : GROUP;
    }

    /** The name that front ends use: {@code group}, the id of a peer or room, or empty for everything. */
    public String text() {
        return switch (kind) {
            case ALL -> "";
            case GROUP -> "group";
            case DIRECT -> String.valueOf(peer);
        };
    }

    /** Whether an item belongs to this scope. */
    public boolean contains(ConversationItem item) {
        return switch (kind) {
            case ALL -> true;
            case GROUP -> !(item instanceof ConversationItem.Direct);
            case DIRECT ->
                item instanceof ConversationItem.Direct direct
                        && direct.message().peer().equals(peer);
        };
    }
}
