package dev.weft.chat.core.group;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.Connections;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Reports to peers which entries are stored here: a full report on connecting and periodically, and changes in between.
 * A step's writes reach the disk before its frames are sent, so every reported entry is on disk.
 */
public final class Haves {
    /** An author's first message is acknowledged immediately; further ones are batched for this long. */
    public static final long TELL_AUTHOR_MILLIS = 200;

    /** The delay before other peers are told about new entries. */
    private static final long TELL_MILLIS = 500;

    /** The limit on a frame's estimated size. */
    private static final int MAX_COUNTED_BYTES = 100_000;

    private static final int BYTES_PER_AUTHOR = 32;
    private static final int BYTES_PER_RANGE = 20;

    private final CoreContext context;
    private final Feeds feeds;
    private final Connections connections;
    /** When changes were last reported to authors. All are told together, because each report waits for the disk. */
    private long toldAtMillis = Long.MIN_VALUE / 2;

    public Haves(CoreContext context, Feeds feeds, Connections connections) {
        this.context = context;
        this.feeds = feeds;
        this.connections = connections;
    }

    /** Schedules a report after entries by this author were received or pruned. */
    public void changed(NodeId author, Moment now) {
        for (Connection connection : connections.all()) {
            connection.untold.add(author);
            long tellAtMillis = connection.peer.equals(author)
                    ? Math.max(now.millis(), toldAtMillis + TELL_AUTHOR_MILLIS)
                    : now.millis() + TELL_MILLIS;
            connection.tellAtMillis = Math.min(connection.tellAtMillis, tellAtMillis);
        }
    }

    /** Sends the reports that are due. */
    public void tell(Moment now) {
        for (Connection connection : connections.all()) {
            if (now.millis() >= connection.tellAllAtMillis) {
                connection.tellAllAtMillis = now.millis() + context.config.syncPeriodMillis();
                tell(connection, feeds.all().stream().map(feed -> feed.author).toList(), true);
            } else if (now.millis() >= connection.tellAtMillis) {
                tell(connection, connection.untold, false);
                toldAtMillis = now.millis();
            }
        }
    }

    private void tell(Connection connection, Collection<NodeId> authors, boolean isComplete) {
        boolean isFirst = isComplete;
        List<Frame.Held> told = new ArrayList<>();
        int bytes = 0;
        for (NodeId author : authors) {
            Frame.Held held = held(feeds.of(author));
            told.add(held);
            bytes += BYTES_PER_AUTHOR + BYTES_PER_RANGE * held.held().rangeCount();
            if (bytes > MAX_COUNTED_BYTES) {
                context.send(connection, new Frame.Have(isFirst, told));
                told.clear();
                bytes = 0;
                isFirst = false;
            }
        }
        if (isFirst || !told.isEmpty()) {
            context.send(connection, new Frame.Have(isFirst, told));
        }
        connection.untold.clear();
        connection.tellAtMillis = Long.MAX_VALUE;
    }

    private static Frame.Held held(AuthorFeed feed) {
        if (feed.held.rangeCount() <= ChatLimits.MAX_RANGES_PER_AUTHOR) {
            return new Frame.Held(feed.author, feed.base, feed.held);
        }
        List<Ranges.Range> all = feed.held.list();
        Ranges newest = new Ranges();
        all.subList(all.size() - ChatLimits.MAX_RANGES_PER_AUTHOR, all.size())
                .forEach(range -> newest.add(range.first(), range.last()));
        return new Frame.Held(feed.author, feed.base, newest);
    }

    public long nextWakeMillis() {
        return connections.all().stream()
                .mapToLong(connection -> Math.min(connection.tellAtMillis, connection.tellAllAtMillis))
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
