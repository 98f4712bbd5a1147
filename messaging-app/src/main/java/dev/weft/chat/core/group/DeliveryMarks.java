package dev.weft.chat.core.group;

import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.conversation.Stubs;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.store.StoredState;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Tracks which of this node's group messages each peer has stored. A number proves nothing, since this node may be a
 * restored copy that has used it twice: the peer must name the entry's hash, or send the entry back.
 */
public final class DeliveryMarks {
    /** After marks are written, further reports are batched for this long. */
    public static final long MARK_MILLIS = 50;

    private final CoreContext context;
    private final Feeds feeds;
    private final NavigableMap<NodeId, Ranges> held = new TreeMap<>();
    /** Connections with unprocessed reports; at most one element per open or just closed connection. */
    private final Map<Connection, Ranges> news = new LinkedHashMap<>();

    private long markedAtMillis = Long.MIN_VALUE / 2;

    public DeliveryMarks(CoreContext context, Feeds feeds, StoredState state) {
        this.context = context;
        this.feeds = feeds;
        state.heldElsewhere().forEach((peer, ranges) -> held.put(peer, ranges.copy()));
    }

    /** The peer has named the hash of a run of entries. */
    public void confirmed(Connection from, Frame.Stored run) {
        AuthorFeed own = feeds.of(context.self);
        if (run.first() <= run.last()
                && feeds.get(context.self, run.last())
                        .filter(last -> Stubs.shortHash(last) == run.lastShortHash())
                        .isPresent()) {
            // With a gap or two histories here, the entries before the last one may not be its ancestors.
            boolean isChain = !own.isForked && own.held.containsAll(run.first(), run.last());
            proven(from, isChain ? run.first() : run.last(), run.last());
        }
    }

    /** The peer has sent back an entry that this node signed. */
    public void returned(Connection from, Entry entry) {
        feeds.get(context.self, entry.sequence()).ifPresent(here -> {
            from.compared.add(entry.sequence());
            if (Stubs.isSame(here, entry)) {
                proven(from, entry.sequence(), entry.sequence());
            }
        });
    }

    private void proven(Connection from, long first, long last) {
        from.compared.add(first, last);
        news.computeIfAbsent(from, key -> new Ranges()).add(first, last);
    }

    /** The entries of which the peer has reported only the numbers. */
    Ranges unproven(Connection from) {
        Ranges unproven = unmarked(from.peer, from.heldOf(context.self));
        unproven.removeAll(from.compared);
        return unproven;
    }

    /** Writes marks for the pending reports, unless marks were just written: each write waits for the disk. */
    public void writeDueMarks(Moment now) {
        if (now.millis() < nextWakeMillis()) {
            return;
        }
        for (Map.Entry<Connection, Ranges> report : news.entrySet()) {
            Connection from = report.getKey();
            for (Ranges.Range range :
                    unmarked(from.peer, withOriginals(report.getValue())).list()) {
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

    /** Whoever has a copy has the message. */
    private Ranges withOriginals(Ranges proven) {
        Ranges all = proven.copy();
        for (Ranges.Range range : proven.list()) {
            feeds.of(context.self)
                    .copies
                    .subMap(range.first(), true, range.last(), true)
                    .forEach((number, original) -> feeds.carriers(context.self, number, original.shortHash())
                            .headSet(number)
                            .forEach(all::add));
        }
        return all;
    }

    private Ranges unmarked(NodeId peer, Ranges numbers) {
        // No peer can have entries that were never written, and pruned entries need no mark.
        Ranges fresh = numbers.and(feeds.of(context.self).held);
        fresh.removeAll(marked(peer));
        return fresh;
    }

    private Ranges marked(NodeId peer) {
        return held.computeIfAbsent(peer, key -> new Ranges());
    }

    void dropped(long base) {
        held.values().forEach(ranges -> ranges.remove(0, base - 1));
    }
}
