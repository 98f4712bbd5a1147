package dev.weft.chat.core.group;

import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.store.StoreWrite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.List;

/** Prunes messages by age and count, always keeping each author's newest. */
public final class Retention {
    /**
     * Pruning waits until the excess passes the limit divided by this number, because each batch costs a transaction.
     */
    private static final int SLACK_SHARE = 10;

    /**
     * Ids of direct messages are kept this many times longer than the messages, so that a late duplicate is still
     * recognized.
     */
    private static final int ID_LIVES = 3;

    private static final long OLD_PERIOD_MILLIS = 600_000;

    private final CoreContext context;
    private final Feeds feeds;
    private final DeliveryMarks marks;
    private final Haves haves;
    private long oldDroppedAt = Long.MIN_VALUE / 2;

    public Retention(CoreContext context, Feeds feeds, DeliveryMarks marks, Haves haves) {
        this.context = context;
        this.feeds = feeds;
        this.marks = marks;
        this.haves = haves;
    }

    /** Enforces the count limit after an entry by this author was stored. */
    public void stored(NodeId author, Moment now) {
        AuthorFeed feed = feeds.of(author);
        int kept = context.config.keptPerAuthor();
        long base = feed.held.last() - kept + 1;
        if (base > feed.base + kept / SLACK_SHARE) {
            drop(feed, base, now);
        }
    }

    /** Called periodically to prune messages that were stored too long ago. */
    public void age(Moment now) {
        long aged = context.agedMillis(context.config.keptMillis(), now);
        long oldest = aged - context.config.keptMillis();
        for (AuthorFeed feed : List.copyOf(feeds.all())) {
            long first = feed.held.first();
            if (first > 0 && first < feed.held.last()) {
                long base = Math.min(
                        context.store.firstStoredSince(feed.author, oldest).orElse(Long.MAX_VALUE), feed.held.last());
                if (base > feed.base && base > first) {
                    drop(feed, base, now);
                }
            }
        }
        if (now.millis() - oldDroppedAt >= OLD_PERIOD_MILLIS) {
            oldDroppedAt = now.millis();
            context.outbox.write(new StoreWrite.OldDropped(oldest, aged - ID_LIVES * context.config.keptMillis()));
        }
    }

    private void drop(AuthorFeed feed, long base, Moment now) {
        feeds.drop(feed, base);
        if (feed.author.equals(context.self)) {
            marks.dropped(base);
        }
        context.counters.count("feeds.dropped");
        context.outbox.write(new StoreWrite.FeedDropped(feed.author, base));
        context.outbox.notice(new Notice.Dropped(feed.author, base));
        haves.changed(feed.author, now);
    }
}
