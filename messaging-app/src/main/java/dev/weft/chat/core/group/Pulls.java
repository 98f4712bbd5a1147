package dev.weft.chat.core.group;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.Connections;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Peers;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Fetches missing entries from the peers that report them, a few ranges per peer at a time, each author's newest first.
 * If a peer turns out not to have an entry, others are asked. It also reads this node's own entries back where a
 * delivery is unproven.
 */
public final class Pulls {
    private static final int MAX_OPEN_PER_CONNECTION = 4;

    private final CoreContext context;
    private final Feeds feeds;
    private final Peers peers;
    private final Connections connections;
    private final DeliveryMarks marks;
    private final NavigableMap<Long, Open> open = new TreeMap<>();
    /** The ranges with outstanding requests, by author. */
    private final Map<NodeId, Ranges> asked = new HashMap<>();
    /** The author of the last request, so that authors take turns. */
    private @Nullable NodeId lastAuthor;

    private long lastRequest;

    /** Connections that had nothing to offer. A scan visits every author, so it is repeated only after a change. */
    private final Set<Long> exhausted = new HashSet<>();

    /** An outstanding request. */
    private record Open(long connection, NodeId author, long first, long last, long untilMillis) {}

    public Pulls(CoreContext context, Feeds feeds, Peers peers, Connections connections, DeliveryMarks marks) {
        this.context = context;
        this.feeds = feeds;
        this.peers = peers;
        this.connections = connections;
        this.marks = marks;
    }

    /** Requests missing entries, up to the limit on outstanding requests. */
    public void ask(Moment now) {
        boolean hasAsked = true;
        while (hasAsked) {
            hasAsked = false;
            for (Connection connection : connections.all()) {
                if (exhausted.contains(connection.id)) {
                    continue;
                }
                long openThere = open.values().stream()
                        .filter(pull -> pull.connection == connection.id)
                        .count();
                if (openThere < MAX_OPEN_PER_CONNECTION) {
                    hasAsked |= askOne(connection, now);
                }
            }
        }
    }

    private boolean askOne(Connection connection, Moment now) {
        List<NodeId> authors = new ArrayList<>();
        if (lastAuthor != null) {
            authors.addAll(connection.has.tailMap(lastAuthor, false).keySet());
            authors.addAll(connection.has.headMap(lastAuthor, true).keySet());
        } else {
            authors.addAll(connection.has.keySet());
        }
        for (NodeId author : authors) {
            Optional<Ranges.Range> next = peers.isAuthor(author) ? next(connection, author) : Optional.empty();
            if (next.isPresent()) {
                ask(connection, author, next.get(), now);
                return true;
            }
        }
        exhausted.add(connection.id);
        return false;
    }

    /** The peer has reported which entries it has. */
    public void said(Connection connection) {
        exhausted.remove(connection.id);
    }

    /** The roster may have introduced new authors. */
    public void rosterCame() {
        exhausted.clear();
    }

    /** The next range to request from the peer: the newest if it lies beyond the local head, otherwise the oldest. */
    private Optional<Ranges.Range> next(Connection connection, NodeId author) {
        AuthorFeed feed = feeds.of(author);
        Ranges wanted = feed.missingOf(connection.heldOf(author));
        if (author.equals(context.self)) {
            marks.unproven(connection).list().forEach(range -> wanted.add(range.first(), range.last()));
        }
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        wanted.removeAll(asked(connection, author));
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        List<Ranges.Range> parts = wanted.list();
        Ranges.Range newest = parts.getLast();
        if (newest.last() > feed.held.last()) {
            return Optional.of(new Ranges.Range(
                    Math.max(newest.first(), newest.last() - ChatLimits.MAX_ENTRIES_PER_ANSWER + 1), newest.last()));
        }
        Ranges.Range oldest = parts.get(0);
        return Optional.of(new Ranges.Range(
                oldest.first(), Math.min(oldest.last(), oldest.first() + ChatLimits.MAX_ENTRIES_PER_ANSWER - 1)));
    }

