package dev.weft.chat.core.rooms;

import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.frame.PairSealing;
import dev.weft.chat.core.frame.RoomFrame;
import dev.weft.chat.core.frame.RoomFrameCodec;
import dev.weft.chat.core.frame.RoomMessage;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.Connections;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Peers;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Seals outgoing room frames, opens incoming ones, and tells other members which messages are stored here. */
final class RoomTransport {
    /** The author is told at once that a message is stored here; other members are told in a batch after this delay. */
    static final long REPORT_MILLIS = 500;

    private final CoreContext context;
    private final Peers peers;
    private final Connections connections;
    private final RoomRegistry book;
    /** By the peer's key. */
    private final Map<PublicKey32, Optional<PairSealing>> pairs = new HashMap<>();

    /** By room: messages reported only to their authors so far. */
    private final Map<NodeId, List<RoomMessage>> unreported = new TreeMap<>();

    private long reportAtMillis = Long.MAX_VALUE;

    RoomTransport(CoreContext context, Peers peers, Connections connections, RoomRegistry book) {
        this.context = context;
        this.peers = peers;
        this.connections = connections;
        this.book = book;
    }

    private Optional<PairSealing> pair(NodeId peer) {
        return peers.get(peer)
                .flatMap(known -> pairs.computeIfAbsent(
                        known.seal(), seal -> PairSealing.between(context.crypto, context.identity, peer, seal)));
    }

    void send(Connection to, RoomFrame frame) {
        pair(to.peer)
                .map(pair -> pair.seal(RoomFrameCodec.encode(frame), context.random))
                .ifPresent(bytes -> context.send(to, new Frame.Sealed(bytes)));
    }

    /** Empty if that peer did not seal the frame for this chat, or if the frame is from a newer version. */
    Optional<RoomFrame> open(Connection from, byte[] sealed) throws MalformedException {
        Optional<byte[]> plain = pair(from.peer).flatMap(pair -> pair.open(sealed));
        if (plain.isEmpty()) {
            context.counters.count("rooms.cannot-open");
            return Optional.empty();
        }
        return RoomFrameCodec.decode(plain.get());
    }

    /** Reports a message as stored. It reaches the disk before this step's frames are sent. */
    void stored(RoomMessage message, Moment now) {
        connections
                .to(message.author())
                .ifPresent(author -> send(author, new RoomFrame.Has(message.room(), List.of(message.id()))));
        unreported.computeIfAbsent(message.room(), room -> new ArrayList<>()).add(message);
        reportAtMillis = Math.min(reportAtMillis, now.millis() + REPORT_MILLIS);
    }

    void report(Moment now) {
        if (now.millis() < reportAtMillis) {
            return;
        }
        reportAtMillis = Long.MAX_VALUE;
        unreported.forEach((id, messages) -> book.get(id)
                .ifPresent(room -> connections.all().stream()
                        .filter(connection -> room.isMember(connection.peer))
                        .forEach(connection -> report(connection, room, messages))));
        unreported.clear();
    }

    private void report(Connection to, Room room, List<RoomMessage> messages) {
        List<MessageId.Direct> ids = messages.stream()
                .filter(message -> !message.author().equals(to.peer) && room.isIn(to.peer, message.time()))
                .map(RoomMessage::id)
                .toList();
        if (!ids.isEmpty()) {
            send(to, new RoomFrame.Has(room.id(), ids));
        }
    }

    long nextWakeMillis() {
        return reportAtMillis;
    }
}
