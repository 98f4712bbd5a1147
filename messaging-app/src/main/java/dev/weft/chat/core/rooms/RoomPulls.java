package dev.weft.chat.core.rooms;

import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.core.frame.RoomFrame;
import dev.weft.chat.core.frame.RoomFrameCodec;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.Connections;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Fetches missing room messages, trying the peers that hold each one in turn. */
final class RoomPulls {
    static final int MAX_WANTED = 20_000;
    /** Maximum number of messages requested from one connection at a time. */
    private static final int MAX_IN_FLIGHT = 4 * RoomFrameCodec.MAX_WIRES;

    /** Delay before requesting a message, since its author may be sending it right now. */
    private static final long GRACE_MILLIS = 500;

    private final CoreContext context;
    private final Connections connections;
    private final BiConsumer<Connection, RoomFrame> sender;
    private final Map<MessageId.Direct, Wanted> wanted = new LinkedHashMap<>();
    /** When each connection last delivered a message. */
    private final Map<Long, Long> deliveredAtMillis = new HashMap<>();

    /** Rooms with a message that found no place among the wanted ones. */
    private final Set<NodeId> crowdedOut = new LinkedHashSet<>();

    private static final class Wanted {
        final NodeId room;
        final Set<Long> holders = new LinkedHashSet<>();
        long askedOf;
        long dueMillis;

        Wanted(NodeId room, long dueMillis) {
            this.room = room;
            this.dueMillis = dueMillis;
        }
    }

    RoomPulls(CoreContext context, Connections connections, BiConsumer<Connection, RoomFrame> sender) {
        this.context = context;
        this.connections = connections;
        this.sender = sender;
    }

    void want(MessageId.Direct id, NodeId room, Connection holder, Moment now) {
        if (wanted.size() < MAX_WANTED || wanted.containsKey(id)) {
            wanted.computeIfAbsent(id, missing -> new Wanted(room, now.millis() + GRACE_MILLIS))
                    .holders
                    .add(holder.id);
        } else {
            crowdedOut.add(room);
        }
    }

    /** The connected peers that have offered a wanted message. */
    List<Connection> holders(MessageId.Direct id) {
        Wanted found = wanted.get(id);
        return found == null
                ? List.of()
                : found.holders.stream()
                        .flatMap(holder -> connections.get(holder).stream())
                        .toList();
    }

    void came(MessageId.Direct id, Connection from, Moment now) {
        boolean wasAsked = wanted.remove(id) != null;
        deliveredAtMillis.put(from.id, now.millis());
        long inFlight =
                wanted.values().stream().filter(each -> each.askedOf == from.id).count();
        if (wasAsked && inFlight == MAX_IN_FLIGHT / 2) {
            // There is capacity for more requests.
            wanted.values().stream()
                    .filter(each -> each.askedOf == 0 && each.holders.contains(from.id))
                    .limit(MAX_IN_FLIGHT / 2)
                    .forEach(each -> each.dueMillis = now.millis());
        }
    }

    void disconnected(long connection, Moment now) {
        deliveredAtMillis.remove(connection);
        wanted.values().removeIf(each -> {
            each.holders.remove(connection);
            if (each.askedOf == connection) {
                each.askedOf = 0;
                each.dueMillis = now.millis();
            }
            return each.holders.isEmpty();
        });
    }

    boolean isAskingFor(NodeId room) {
        return wanted.values().stream().anyMatch(each -> each.room.equals(room));
    }

    /** Sends the requests that are due; returns the rooms with an advertised message that no peer delivered. */
    Set<NodeId> ask(Moment now) {
        Set<NodeId> failed = new LinkedHashSet<>(crowdedOut);
        crowdedOut.clear();
        if (nextWakeMillis() > now.millis()) {
            return failed;
        }
        Map<Long, List<MessageId.Direct>> asked = new LinkedHashMap<>();
        Map<Long, Integer> inFlight = new HashMap<>();
        wanted.values().forEach(each -> inFlight.merge(each.askedOf, 1, Integer::sum));
        for (Iterator<Map.Entry<MessageId.Direct, Wanted>> all =
                        wanted.entrySet().iterator();
                all.hasNext(); ) {
            Map.Entry<MessageId.Direct, Wanted> next = all.next();
            Wanted each = next.getValue();
            if (each.dueMillis > now.millis() || isStillDelivering(each, now)) {
                continue;
            }
            if (each.askedOf != 0) {
                each.holders.remove(each.askedOf);
                each.askedOf = 0;
            }
            if (each.holders.isEmpty()) {
                failed.add(each.room);
                all.remove();
                continue;
            }
            each.dueMillis = now.millis() + context.config.pullTimeoutMillis();
            each.holders.stream()
                    .filter(holder -> inFlight.getOrDefault(holder, 0) < MAX_IN_FLIGHT)
                    .findFirst()
                    .ifPresentOrElse(
                            holder -> {
                                each.askedOf = holder;
                                inFlight.merge(holder, 1, Integer::sum);
                                asked.computeIfAbsent(holder, id -> new ArrayList<>())
                                        .add(next.getKey());
                            },
                            () -> each.dueMillis = now.millis() + GRACE_MILLIS);
        }
        asked.forEach((holder, ids) -> connections.get(holder).ifPresent(connection -> {
            for (int from = 0; from < ids.size(); from += RoomFrameCodec.MAX_WIRES) {
                int to = Math.min(ids.size(), from + RoomFrameCodec.MAX_WIRES);
                sender.accept(connection, new RoomFrame.Asked(ids.subList(from, to)));
            }
        }));
        return failed;
    }

    /** Extends the timeout while the peer keeps delivering: on a slow path, earlier requests are served first. */
    private boolean isStillDelivering(Wanted each, Moment now) {
        long deliveredAt = deliveredAtMillis.getOrDefault(each.askedOf, Long.MIN_VALUE / 2);
        boolean isDelivering = each.askedOf != 0 && deliveredAt + context.config.pullTimeoutMillis() > now.millis();
        if (isDelivering) {
            each.dueMillis = deliveredAt + context.config.pullTimeoutMillis();
        }
        return isDelivering;
    }

    long nextWakeMillis() {
        long next = Long.MAX_VALUE;
        for (Wanted each : wanted.values()) {
            next = Math.min(next, each.dueMillis);
        }
        return next;
    }
}