    /**
     * The ranges not to request again now. This node's own feed is requested from all peers at once, because writing
     * waits for it.
     */
    private Ranges asked(Connection connection, NodeId author) {
        if (!author.equals(context.self)) {
            return asked.getOrDefault(author, new Ranges());
        }
        return ranges(pull -> pull.connection == connection.id && pull.author.equals(author));
    }

    private Ranges ranges(Predicate<Open> isMeant) {
        Ranges ranges = new Ranges();
        open.values().stream().filter(isMeant).forEach(pull -> ranges.add(pull.first, pull.last));
        return ranges;
    }

    private void ask(Connection connection, NodeId author, Ranges.Range range, Moment now) {
        lastAuthor = author;
        long request = ++lastRequest;
        open.put(
                request,
                new Open(
                        connection.id,
                        author,
                        range.first(),
                        range.last(),
                        now.millis() + context.config.pullTimeoutMillis()));
        asked.computeIfAbsent(author, key -> new Ranges()).add(range.first(), range.last());
        context.counters.count("pulls.asked");
        context.send(connection, new Frame.Pull(request, author, range.first(), range.last()));
    }

    /**
     * Handles a response.
     *
     * @return the requested entries in it; empty for an unsolicited response
     */
    @SuppressWarnings("MixedMutabilityReturnType")
    public List<Entry> answered(Connection connection, Frame.Entries answer) {
        Open pull = open.get(answer.request());
        if (pull == null || pull.connection != connection.id) {
            context.counters.count("pulls.unasked");
            return List.of();
        }
        close(answer.request());
        List<Entry> entries = new ArrayList<>();
        Ranges given = new Ranges();
        for (byte[] wire : answer.wires()) {
            Entry entry = GroupIntake.read(wire).orElse(null);
            boolean isWanted = entry != null
                    && entry.author().equals(pull.author)
                    && entry.sequence() >= pull.first
                    && entry.sequence() <= pull.last;
            if (entry != null && isWanted) {
                entries.add(entry);
                given.add(entry.sequence());
            } else {
                context.counters.count("pulls.not-wanted");
            }
        }
        long coveredTo = Math.max(pull.first, Math.min(answer.coveredTo(), pull.last));
        for (Ranges.Range hole : given.holes(pull.first, coveredTo)) {
            // Entries that the peer has pruned in the meantime do not count as a false claim.
            connection.removeHeld(pull.author, hole.first(), hole.last(), hole.last() >= answer.base());
            context.counters.count("pulls.not-there", hole.size());
        }
        return entries;
    }

    /** The peer supplied a bad entry; it is not requested from that peer again until the peer reports it again. */
    public void rejectEntry(Connection connection, Entry entry) {
        connection.removeHeld(entry.author(), entry.sequence(), entry.sequence(), true);
    }

    private void close(long request) {
        Open pull = open.remove(request);
        if (pull != null) {
            exhausted.clear();
            Ranges left = ranges(other -> other.author.equals(pull.author));
            if (left.isEmpty()) {
                asked.remove(pull.author);
            } else {
                asked.put(pull.author, left);
            }
        }
    }

    public void disconnected(long connection) {
        exhausted.remove(connection);
        List.copyOf(open.entrySet()).stream()
                .filter(pull -> pull.getValue().connection == connection)
                .forEach(pull -> close(pull.getKey()));
    }

    /** Abandons requests that have timed out; another peer may have the entries. */
    public void giveUp(Moment now) {
        for (Map.Entry<Long, Open> pull : List.copyOf(open.entrySet())) {
            Open late = pull.getValue();
            if (now.millis() >= late.untilMillis) {
                close(pull.getKey());
                context.counters.count("pulls.no-answer");
                boolean stallsWriting = late.author.equals(context.self)
                        && !feeds.of(context.self).held.containsAll(late.first, late.last);
                connections
                        .get(late.connection)
                        .ifPresent(
                                connection -> connection.removeHeld(late.author, late.first, late.last, stallsWriting));
            }
        }
    }

    public long nextWakeMillis() {
        return open.values().stream().mapToLong(Open::untilMillis).min().orElse(Long.MAX_VALUE);
    }
}
