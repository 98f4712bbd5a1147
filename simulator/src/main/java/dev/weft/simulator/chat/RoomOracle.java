package dev.weft.simulator.chat;

import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.Scope;
import dev.weft.controlplane.identity.NodeId;
import java.util.HexFormat;
import java.util.Optional;

/** The present members of a room end with the same history, for the time in which both were in it. */
final class RoomOracle {
    private final ChatWorld world;

    RoomOracle(ChatWorld world) {
        this.world = world;
    }

    /** Runs once all is calm. */
    void check(ChatMachine machine, ChatMachine peer) {
        for (Room room : machine.core().rooms().all()) {
            if (room.isMember(machine.chatId()) && room.isMember(peer.chatId())) {
                ChatOracles.require(
                        peer.core().rooms().all().contains(room),
                        machine,
                        "has",
                        room,
                        "and",
                        peer,
                        "has",
                        peer.core().rooms().all());
                machine.messages().stream()
                        .filter(message -> Scope.with(room.id()).contains(message) && isHistory(message))
                        .filter(message ->
                                wasIn(room, machine.chatId(), message) && wasIn(room, peer.chatId(), message))
                        .forEach(message -> checkMessage(machine, peer, message));
            }
        }
    }

    /** The edits of a deleted message are gone from it. */
    private boolean isHistory(Message message) {
        return !message.content().isEdit() || !world.truth.isDeleted(world.truth.said(message));
    }

    /** An edit has the time of its target, and the time at which it was written. */
    static boolean wasIn(Room room, NodeId chatId, Message message) {
        return room.isIn(chatId, message.position().time())
                && (!message.content().isEdit()
                        || room.isIn(
                                chatId,
                                HexFormat.fromHexDigitsToLong(
                                        message.content().target().note())));
    }

    private void checkMessage(ChatMachine machine, ChatMachine peer, Message message) {
        Optional<String> there = peer.disk.item(message.id()).map(item -> ((Message) item).text());
        boolean isPruned = world.plan.isShort()
                && there.isEmpty()
                && world.truth.wasOnDisk(peer.chatId(), (MessageId.Direct) message.id());
        ChatOracles.require(
                isPruned || there.equals(Optional.of(message.text())),
                machine,
                "has",
                message.id(),
                message.text(),
                "in a room, where",
                peer,
                "has",
                there);
    }
}
