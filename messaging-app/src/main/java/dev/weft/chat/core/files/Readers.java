package dev.weft.chat.core.files;

import dev.weft.controlplane.identity.NodeId;

/** Knows who may read direct messages and rooms. */
@FunctionalInterface
public interface Readers {
    /** Whether a chat may read what was written at the given hybrid time in the conversation with a chat or a room. */
    boolean mayRead(NodeId with, NodeId reader, long time);
}
