package dev.weft.chat.core.group;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.GroupBody;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Original;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.conversation.Stubs;
import dev.weft.chat.conversation.TextParts;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.text.Content;
import dev.weft.chat.text.ContentCodec;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.time.Moment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Sends messages again that peers cannot accept, because this node wrote them after a restore and they conflict with
 * the history that it had lost. Each gets a copy with a new number; see {@link Original}.
 */
public final class Resends {
    /** Conflicts are collected for this long, so that the copies keep the order of their originals. */
    private static final long COLLECT_MILLIS = 500;

    private final CoreContext context;
    private final Feeds feeds;
    private final OwnFeed ownFeed;
    private final Haves haves;

    /** Some of the numbers held in this node's feed. */
    private Ranges displaced = new Ranges();

    private long dueAtMillis = Long.MAX_VALUE;

    public Resends(CoreContext context, Feeds feeds, OwnFeed ownFeed, Haves haves) {
        this.context = context;
        this.feeds = feeds;
        this.ownFeed = ownFeed;
        this.haves = haves;
    }

    /**
     * A peer holds this lost entry, so it refuses those with the same number or with a time on the wrong side of it.
     */
    public void conflictsWith(Entry lost, Moment now) {
        Ranges held = feeds.of(context.self).held;
        context.follow(lost.time());
        displace(lost.sequence(), entry -> true);
        // A lost message that was deleted takes its number too, but its deletion may be the entry that is refused here.
        Ranges stubs = feeds.of(context.self).unbacked.and(held);
        for (long stub = stubs.below(lost.sequence()); stub > 0; stub = stubs.below(stub)) {
            displaced.add(stub);
        }
        long below = held.below(lost.sequence());
        while (displace(below, entry -> entry.time() >= lost.time())) {
            below = held.below(below);
        }
        long above = held.above(lost.sequence());
        while (displace(above, entry -> entry.time() <= lost.time())) {
            above = held.above(above);
        }
        dueAtMillis = Math.min(dueAtMillis, now.millis() + COLLECT_MILLIS);
    }

    /** A stub has no signature, so it counts only below a lost entry, which may have come before it. */
    public void stubCameBack(Moment now) {
        Entry lost = feeds.of(context.self).lostTip;
        if (lost != null) {
            conflictsWith(lost, now);
        }
    }

    private boolean displace(long sequence, Predicate<Entry> conflicts) {
        boolean isDisplaced =
                feeds.get(context.self, sequence).filter(conflicts).isPresent();
        if (isDisplaced) {
            displaced.add(sequence);
        }
        return isDisplaced;
    }

    public long nextWakeMillis() {
        return ownFeed.isSettled() ? dueAtMillis : Long.MAX_VALUE;
    }

    /** Writes the copies that are due, and returns whether there were any. */
    public boolean writeDueCopies(Moment now) {
        if (now.millis() < nextWakeMillis()) {
            return false;
        }
        Ranges held = feeds.of(context.self).held.copy();
        Map<String, MessageId> copied = new HashMap<>();
        for (long next = displaced.and(held).first(); next > 0; next = held.above(next)) {
            feeds.get(context.self, next).ifPresent(entry -> copyIfNeeded(entry, copied, now));
        }
        displaced = new Ranges();
        dueAtMillis = Long.MAX_VALUE;
        if (!copied.isEmpty()) {
            // Peers fetch the copies: sent live, their old writing times would look like a wrong clock.
            haves.changed(context.self, now);
            context.outbox.log(true, "sent-again", "messages", copied.size());
        }
        return !copied.isEmpty();
    }

    /**
     * Earlier versions find a target by its number alone, so edits, deletions and reactions follow it to its copy.
     *
     * @param copied the copies so far, by {@link Content.Target#key}
     */
    private void copyIfNeeded(Entry entry, Map<String, MessageId> copied, Moment now) {
        GroupBody body = GroupBody.ofStored(entry);
        Content content = ContentCodec.decode(body.text());
        MessageId target = copied.get(content.target().key());
        Original original = Original.of(entry);
        boolean isNeeded = displaced.contains(entry.sequence()) || (target != null && content.isAddition());
        if (!isNeeded
                || Stubs.isErased(body.text())
                || feeds.carriers(context.self, entry.sequence(), original.shortHash())
                                .higher(entry.sequence())
                        != null) {
            return;
        }
        String text = body.text();
        if (target != null) {
            List<String> parts =
                    TextParts.of(new Content(content.kind(), content.target().at(target.shortText()), content.words()));
            text = parts.size() == 1 ? parts.get(0) : text;
        }
        ConversationItem.Group copy =
                ownFeed.append(new GroupBody(body.writtenAtMillis(), original.asParents(context.self), text), now);
        copied.put(copy.asTarget("").key(), copy.id());
        context.counters.count("entries.sent-again");
        context.evidence(
                new MessageId.Group(context.self, entry.sequence()),
                Evidence.What.SENT,
                now,
                null,
                0,
                "again, as number " + copy.entry().sequence()
                        + ", because it conflicts with messages that this chat had lost");
        if (feeds.get(context.self, entry.sequence() + 1)
                .filter(next -> next.time() == entry.time() + 1)
                .isEmpty()) {
            // Only the parts of one long text may have consecutive hybrid times.
            context.nextTime(now);
        }
    }
}
