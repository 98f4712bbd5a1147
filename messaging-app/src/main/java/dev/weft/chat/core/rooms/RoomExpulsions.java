package dev.weft.chat.core.rooms;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.core.frame.RoomChange;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Peers;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Takes the chats of revoked machines out of rooms. It signs an ordinary removal, so that chats that have not heard of
 * the revocation obey it too.
 */
final class RoomExpulsions {
    /** A room takes only so many changes, so its members take turns, and the first one's removal does for all. */
    private static final long TURN_MILLIS = 2_000;

    private final CoreContext context;
    private final Peers peers;
    private final RoomRegistry registry;
    private final RoomLog log;
    private final Consumer<NodeId> changed;
    /** By room. */
    private final Map<NodeId, Long> turnAtMillis = new TreeMap<>();

    RoomExpulsions(CoreContext context, Peers peers, RoomRegistry registry, RoomLog log, Consumer<NodeId> changed) {
        this.context = context;
        this.peers = peers;
        this.registry = registry;
        this.log = log;
        this.changed = changed;
    }

    /** Plans the removals that are due; called when the members of the network or of a room have changed. */
    void review(Moment now) {
        for (Room room : registry.all()) {
            List<NodeId> due = due(room);
            if (!due.isEmpty()) {
                // One that is back would be served by older chats meanwhile.
                long turn = due.stream().anyMatch(peers::isWelcome)
                        ? 0
                        : room.members().stream()
                                .filter(member -> member.compareTo(context.self) < 0 && peers.isWelcome(member))
                                .count();
                turnAtMillis.merge(room.id(), now.millis() + turn * TURN_MILLIS, Math::min);
            }
        }
    }

    private List<NodeId> due(Room room) {
        return room.members().stream()
                .filter(member -> room.isMember(context.self) && !member.equals(context.self))
                .filter(member -> peers.hasLost(member, room.lastStay(member).from()))
                .toList();
    }

    void runDueWork(Moment now) {
        if (nextWakeMillis() <= now.millis()) {
            Map.copyOf(turnAtMillis).entrySet().stream()
                    .filter(turn -> turn.getValue() <= now.millis())
                    .map(Map.Entry::getKey)
                    .sorted()
                    .forEach(room -> expel(room, now));
        }
    }

    /** Signs the removals that are due in this room without waiting for a turn. */
    void expel(NodeId id, Moment now) {
        turnAtMillis.remove(id);
        Room room = registry.get(id).orElseThrow();
        for (NodeId member : due(room)) {
            if (registry.size(id) < ChatLimits.MAX_ROOM_CHANGES) {
                registry.sign(Room.Kind.ADDED, id, time(room, member, now), RoomChange.removal(member), List.of(), now);
                changed.accept(id);
            }
        }
    }

    /**
     * The removal is dated back to the revocation: it then covers what was written in ignorance of that, and leaves a
     * later addition alone. What the member is known here to have said and done keeps its place before it.
     */
    private long time(Room room, NodeId member, Moment now) {
        long lastAct = LongStream.concat(
                        LongStream.of(log.author(room.id(), member).lastTime),
                        room.events().stream()
                                .filter(event -> event.by().equals(member))
                                .mapToLong(event -> event.position().time()))
                .max()
                .orElseThrow();
        long bothIn = Math.max(
                room.lastStay(member).from(), room.lastStay(context.self).from());
        long earliest = Math.max(bothIn, Math.min(lastAct, context.nextTime(now))) + 1;
        return Math.min(ChatLimits.MAX_TIME, Math.max(peers.revokedAt(member), earliest));
    }

    long nextWakeMillis() {
        return turnAtMillis.values().stream().mapToLong(Long::longValue).min().orElse(Long.MAX_VALUE);
    }
}
