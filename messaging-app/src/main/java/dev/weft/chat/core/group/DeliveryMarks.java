package dev.weft.chat.core.group;

import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.store.StoredState;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Tracks which of this node's group messages each peer reports as stored. */
public final class DeliveryMarks {
    /** After marks are written, further reports are batched for this long. */
    public static final long MARK_MILLIS = 50;

    private final CoreContext context;
    private final Feeds feeds;
    private final NavigableMap<NodeId, Ranges> held = new TreeMap<>();
    /** Connections with unprocessed reports; at most one element per open or just closed connection. */
    private final Set<Connection> news = new LinkedHashSet<>();

    private long markedAtMillis = Long.MIN_VALUE / 2;

    public DeliveryMarks(CoreContext context, Feeds feeds, StoredState state) {
        this.context = context;
        this.feeds = feeds;
        state.heldElsewhere().forEach((peer, ranges) -> held.put(peer, ranges.copy()));
    }

    /** The peer has reported which entries it has. */
    public void said(Connection from) {
        if (!fresh(from).isEmpty()) {
            news.add(from);
        }
    }

    /** Writes marks for the pending reports, unless marks were just written: each write waits for the disk. */
    public void writeDueMarks(Moment now) {
        if (now.millis() < nextWakeMillis()) {
            return;
        }
        for (Connection from : news) {
            for (Ranges.Range range : fresh(from).list()) {
                marked(from.peer).add(range.first(), range.last());
                context.outbox.write(new StoreWrite.HeldElsewhere(
                        from.peer, range.first(), range.last(), now.wallMillis(), from.id));
                context.outbox.notice(new Notice.HeldElsewhere(from.peer, range.first(), range.last()));
            }
        }
        news.clear();
        markedAtMillis = now.millis();
    }

    public long nextWakeMillis() {
        return news.isEmpty() ? Long.MAX_VALUE : markedAtMillis + MARK_MILLIS;
    }

    /** The entries that the peer reports and that are not marked yet. */
    private Ranges fresh(Connection from) {
        // No peer can have entries that were never written, and pruned entries need no mark.
        Ranges fresh = from.heldOf(context.self).and(feeds.of(context.self).held);
        fresh.removeAll(marked(from.peer));
        return fresh;
    }

    private Ranges marked(NodeId peer) {
        return held.computeIfAbsent(peer, key -> new Ranges());
    }

    void dropped(long base) {
        held.values().forEach(ranges -> ranges.remove(0, base - 1));
    }
}
