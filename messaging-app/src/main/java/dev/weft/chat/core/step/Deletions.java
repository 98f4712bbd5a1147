package dev.weft.chat.core.step;

import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.text.Content;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;

/** Decides whether a stub, which has no signature, may stand in for a message. */
@FunctionalInterface
public interface Deletions {
    /**
     * The stored deletions on whose account the stub is accepted from this chat; none if it has to be refused.
     *
     * @param name how operations name the message
     */
    List<MessageId> backing(Content.Target name, NodeId author, String text, byte[] stub, NodeId from);
}
