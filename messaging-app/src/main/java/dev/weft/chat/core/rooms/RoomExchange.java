package dev.weft.chat.core.rooms;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.chat.core.frame.RoomChange;
import dev.weft.chat.core.frame.RoomFrame;
import dev.weft.chat.core.frame.RoomFrameCodec;
import dev.weft.chat.core.frame.RoomMessage;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.Connections;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.store.RoomStore;
import dev.weft.chat.text.Content;
import dev.weft.chat.text.ContentCodec;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Synchronizes rooms between their members. On connecting, and after each membership change, both sides send their
 * state; each then sends whatever the other lacks and is allowed to see.
 */
final class RoomExchange {
    /** Above this many ids, all of a room's marks are fetched in one query. */
    private static final int FEW = 16;

    private static final long NO_HASH = 0;

    /** The newest deletions that are examined for a chat that has been out of a room. */
    private static final int MAX_DELETIONS = 1_000;

    private final CoreContext context;
    private final Connections connections;
    private final RoomRegistry registry;
    private final RoomLog log;
    private final RoomPulls pulls;
    private final RoomBackfill backfill;
    private final RoomTransport post;
    private final RoomReaders readers;

    RoomExchange(
            CoreContext context,
            Connections connections,
            RoomRegistry registry,
            RoomLog log,
            RoomPulls pulls,
            RoomBackfill backfill,
            RoomTransport post,
            RoomReaders readers) {
        this.context = context;
        this.connections = connections;
        this.registry = registry;
        this.log = log;
        this.pulls = pulls;
        this.backfill = backfill;
        this.post = post;
        this.readers = readers;
    }

    /** Starts comparing a room with one member. */
    void compare(Connection with, NodeId id) {
        long messages = registry.get(id)
                .filter(room -> areMembers(room, with.peer))
                .map(room -> hash(common(room, with.peer)))
                .orElse(NO_HASH);
        sendState(with, id, messages, false);
    }

    private void sendState(Connection to, NodeId id, long messages, boolean isAnswer) {
        List<NodeId> changes = List.copyOf(registry.visibleTo(to.peer, id).keySet());
        post.send(to, new RoomFrame.State(id, changes, messages, isAnswer));
    }

    private boolean areMembers(Room room, NodeId peer) {
        return room.isMember(context.self) && room.isMember(peer);
    }

    /** The newest messages that both may read. */
    private List<MessageId.Direct> common(Room room, NodeId peer) {
        return context.store.rooms().newest(room.id(), ChatLimits.MAX_ROOM_MESSAGES_COMPARED).stream()
                .filter(place -> room.isIn(context.self, place.time()) && room.isIn(peer, place.time()))
                .map(RoomStore.Place::id)
                .toList();
    }

    private static long hash(List<MessageId.Direct> ids) {
        byte[][] parts = ids.stream().map(MessageId.Direct::toBytes).toArray(byte[][]::new);
        return ByteBuffer.wrap(Hashes.sha256(parts)).getLong() >>> 1;
    }

    void take(Connection from, RoomFrame frame, Moment now) throws MalformedException {
        switch (frame) {
            case RoomFrame.State state -> state(from, state, now);
            case RoomFrame.Changes changes -> changes(from, changes.wires());
            case RoomFrame.Has has -> has(from, has, now);
            case RoomFrame.Asked asked -> asked(from, asked.ids(), now);
            case RoomFrame.Holds holds -> holds(from, holds);
            case RoomFrame.Offer offer -> {
                has(from, new RoomFrame.Has(offer.room(), offer.ids()), now);
                backfill.offered(from, offer);
            }
            case RoomFrame.Messages messages -> {
                for (byte[] wire : messages.wires()) {
                    message(from, wire, now);
                }
            }
        }
    }

