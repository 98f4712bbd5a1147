package dev.weft.chat.core.group;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.GroupBody;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Origin;
import dev.weft.chat.conversation.Original;
import dev.weft.chat.conversation.Stubs;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Deletions;
import dev.weft.chat.core.step.Peers;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.text.Content;
import dev.weft.chat.text.ContentCodec;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.Optional;

/**
 * Decides whether an incoming group message is stored, already known, or rejected. The author's signature authenticates
 * it, whichever peer delivered it. A message is accepted even if earlier ones are missing; the gap is then shown.
 */
public final class GroupIntake {
    private final CoreContext context;
    private final Feeds feeds;
    private final Peers peers;
    private final Parents parents;
    private final Signatures signatures;
    private final Deletions deletions;

    /** The outcome for an entry. */
    public enum Verdict {
        STORED,
        /** Already stored, or pruned earlier. */
        KNOWN,
        /** Signed by its author, but in conflict with stored entries. */
        MISFIT,
        /** Its author is unknown here. */
        NOBODYS,
        /** A stub whose deletion is not here, or not yet. */
        UNBACKED,
        /** Its signature is invalid, or it is malformed. */
        FORGED
    }

    public GroupIntake(
            CoreContext context,
            Feeds feeds,
            Peers peers,
            Parents parents,
            Signatures signatures,
            Deletions deletions) {
        this.context = context;
        this.feeds = feeds;
        this.peers = peers;
        this.parents = parents;
        this.signatures = signatures;
        this.deletions = deletions;
    }

    /** Validates an entry received over a connection, and stores it if it passes. */
    public Verdict take(Entry entry, Connection from, Origin origin, Moment now) {
        AuthorFeed feed = peers.isAuthor(entry.author()) ? feeds.of(entry.author()) : null;
        if (feed == null) {
            return refuse("entries.unknown-author", Verdict.NOBODYS);
        }
        if (entry.sequence() < feed.base) {
            return refuse("entries.dropped-before", Verdict.KNOWN);
        }
        Optional<Entry> here = feeds.get(entry.author(), entry.sequence());
        if (here.filter(held -> Stubs.isSame(held, entry)).isPresent()) {
            return refuse("entries.repeated", Verdict.KNOWN);
        }
        GroupBody body = bodyOf(entry).orElse(null);
        boolean isStub = Stubs.isStub(entry.wire());
        if (body != null && isStub && !isBacked(entry, body, from)) {
            if (origin == Origin.RECOVERED) {
                feed.unbacked.add(entry.sequence());
            }
            return refuse("entries.stub-unbacked", Verdict.UNBACKED);
        }
        if (body == null || (!isStub && !signatures.isGood(entry))) {
            return refuse(body == null ? "entries.malformed" : "entries.bad-signature", Verdict.FORGED);
        }
        if (here.isPresent()) {
            prove(feed, entry, now);
            keepTip(feed, entry);
            return refuse("entries.fork", Verdict.MISFIT);
        }
        if (!fitsNeighbours(entry, feed, now) || !parents.areBefore(entry, body)) {
            feed.conflicts.add(entry.sequence());
            if (feed.author.equals(context.self)) {
                prove(feed, entry, now);
            }
            keepTip(feed, entry);
            return refuse("entries.not-later", Verdict.MISFIT);
        }
        if (Original.ofCopy(entry, body).isPresent()) {
            prove(feed, entry, now);
        }
        store(entry, body, from, origin, now);
        return Verdict.STORED;
    }

    /**
     * This node was restored from an old copy, and the entry is from the history it lost. New entries continue after
     * it.
     */
    private void keepTip(AuthorFeed feed, Entry entry) {
        Entry known = feed.lostTip;
        if (feed.author.equals(context.self) && (known == null || known.sequence() < entry.sequence())) {
            feed.lostTip = entry;
        }
    }

