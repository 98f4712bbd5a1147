package dev.weft.chat.core.files;

import dev.weft.controlplane.identity.NodeId;

/** Knows who is in which room. */
@FunctionalInterface
public interface RoomReaders {
    /** Whether a member may read the room's messages written at the given hybrid time. */
    boolean mayRead(NodeId room, NodeId member, long time);
}