    private void state(Connection from, RoomFrame.State said, Moment now) {
        Map<NodeId, RoomChange> lacking = registry.visibleTo(from.peer, said.room());
        said.changes().forEach(lacking::remove);
        lacking.values().stream()
                .map(RoomChange::encode)
                .gather(Gatherers.windowFixed(RoomFrameCodec.MAX_WIRES))
                .forEach(wires -> post.send(from, new RoomFrame.Changes(wires)));
        Room room = registry.get(said.room())
                .filter(known -> areMembers(known, from.peer))
                .orElse(null);
        List<MessageId.Direct> ids = room == null ? List.of() : common(room, from.peer);
        boolean isEqual = room != null && hash(ids) == said.messages();
        if (!said.isAnswer()) {
            // A member that has caught up meanwhile would find the true hash equal, and not list what it holds.
            sendState(from, said.room(), isEqual ? said.messages() : NO_HASH, true);
        }
        if (room != null) {
            backfill.begin(from, room.id());
            if (isEqual) {
                mark(from, room.id(), ids, now);
            } else {
                post.send(
                        from,
                        new RoomFrame.Has(
                                room.id(),
                                ids.stream()
                                        .filter(id -> log.get(id)
                                                .filter(message -> readers.isFor(from.peer, message))
                                                .isPresent())
                                        .toList()));
            }
        }
    }

    /** Accepts changes from any peer, since each change is signed. */
    private void changes(Connection from, List<byte[]> wires) throws MalformedException {
        List<RoomChange> changes = new ArrayList<>();
        for (byte[] wire : wires) {
            changes.add(RoomChange.decode(wire));
        }
        Map<NodeId, Room> before = new HashMap<>();
        changes.forEach(change -> registry.get(change.room()).ifPresent(room -> before.put(room.id(), room)));
        for (NodeId id : registry.take(changes, from.earlyChanges)) {
            // A change of the past may undo additions, and those who were added must hear of that.
            Set<NodeId> former = before.containsKey(id) ? before.get(id).members() : Set.of();
            changed(id, peer -> peer.equals(from.peer) || former.contains(peer));
        }
    }

    /** Compares a changed room with all connected members, and with a member that was just removed. */
    void changed(NodeId id) {
        changed(id, peer -> false);
    }

    private void changed(NodeId id, Predicate<NodeId> isConcerned) {
        registry.get(id)
                .ifPresent(room -> connections.all().stream()
                        .filter(connection -> room.isMember(connection.peer)
                                || isJustRemoved(room, connection.peer)
                                || isConcerned.test(connection.peer))
                        .forEach(connection -> compare(connection, id)));
    }

    private static boolean isJustRemoved(Room room, NodeId peer) {
        Room.Event last = room.events().getLast();
        return last.kind() == Room.Kind.REMOVED && last.whom().contains(peer);
    }

    private void holds(Connection from, RoomFrame.Holds holds) {
        registry.get(holds.room())
                .filter(room -> areMembers(room, from.peer))
                .ifPresent(room -> backfill.answer(from, room, holds));
    }

    private void has(Connection from, RoomFrame.Has has, Moment now) {
        Room room = registry.get(has.room()).orElse(null);
        if (room == null || !areMembers(room, from.peer)) {
            context.counters.count("rooms.not-for-here");
            return;
        }
        List<MessageId.Direct> here = new ArrayList<>();
        for (MessageId.Direct id : has.ids()) {
            if (log.get(id).isPresent()) {
                here.add(id);
            } else {
                pulls.want(id, room.id(), from, now);
            }
        }
        mark(from, room.id(), here, now);
    }

    /** Records that a peer reports having stored these messages. Only this chat's own messages are marked. */
    private void mark(Connection peer, NodeId room, List<MessageId.Direct> ids, Moment now) {
        Set<MessageId.Direct> marked =
                ids.size() > FEW ? context.store.rooms().storedBy(room, peer.peer) : new HashSet<>();
        for (MessageId.Direct id : ids) {
            boolean isOwn = log.get(id)
                    .filter(message -> message.isOutgoing() && message.to().equals(room))
                    .isPresent();
            if (isOwn && !marked.contains(id) && (ids.size() > FEW || !isMarked(id, peer.peer))) {
                context.evidence(id, Evidence.What.STORED_BY, now, peer.peer, peer.id, "");
                context.outbox.notice(new Notice.MessageMarked(id));
            }
        }
    }

