package dev.weft.chat.core.group;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Gap;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.Connections;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Peers;
import dev.weft.chat.store.StoreWrite;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Determines which messages are missing, and why. A message is known to exist only from signed evidence: a later
 * message by its author, or one that references it. A peer's mere report never creates a gap, but it does affect a
 * gap's state.
 */
public final class Gaps {
    /** A member that has been disconnected for this long counts as unreachable. */
    private static final long UNREACHABLE_AFTER_MILLIS = 60_000;

    private final CoreContext context;
    private final Feeds feeds;
    private final Peers peers;
    private final Connections connections;

    /** The outlook for one missing message. */
    private record Outlook(Gap.State state, String reason) {}

    public Gaps(CoreContext context, Feeds feeds, Peers peers, Connections connections) {
        this.context = context;
        this.feeds = feeds;
        this.peers = peers;
        this.connections = connections;
    }

    /** All gaps, in conversation order. */
    public List<Gap> all(Moment now) {
        List<Gap> gaps = new ArrayList<>();
        for (AuthorFeed feed : feeds.all()) {
            for (Ranges.Range hole : feed.held.holes(feed.base, existing(feed))) {
                if (gaps.size() < ChatLimits.MAX_GAPS) {
                    split(feed, hole, gaps, now);
                }
            }
        }
        gaps.sort(Comparator.comparing(Gap::position).thenComparing(Gap::author));
        return gaps;
    }

    /**
     * The highest number known to exist. If the author is connected, references by others count only up to the last
     * number that the author itself reports.
     */
    private long existing(AuthorFeed feed) {
        if (feed.named <= feed.held.last()) {
            return feed.held.last();
        }
        long said = feed.author.equals(context.self)
                ? 0
                : connections
                        .to(feed.author)
                        .filter(connection -> connection.hasReportedAll)
                        .map(connection -> connection.heldOf(feed.author).last())
                        .orElse(Long.MAX_VALUE);
        return Math.max(feed.held.last(), Math.min(feed.named, said));
    }

    private void split(AuthorFeed feed, Ranges.Range hole, List<Gap> gaps, Moment now) {
        Position position = position(feed, hole);
        Outlook current = null;
        long first = hole.first();
        for (long start : starts(feed.author, hole)) {
            Outlook next = outlook(feed, start, now);
            if (current != null && !current.equals(next)) {
                gaps.add(gap(feed.author, first, start - 1, current, position));
                first = start;
            }
            current = next;
        }
        if (current != null) {
            gaps.add(gap(feed.author, first, hole.last(), current, position));
        }
    }

    private static Gap gap(NodeId author, long first, long last, Outlook outlook, Position before) {
        Position position = new Position(before.time(), before.author(), first);
        return new Gap(Scope.GROUP, author, first, last, outlook.state, outlook.reason, position);
    }

    /** Places a gap just before its author's next message, or before the message that references it. */
    private Position position(AuthorFeed feed, Ranges.Range hole) {
        Optional<Position> next = feeds.get(feed.author, hole.last() + 1).map(ConversationItem.Group::positionOf);
        Position named = feed.namedAt;
        if (next.isPresent() || named == null) {
            return next.orElseGet(() -> new Position(0, feed.author, 0));
        }
        return new Position(named.time(), new NodeId(0, 0), 0);
    }

    /** The numbers within the hole at which the outlook may change. */
    private NavigableSet<Long> starts(NodeId author, Ranges.Range hole) {
        NavigableSet<Long> starts = new TreeSet<>();
        starts.add(hole.first());
        List<Ranges> sets = new ArrayList<>(List.of(feeds.of(author).conflicts, feeds.of(author).unbacked));
        for (Connection connection : connections.all()) {
            starts.add(connection.baseOf(author));
            sets.add(connection.heldOf(author));
        }
        for (Ranges set : sets) {
            for (Ranges.Range part : set.within(hole.first(), hole.last())) {
                starts.add(part.first());
                starts.add(part.last() + 1);
            }
        }
        return starts.subSet(hole.first(), true, hole.last(), true);
    }

    private Outlook outlook(AuthorFeed feed, long number, Moment now) {
        if (feed.conflicts.contains(number)) {
            return new Outlook(Gap.State.UNAVAILABLE, "the copies found conflict with messages stored here");
        }
        if (feed.unbacked.contains(number)) {
            return new Outlook(Gap.State.UNAVAILABLE, "others have erased them, and the deletion has not arrived here");
        }
        List<String> holders = connections.all().stream()
                .filter(connection -> connection.heldOf(feed.author).contains(number))
                .map(connection -> peers.nameOf(connection.peer))
                .toList();
        if (!holders.isEmpty()) {
            return new Outlook(Gap.State.RECOVERING, "held by " + String.join(", ", holders));
        }
        List<String> unheard = connections.all().stream()
                .filter(connection -> !connection.hasReportedAll)
                .map(connection -> peers.nameOf(connection.peer))
                .toList();
        if (!unheard.isEmpty()) {
            return new Outlook(Gap.State.RECOVERING, "asking " + String.join(", ", unheard));
        }
        List<String> awaited = apart(true, now);
        if (!awaited.isEmpty()) {
            return new Outlook(Gap.State.RECOVERING, "waiting for " + String.join(", ", awaited));
        }
        boolean isDropped = connections
                .to(feed.author)
                .filter(connection -> connection.baseOf(feed.author) > number)
                .isPresent();
        List<String> apart = apart(false, now);
        if (isDropped && apart.isEmpty()) {
            return new Outlook(Gap.State.EXPIRED, "nobody keeps them any more, not even their author");
        }
        // Unreachable members may keep more than the author does.
        String away = apart.isEmpty() ? "nobody has them" : "offline: " + String.join(", ", apart);
        return new Outlook(Gap.State.UNAVAILABLE, isDropped ? "their author no longer keeps them; " + away : away);
    }

    /**
     * Disconnected members with a chat: those expected at any moment if {@code isSoon}, otherwise the rest that may
     * return.
     */
    private List<String> apart(boolean isSoon, Moment now) {
        List<String> names = new ArrayList<>();
        for (StoreWrite.MemberKnown member : peers.members()) {
            NodeId chatId = member.chatId();
            if (chatId != null
                    && !chatId.equals(context.self)
                    && connections.to(chatId).isEmpty()) {
                boolean isPresent = member.status().isPresent();
                boolean isAwaited = isPresent && peers.disconnectedMillis(chatId, now) < UNREACHABLE_AFTER_MILLIS;
                boolean mayReturn = isPresent || member.status() == MemberStatus.DEAD;
                if (isSoon ? isAwaited : mayReturn && !isAwaited) {
                    names.add(member.name());
                }
            }
        }
        return names;
    }
}
