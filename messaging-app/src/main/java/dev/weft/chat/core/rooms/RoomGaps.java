package dev.weft.chat.core.rooms;

import dev.weft.chat.conversation.Gap;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.step.Connection;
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
    /** A peer that has been disconnected or has not answered for this long counts as unreachable. */
    private static final long UNREACHABLE_AFTER_MILLIS = 60_000;

    private final CoreContext context;
    private final Peers peers;
    private final Connections connections;
    private final RoomRegistry book;
    private final RoomLog log;
    private final RoomPulls pulls;
    private final RoomBackfill backfill;

    RoomGaps(
            CoreContext context,
            Peers peers,
            Connections connections,
            RoomRegistry book,
            RoomLog log,
            RoomPulls pulls,
            RoomBackfill backfill) {
        this.context = context;
        this.peers = peers;
        this.connections = connections;
        this.book = book;
        this.log = log;
        this.pulls = pulls;
        this.backfill = backfill;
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
        if (start == null || !wasIn(room, start) || !isKept(start.timeBefore(), now)) {
            return;
        }
        // Otherwise only the last message before the first stored one is known to have been meant for this chat.
        boolean isCounted = before > 0
                || room.stays().getOrDefault(author, List.of()).stream()
                        .allMatch(
                                stay -> room.lastStay(context.self).from() <= stay.from() && isKept(stay.from(), now));
        long first = isCounted ? before + 1 : next - 1;
        Position position = new Position(start.time(), author, first);
        Outlook outlook = outlook(room, now);
        String reason = outlook.reason + (isCounted || first == 1 ? "" : "; earlier ones may be missing too");
        gaps.add(new Gap(Scope.with(room.id()), author, first, next - 1, outlook.state, reason, position));
    }

    /** Whether the predecessor was written during a stay of this chat, and was not only dated back into one. */
    private boolean wasIn(Room room, RoomLog.Start start) {
        return room.stays().getOrDefault(context.self, List.of()).stream()
                .anyMatch(stay -> stay.from() < start.timeBefore()
                        && start.time() <= stay.to()
                        && (stay.to() == Long.MAX_VALUE || !start.isBackdated()));
    }

    private boolean isKept(long time, Moment now) {
        return HybridTime.wallMillis(time) >= now.wallMillis() - context.config.keptMillis();
    }

    private record Outlook(Gap.State state, String reason) {}

    private Outlook outlook(Room room, Moment now) {
        if (!room.isMember(context.self)) {
            return new Outlook(Gap.State.UNAVAILABLE, "this machine is not in the room any more");
        }
        List<String> away = new ArrayList<>();
        List<String> awaited = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        for (NodeId member : room.members()) {
            if (member.equals(context.self)
                    || peers.get(member).isEmpty()
                    || !peers.goneBecause(member).isEmpty()) {
                continue;
            }
            Connection connection = connections.to(member).orElse(null);
            if (connection == null) {
                (peers.disconnectedMillis(member, now) < UNREACHABLE_AFTER_MILLIS ? awaited : away)
                        .add(peers.nameOf(member));
            } else if (backfill.awaits(connection, room.id())) {
                (backfill.unansweredMillis(connection, room.id(), now) < UNREACHABLE_AFTER_MILLIS ? awaited : silent)
                        .add(peers.nameOf(member));
            }
        }
        if (pulls.isAskingFor(room.id())) {
            return new Outlook(Gap.State.RECOVERING, "others have them");
        } else if (!awaited.isEmpty()) {
            return new Outlook(Gap.State.RECOVERING, "waiting for " + String.join(", ", awaited));
        } else if (away.isEmpty() && !silent.isEmpty()) {
            return new Outlook(Gap.State.UNAVAILABLE, "no answer from " + String.join(", ", silent));
        }
        return away.isEmpty()
                ? new Outlook(Gap.State.EXPIRED, "nobody in the room has them any more")
                : new Outlook(Gap.State.UNAVAILABLE, "offline: " + String.join(", ", away));
    }
}
