package dev.weft.chat.core.rooms;

import dev.weft.chat.conversation.Gap;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.step.Connections;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Peers;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.List;

/** Finds missing room messages, using each message's reference to its author's previous one. */
final class RoomGaps {
    /** A peer that has been disconnected for this long counts as unreachable. */
    private static final long UNREACHABLE_AFTER_MILLIS = 60_000;

    private final CoreContext context;
    private final Peers peers;
    private final Connections connections;
    private final RoomRegistry book;
    private final RoomLog log;
    private final RoomPulls pulls;

    RoomGaps(
            CoreContext context,
            Peers peers,
            Connections connections,
            RoomRegistry book,
            RoomLog log,
            RoomPulls pulls) {
        this.context = context;
        this.peers = peers;
        this.connections = connections;
        this.book = book;
        this.log = log;
        this.pulls = pulls;
    }

    List<Gap> all(int maximum, Moment now) {
        List<Gap> gaps = new ArrayList<>();
        for (Room room : book.all()) {
            log.authors(room.id()).forEach((author, written) -> {
                long before = 0;
                for (Ranges.Range row : written.numbers.list()) {
                    if (row.first() > 1 && gaps.size() < maximum) {
                        missing(room, author, before, row.first(), gaps, now);
                    }
                    before = row.last();
                }
            });
        }
        return gaps;
    }

    /**
     * Adds the gap between two of an author's message numbers, unless it was written while this chat was not in the
     * room or is too old to keep.
     */
    private void missing(Room room, NodeId author, long before, long next, List<Gap> gaps, Moment now) {
        RoomLog.Start start = log.start(room.id(), author, next).orElse(null);
        if (start == null
                || !room.isIn(context.self, start.timeBefore())
                || HybridTime.wallMillis(start.timeBefore()) < now.wallMillis() - context.config.keptMillis()) {
            return;
        }
        // It is unknown how many messages before the first stored one were meant for this chat; at least one was.
        long first = before == 0 ? next - 1 : before + 1;
        Position position = new Position(start.time(), author, first);
        gaps.add(gap(room, author, first, next - 1, position, now));
    }

    private Gap gap(Room room, NodeId author, long first, long last, Position position, Moment now) {
        List<String> away = new ArrayList<>();
        List<String> awaited = new ArrayList<>();
        for (NodeId member : room.members()) {
            boolean isExpected = !member.equals(context.self)
                    && peers.get(member).isPresent()
                    && peers.goneBecause(member).isEmpty()
                    && connections.to(member).isEmpty();
            if (isExpected) {
                (peers.disconnectedMillis(member, now) < UNREACHABLE_AFTER_MILLIS ? awaited : away)
                        .add(peers.nameOf(member));
            }
        }
        boolean isComing = pulls.isAskingFor(room.id());
        Gap.State state = isComing || !awaited.isEmpty()
                ? Gap.State.RECOVERING
                : away.isEmpty() ? Gap.State.EXPIRED : Gap.State.UNAVAILABLE;
        String reason = isComing
                ? "others have them"
                : !awaited.isEmpty()
                        ? "waiting for " + String.join(", ", awaited)
                        : away.isEmpty()
                                ? "nobody in the room has them any more"
                                : "offline: " + String.join(", ", away);
        return new Gap(Scope.with(room.id()), author, first, last, state, reason, position);
    }
}
