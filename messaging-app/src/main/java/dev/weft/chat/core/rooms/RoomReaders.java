package dev.weft.chat.core.rooms;

import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.chat.conversation.Stubs;
import dev.weft.chat.core.frame.RoomMessage;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Deletions;
import dev.weft.chat.core.step.Peers;
import dev.weft.chat.text.Content;
import dev.weft.chat.text.ContentCodec;
import dev.weft.controlplane.identity.NodeId;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/** Decides who is given which message of a room. */
final class RoomReaders {
    private static final Pattern TIME = Pattern.compile("[0-9a-f]{16}");

    private final CoreContext context;
    private final Peers peers;
    private final RoomRegistry registry;
    private final Deletions deletions;

    RoomReaders(CoreContext context, Peers peers, RoomRegistry registry, Deletions deletions) {
        this.context = context;
        this.peers = peers;
        this.registry = registry;
        this.deletions = deletions;
    }

    /** A deletion is for all who may have its target, members or not. */
    boolean isFor(NodeId peer, StoredDirect message) {
        Room room = registry.get(message.to()).orElse(null);
        Content content = ContentCodec.decode(message.text());
        if (room == null || message.wire().length == 0) {
            return false;
        }
        if (content.kind() == Content.Kind.DELETION) {
            return room.isIn(peer, message.time()) || hasHandled(peer, content.target());
        }
        return registry.mayRead(room.id(), peer, message.time())
                && wasInAtWriting(room, peer, content)
                && (!Stubs.isStub(message.wire())
                        || (peers.erases(peer) && !backing(message).isEmpty()));
    }

    /** An edit has the time of its target, and notes when it was written. */
    private static boolean wasInAtWriting(Room room, NodeId chatId, Content content) {
        String note = content.target().note();
        return !content.isEdit()
                || !TIME.matcher(note).matches()
                || room.isIn(chatId, HexFormat.fromHexDigitsToLong(note));
    }

    /** It may have been given the message by a chat that had not yet heard of its removal. */
    private boolean hasHandled(NodeId peer, Content.Target target) {
        return !target.reference().contains("/")
                && context.store.evidence(MessageId.parse(target.reference())).stream()
                        .anyMatch(line -> peer.equals(line.peer()));
    }

    /** The deletions that a receiver needs before it accepts this message from here; none unless it is a stub. */
    List<MessageId> backing(StoredDirect message) {
        return Stubs.isStub(message.wire()) ? backing(RoomMessage.ofStored(message.wire()), context.self) : List.of();
    }

    private List<MessageId> backing(RoomMessage stub, NodeId from) {
        return Stubs.isErased(stub.text())
                ? deletions.backing(
                        new Content.Target("", stub.id().shortText()), stub.author(), stub.text(), stub.encode(), from)
                : List.of();
    }

    /**
     * Whether this chat takes the message from that peer. One that was written in ignorance of its author's removal may
     * have been shown to other members, so it is taken from any of them.
     */
    boolean isWanted(RoomMessage message, NodeId from) {
        Room room = registry.get(message.room()).orElse(null);
        if (room == null) {
            return false;
        }
        Content content = ContentCodec.decode(message.text());
        if (content.kind() == Content.Kind.DELETION && isHeld(content.target(), message)) {
            return true;
        }
        return room.isIn(context.self, message.time())
                && wasInAtWriting(room, context.self, content)
                && (room.isIn(message.author(), message.time())
                        || (room.isMember(from) && registry.wasNamed(room.id(), message.author())));
    }

    private boolean isHeld(Content.Target target, RoomMessage deletion) {
        return !target.reference().contains("/")
                && context.message(MessageId.parse(target.reference()))
                        .filter(held -> held.author().equals(deletion.author())
                                && Scope.of(held).equals(Scope.with(deletion.room()))
                                && !held.isErased())
                        .isPresent();
    }

    /** Whether it has its author's signature, or is a stub that a deletion backs. */
    boolean isGenuine(RoomMessage message, byte[] wire, NodeId from) {
        return Stubs.isStub(wire)
                ? !backing(message, from).isEmpty()
                : message.isGenuine(context.crypto, context.config.network());
    }
}