    private boolean isMarked(MessageId.Direct id, NodeId peer) {
        return context.store.evidence(id).stream()
                .anyMatch(line -> line.what() == Evidence.What.STORED_BY && peer.equals(line.peer()));
    }

    private void asked(Connection from, List<MessageId.Direct> ids, Moment now) {
        if (!from.pulls.take(now.millis())) {
            context.counters.count("rooms.asked-too-often");
            return;
        }
        List<StoredDirect> given = ids.stream()
                .flatMap(id -> log.get(id).stream())
                .filter(message -> message.isToRoom() && readers.isFor(from.peer, message))
                .toList();
        give(
                from,
                given.stream()
                        .flatMap(message -> readers.backing(message).stream())
                        .flatMap(id -> context.message(id).stream())
                        .flatMap(RoomExchange::toRoom)
                        .toList());
        give(from, given);
        given.forEach(message -> context.evidence(message.id(), Evidence.What.SENT, now, from.peer, from.id, ""));
    }

    private static Stream<StoredDirect> toRoom(ConversationItem item) {
        return item instanceof ConversationItem.Direct direct
                        && direct.message().isToRoom()
                ? Stream.of(direct.message())
                : Stream.empty();
    }

    private void give(Connection to, List<StoredDirect> messages) {
        messages.stream()
                .map(StoredDirect::wire)
                .gather(Gatherers.windowFixed(RoomFrameCodec.MAX_WIRES))
                .forEach(wires -> post.send(to, new RoomFrame.Messages(wires)));
    }

    /** Gives a chat that has just connected the deletions that no comparison would bring it. */
    void giveDeletions(Connection to) {
        boolean wasOut = registry.all().stream()
                .anyMatch(room -> registry.wasNamed(room.id(), to.peer)
                        && room.stays().values().stream()
                                .flatMap(List::stream)
                                .anyMatch(stay -> stay.to() != Long.MAX_VALUE));
        if (wasOut) {
            give(
                    to,
                    context.store.containing(List.of(ContentCodec.deletionSign()), MAX_DELETIONS).stream()
                            .flatMap(RoomExchange::toRoom)
                            .filter(message -> isOwed(to, message))
                            .toList());
        }
    }

    private boolean isOwed(Connection to, StoredDirect message) {
        return ContentCodec.decode(message.text()).kind() == Content.Kind.DELETION
                && !to.peer.equals(message.from())
                && registry.get(message.to())
                        .filter(room -> areMembers(room, to.peer)
                                && room.isIn(to.peer, message.time())
                                && room.isIn(context.self, message.time()))
                        .isEmpty()
                && readers.isFor(to.peer, message);
    }

    private void message(Connection from, byte[] wire, Moment now) throws MalformedException {
        RoomMessage message = RoomMessage.decode(wire);
        List<Connection> holders = pulls.holders(message.id());
        pulls.came(message.id(), from, now);
        if (log.get(message.id()).isPresent()) {
            context.counters.count("rooms.repeated");
            return;
        }
        // If the membership is not known here yet, both sides compare again as soon as it is.
        boolean isFitting = readers.isWanted(message, from.peer);
        if (!isFitting || !readers.isGenuine(message, wire, from.peer)) {
            context.counters.count(isFitting ? "rooms.bad-signature" : "rooms.not-for-here");
            return;
        }
        context.witness(message.time());
        context.counters.count("rooms.received");
        StoredDirect stored = log.add(message, wire, now).message();
        connections.all().stream()
                .filter(other -> !other.equals(from) && isOwed(other, stored))
                .forEach(other -> give(other, List.of(stored)));
        context.evidence(message.id(), Evidence.What.RECEIVED, now, from.peer, from.id, "");
        post.stored(message, now);
        // A restored chat gets its own messages back, and their holders do not report them a second time.
        holders.forEach(holder -> mark(holder, message.room(), List.of(message.id()), now));
    }
}