    /** An operation of version 0.2 that has lost only its quote needs no deletion, if its author hands it over. */
    private boolean isBacked(Entry stub, GroupBody body, Connection from) {
        if (!Stubs.isErased(body.text())) {
            return from.peer.equals(stub.author())
                    && ContentCodec.decode(body.text()).kind() != Content.Kind.TEXT;
        }
        return !deletions
                .backing(ConversationItem.Group.targetOf(stub, ""), stub.author(), body.text(), stub.wire(), from.peer)
                .isEmpty();
    }

    private Verdict refuse(String counter, Verdict verdict) {
        context.counters.count(counter);
        return verdict;
    }

    public static Optional<GroupBody> bodyOf(Entry entry) {
        if (entry.kind() != GroupBody.KIND
                || entry.wireLength() > ChatLimits.MAX_ENTRY_BYTES
                || entry.sequence() > ChatLimits.MAX_SEQUENCE
                || entry.time() > ChatLimits.MAX_TIME) {
            return Optional.empty();
        }
        try {
            return Optional.of(GroupBody.decode(entry.body()));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    /**
     * Whether the entry's time lies between those of its stored neighbours; otherwise the order would contradict the
     * numbers.
     */
    private boolean fitsNeighbours(Entry entry, AuthorFeed feed, Moment now) {
        Optional<Entry> before = feeds.get(entry.author(), feed.held.below(entry.sequence()));
        Optional<Entry> after = feeds.get(entry.author(), feed.held.above(entry.sequence()));
        boolean isChained = before.map(other -> Stubs.follows(entry, other) || !isNext(other, entry))
                        .orElse(true)
                && after.map(other -> Stubs.follows(other, entry) || !isNext(entry, other))
                        .orElse(true);
        if (!isChained) {
            prove(feed, entry, now);
        }
        return before.map(Entry::time).orElse(0L) < entry.time()
                && after.map(Entry::time).orElse(Long.MAX_VALUE) > entry.time();
    }

    private static boolean isNext(Entry entry, Entry other) {
        return entry.sequence() + 1 == other.sequence();
    }

    /**
     * Records that the author has signed two histories: it was cloned or rolled back, or is lying. The first one seen
     * is kept.
     */
    private void prove(AuthorFeed feed, Entry other, Moment now) {
        if (feed.isForked) {
            return;
        }
        feed.isForked = true;
        context.outbox.write(new StoreWrite.Forked(feed.author, other.sequence(), Stubs.hash(other)));
        context.evidence(
                new MessageId.Group(feed.author, Original.of(other).sequence()),
                Evidence.What.CONTRADICTED,
                now,
                feed.author,
                0,
                "its author has signed another message with this number");
        context.outbox.log(true, "forked", "author", feed.author, "sequence", other.sequence());
        context.outbox.viewChanged();
    }

    private void store(Entry entry, GroupBody body, Connection from, Origin origin, Moment now) {
        boolean isDuplicate = feeds.isForked(entry.author()) && isHeld(entry.author(), Original.of(entry));
        feeds.add(entry);
        if (entry.author().equals(context.self)) {
            context.follow(entry.time());
        } else {
            context.witness(entry.time());
        }
        parents.stored(entry, body);
        context.counters.count("entries." + origin.word());
        ConversationItem.Group item = new ConversationItem.Group(
                context.nextArrival(),
                entry,
                body.text(),
                body.writtenAtMillis(),
                now.wallMillis(),
                origin,
                from.peer,
                from.id,
                !isDuplicate
                        && !context.isOwn(entry.author())
                        && !ContentCodec.decode(body.text()).isAddition()
                        && !Stubs.isErased(body.text()));
        context.outbox.add(item);
    }

    private boolean isHeld(NodeId author, Original original) {
        return !feeds.carriers(author, original.sequence(), original.shortHash())
                .isEmpty();
    }

    /** Decodes an entry; empty when it is malformed. */
    public static Optional<Entry> read(byte[] wire) {
        try {
            return Optional.of(Entry.decode(wire, ChatLimits.MAX_ENTRY_BYTES));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }
}
