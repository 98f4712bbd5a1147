package dev.weft.chat.core.group;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.GroupBody;
import dev.weft.chat.conversation.Origin;
import dev.weft.chat.conversation.Stubs;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.Connections;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Peers;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.time.Moment;
import java.util.List;
import java.util.Optional;

/**
 * Writes this node's group messages. After a start, it waits for peers to report how much of this node's feed they
 * hold: the store may be an old copy, and two messages with the same number would look like a fork.
 */
public final class OwnFeed {
    /** While peers claim to hold more of this node's feed, it waits up to this multiple of the usual time. */
    private static final int MAX_WAITS = 6;

    /** A peer that claims entries it never delivers can stall this node only once per period. */
    private static final long DOUBT_PERIOD_MILLIS = 300_000;

    private final CoreContext context;
    private final Feeds feeds;
    private final Parents parents;
    private final Peers peers;
    private final Connections connections;
    private long askingSince;
    /** Until this time, claims by peers cannot make this node wait again. */
    private long doubtAt = Long.MIN_VALUE;

    private boolean isSettled;
    private boolean hasRoster;

    public OwnFeed(
            CoreContext context, Feeds feeds, Parents parents, Peers peers, Connections connections, Moment now) {
        this.context = context;
        this.feeds = feeds;
        this.parents = parents;
        this.peers = peers;
        this.connections = connections;
        this.askingSince = now.millis();
        feeds.head(feeds.of(context.self)).ifPresent(head -> context.follow(head.time()));
    }

    public void rosterCame() {
        hasRoster = true;
    }

    public boolean isSettled() {
        return isSettled;
    }

    /** When to check again whether the feed is settled. */
    public long nextWakeMillis(Moment now) {
        return isSettled ? Long.MAX_VALUE : Math.max(askingSince + context.config.settleMillis(), now.millis() + 200);
    }

    /** Checks whether all peers have reported, or have had enough time to. */
    public void checkSettled(Moment now) {
        boolean isMissing = isOwnMissing();
        if (isSettled && isMissing && now.millis() >= doubtAt) {
            isSettled = false;
            askingSince = now.millis();
            context.outbox.viewChanged();
        }
        // A peer that was thought to be offline came back within the waiting period.
        if (isSettled && now.millis() - askingSince < context.config.settleMillis() && !hasHeardAll()) {
            isSettled = false;
            context.outbox.viewChanged();
        }
        if (isSettled) {
            return;
        }
        long waited = now.millis() - askingSince;
        boolean isWaitOver = waited >= context.config.settleMillis();
        boolean hasGivenUp = waited >= MAX_WAITS * context.config.settleMillis();
        if (hasGivenUp || (!isMissing && (isWaitOver || (hasRoster && hasHeardAll())))) {
            isSettled = true;
            doubtAt = now.millis() + (hasGivenUp ? DOUBT_PERIOD_MILLIS : 0);
            context.outbox.log(
                    false, "own-feed", "entries", feeds.of(context.self).held.last(), "waitedMillis", waited);
            context.outbox.viewChanged();
        }
    }

    private boolean hasHeardAll() {
        return peers.members().stream()
                .filter(member -> member.chatId() != null && !context.self.equals(member.chatId()))
                .filter(member -> member.status().isPresent())
                .allMatch(member -> connections
                        .to(java.util.Objects.requireNonNull(member.chatId()))
                        .filter(connection -> connection.hasReportedAll)
                        .isPresent());
    }

    /** Whether a connected peer reports entries of this node's feed that are missing here. */
    private boolean isOwnMissing() {
        AuthorFeed own = feeds.of(context.self);
        for (Connection connection : connections.all()) {
            if (!own.missingOf(connection.heldOf(context.self)).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** The predecessor of the next entry. It may be an entry that only peers hold, so that no number is reused. */
    private Optional<Entry> last(AuthorFeed own) {
        Entry lost = own.lostTip;
        return lost != null && lost.sequence() > own.held.last() ? Optional.of(lost) : feeds.head(own);
    }

    public ConversationItem.Group write(String text, Moment now) {
        ConversationItem.Group item = append(new GroupBody(Math.max(0, now.wallMillis()), parents.next(), text), now);
        parents.stored(item.entry(), new GroupBody(item.writtenAtMillis(), List.of(), text));
        context.outbox.sendToAll(
                connections.all(), context.start(), new Frame.Live(item.entry().wire()));
        for (Connection connection : connections.all()) {
            context.evidence(item.id(), Evidence.What.SENT, now, connection.peer, connection.id, "");
        }
        return item;
    }

    /** Signs and stores the next entry. */
    ConversationItem.Group append(GroupBody body, Moment now) {
        AuthorFeed own = feeds.of(context.self);
        Optional<Entry> head = last(own);
        head.ifPresent(entry -> context.follow(entry.time()));

        Entry entry = Entry.sign(
                context.crypto,
                context.identity.signing(),
                context.identity.key(),
                head.map(Entry::sequence).orElse(0L) + 1,
                head.map(Stubs::hash).orElseGet(Entry::noPrevious),
                context.nextTime(now),
                GroupBody.KIND,
                body.encode());
        feeds.add(entry);

        ConversationItem.Group item = new ConversationItem.Group(
                context.nextArrival(),
                entry,
                body.text(),
                body.writtenAtMillis(),
                now.wallMillis(),
                Origin.WRITTEN,
                context.self,
                0,
                false);
        context.counters.count("entries.written");
        context.outbox.add(item);

        return item;
    }
}
