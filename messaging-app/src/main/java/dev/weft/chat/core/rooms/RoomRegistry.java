package dev.weft.chat.core.rooms;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.core.frame.RoomChange;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Peers;
import dev.weft.chat.store.StoreWrite;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The signed changes to all rooms that this chat is or was in. */
final class RoomRegistry {
    private final CoreContext context;
    private final Peers peers;
    /** By room, then by hash. */
    private final Map<NodeId, Map<NodeId, RoomChange>> changes = new TreeMap<>();

    private final Map<NodeId, Room> rooms = new TreeMap<>();

    RoomRegistry(CoreContext context, Peers peers) {
        this.context = context;
        this.peers = peers;
        for (byte[] wire : context.store.rooms().changes()) {
            try {
                RoomChange change = RoomChange.decode(wire);
                // Or else a slow clock would date new messages before the change, and so choose the wrong readers.
                context.witness(change.time());
                changes.computeIfAbsent(change.room(), id -> new HashMap<>()).put(change.hash(), change);
            } catch (MalformedException e) {
                throw new IllegalStateException("a stored room change is malformed despite validation", e);
            }
        }
        changes.forEach((id, all) -> RoomReplay.of(id, all.values()).ifPresent(room -> rooms.put(id, room)));
    }

    Optional<Room> get(NodeId id) {
        return Optional.ofNullable(rooms.get(id));
    }

    Collection<Room> all() {
        return List.copyOf(rooms.values());
    }

    /** Whether {@code member} is in the room and may read what was written at {@code time}. */
    boolean mayRead(NodeId id, NodeId member, long time) {
        return get(id).filter(room -> room.isMember(member) && room.isIn(member, time))
                // The removal of a revoked machine may not be signed yet, or may not fit into the room.
                .filter(room -> !peers.hasLost(member, room.lastStay(member).from()))
                .isPresent();
    }

    /** Whether any change names the chat as a member, even one that does not count. */
    boolean wasNamed(NodeId id, NodeId chatId) {
        return lastNamed(id, chatId) > 0;
    }

    private long lastNamed(NodeId id, NodeId chatId) {
        return changes.getOrDefault(id, Map.of()).values().stream()
                .filter(change -> change.members().contains(chatId)
                        || (change.kind() == Room.Kind.MADE && change.by().equals(chatId)))
                .mapToLong(RoomChange::time)
                .max()
                .orElse(0);
    }

    /** Signs and applies a change of this chat's own; returns the room's id. */
    NodeId sign(Room.Kind kind, NodeId id, long time, String name, Collection<NodeId> members, Moment now) {
        RoomChange change = RoomChange.sign(
                context.crypto,
                context.identity,
                context.config.network(),
                kind,
                id,
                time,
                Math.max(0, now.wallMillis()),
                name,
                List.copyOf(new TreeSet<>(members)));
        take(List.of(change), new HashMap<>());
        return change.room();
    }

    int size(NodeId room) {
        return changes.getOrDefault(room, Map.of()).size();
    }

    /**
     * The room changes that a chat may see: all for a member, those up to its departure for a former member, otherwise
     * none. One that was added by a member who had been removed sees those up to its addition, and so that it is not
     * in.
     */
    Map<NodeId, RoomChange> visibleTo(NodeId chatId, NodeId id) {
        Room room = rooms.get(id);
        long until = room == null ? 0 : Math.max(room.lastStay(chatId).to(), lastNamed(id, chatId));
        Map<NodeId, RoomChange> visible = new HashMap<>(changes.getOrDefault(id, Map.of()));
        visible.values().removeIf(change -> change.time() > until);
        return visible;
    }

    /**
     * Accepts changes to any rooms; returns the rooms that gained a new change.
     *
     * @param early the sender's that were not enough so far; these join them if they are not either
     */
    Set<NodeId> take(List<RoomChange> came, Map<NodeId, RoomChange> early) {
        Map<NodeId, Map<NodeId, RoomChange>> fresh = new TreeMap<>();
        for (RoomChange change : came) {
            NodeId hash = change.hash();
            boolean isKnown = changes.getOrDefault(change.room(), Map.of()).containsKey(hash);
            if (!isKnown && change.isGenuine(context.crypto, context.config.network())) {
                fresh.computeIfAbsent(change.room(), id -> new HashMap<>()).put(hash, change);
            } else {
                context.counters.count(isKnown ? "rooms.changes-repeated" : "rooms.changes-forged");
            }
        }
        Set<NodeId> changed = new TreeSet<>();
        fresh.forEach((id, some) -> {
            early.values()
                    .removeIf(change -> rooms.containsKey(id) || !change.room().equals(id));
            some.putAll(early);
            early.clear();
            if (take(id, some)) {
                changed.add(id);
            } else if (some.size() < ChatLimits.MAX_ROOM_CHANGES) {
                early.putAll(some);
            }
        });
        return changed;
    }

    /** Whether the limits allow another room created by {@code maker}. */
    boolean hasRoomFor(NodeId maker) {
        long madeByIt = rooms.values().stream()
                .filter(room -> room.maker().equals(maker))
                .count();
        return rooms.size() < ChatLimits.MAX_ROOMS && madeByIt < ChatLimits.MAX_ROOMS_PER_CREATOR;
    }

    private boolean take(NodeId id, Map<NodeId, RoomChange> fresh) {
        Map<NodeId, RoomChange> all = new HashMap<>(changes.getOrDefault(id, Map.of()));
        all.putAll(fresh);
        Room room = RoomReplay.of(id, all.values()).orElse(null);
        if (room == null || !(room.stays().containsKey(context.self) || rooms.containsKey(id))) {
            context.counters.count("rooms.of-others");
            return false;
        }
        if (all.size() > ChatLimits.MAX_ROOM_CHANGES || (!rooms.containsKey(id) && !hasRoomFor(room.maker()))) {
            context.counters.count("rooms.too-many");
            context.outbox.log(true, "room-refused", "room", id, "name", room.name(), "changes", all.size());
            return false;
        }
        changes.put(id, all);
        rooms.put(id, room);
        new ArrayList<>(fresh.values()).forEach(change -> {
            context.witness(change.time());
            context.outbox.write(new StoreWrite.RoomChanged(id, change.encode()));
        });
        context.outbox.viewChanged();
        return true;
    }
}
