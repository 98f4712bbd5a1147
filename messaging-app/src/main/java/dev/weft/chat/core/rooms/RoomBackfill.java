package dev.weft.chat.core.rooms;

import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.core.frame.RoomFrame;
import dev.weft.chat.core.frame.RoomFrameCodec;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.Connections;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the messages that a comparison misses because it covers only a room's newest. A chat tells a member which
 * numbers it holds, fetches what it is offered, and repeats that until the offer is empty.
 */
final class RoomBackfill {
    private final CoreContext context;
    private final Connections connections;
    private final RoomLog log;
    private final RoomPulls pulls;
    private final RoomTransport post;
    private final RoomReaders readers;

    /** The members that were asked, at most once for each connection and room. */
    private final Map<Source, Search> searches = new LinkedHashMap<>();

    private record Source(long connection, NodeId room) {}

    private static final class Search {
        boolean isDue;

        /** How many messages were held at the last question. */
        long held;

        long askedAtMillis;

        /** Whether the member had no more when it last answered. */
        boolean isExhausted;
    }

    RoomBackfill(
            CoreContext context,
            Connections connections,
            RoomLog log,
            RoomPulls pulls,
            RoomTransport post,
            RoomReaders readers) {
        this.context = context;
        this.connections = connections;
        this.log = log;
        this.pulls = pulls;
        this.post = post;
        this.readers = readers;
    }

    void begin(Connection with, NodeId room) {
        Search search = searches.computeIfAbsent(new Source(with.id, room), _ -> new Search());
        search.isDue = true;
        search.held = -1;
    }

    /** Whether that member has yet to say that it has no more. */
    boolean awaits(Connection member, NodeId room) {
        Search search = searches.get(new Source(member.id, room));
        return search != null && !search.isExhausted;
    }

    /** How long the last question has led to nothing. A member that does not know the room never answers. */
    long unansweredMillis(Connection member, NodeId room, Moment now) {
        Search search = searches.get(new Source(member.id, room));
        return search == null || search.isDue ? 0 : now.millis() - search.askedAtMillis;
    }

    void disconnected(long connection) {
        searches.keySet().removeIf(source -> source.connection == connection);
    }

    /** Asks for the next offer once the last has been fetched. One that has brought nothing would only be repeated. */
    void ask(Moment now) {
        searches.forEach((source, search) -> {
            if (search.isDue && !pulls.isAskingFor(source.room)) {
                search.isDue = false;
                if (search.held != log.count(source.room)) {
                    search.held = log.count(source.room);
                    search.askedAtMillis = now.millis();
                    connections.get(source.connection).ifPresent(member -> post.send(member, holds(source.room, now)));
                }
            }
        });
    }

    /** If there are too many runs, the shortest are left out, and are offered needlessly. */
    private RoomFrame.Holds holds(NodeId room, Moment now) {
        return new RoomFrame.Holds(
                room,
                HybridTime.of(Math.max(0, now.wallMillis() - context.config.keptMillis())),
                log.authors(room).entrySet().stream()
                        .flatMap(author -> author.getValue().numbers.list().stream()
                                .map(range -> new RoomFrame.Run(author.getKey(), range.first(), range.last())))
                        .sorted(Comparator.comparingLong(run -> run.first() - run.last()))
                        .limit(RoomFrameCodec.MAX_RUNS)
                        .toList());
    }

    /** Offers a member only what was written while it was in the room. */
    void answer(Connection member, Room room, RoomFrame.Holds holds) {
        Map<NodeId, Ranges> lacking = new TreeMap<>();
        log.authors(room.id()).forEach((author, written) -> lacking.put(author, written.numbers.copy()));
        holds.runs()
                .forEach(run -> lacking.getOrDefault(run.author(), new Ranges()).remove(run.first(), run.last()));
        List<MessageId.Direct> ids = new ArrayList<>();
        for (Room.Stay stay : room.stays().getOrDefault(member.peer, List.of())) {
            Room.Stay times = new Room.Stay(Math.max(stay.from(), holds.afterTime()), stay.to());
            lacking.forEach((author, numbers) -> {
                for (Ranges.Range range : numbers.list()) {
                    int limit = RoomFrameCodec.MAX_OFFERED - ids.size();
                    if (limit > 0) {
                        context.store.rooms().within(room.id(), author, range, times, limit).stream()
                                .filter(id -> log.get(id)
                                        .filter(message -> readers.isFor(member.peer, message))
                                        .isPresent())
                                .forEach(ids::add);
                    }
                }
            });
        }
        post.send(member, new RoomFrame.Offer(room.id(), ids));
    }

    void offered(Connection member, RoomFrame.Offer offer) {
        Search search = searches.get(new Source(member.id, offer.room()));
        if (search != null) {
            search.isExhausted = offer.ids().isEmpty();
            search.isDue = !search.isExhausted;
        }
    }
}
