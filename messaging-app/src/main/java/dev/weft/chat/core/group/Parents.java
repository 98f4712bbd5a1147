package dev.weft.chat.core.group;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.GroupBody;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Stubs;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Peers;
import dev.weft.chat.store.StoreWrite;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tracks causal references: chooses the parents of this node's messages, and checks those of incoming ones. */
public final class Parents {
    private final CoreContext context;
    private final Feeds feeds;
    private final Peers peers;

    /** Each other author's newest entry since this node last wrote one. */
    private final Map<NodeId, Entry> unnamed = new LinkedHashMap<>();

    public Parents(CoreContext context, Feeds feeds, Peers peers) {
        this.context = context;
        this.feeds = feeds;
        this.peers = peers;
        long lastOwn = feeds.head(feeds.of(context.self)).map(Entry::time).orElse(0L);
        context.follow(lastOwn);
        feeds.all().stream().flatMap(feed -> feeds.head(feed).stream()).forEach(head -> context.witness(head.time()));
        for (AuthorFeed feed : feeds.all()) {
            feeds.head(feed)
                    .filter(head -> head.time() > lastOwn
                            && context.isFollowed(head.time())
                            && !feed.author.equals(context.self))
                    .ifPresent(head -> unnamed.put(feed.author, head));
        }
    }

    /** Whether an entry is later than those of its parents that are here. */
    boolean areBefore(Entry entry, GroupBody body) {
        for (GroupBody.Parent parent : body.parents()) {
            Optional<Entry> here = feeds.get(parent.author(), parent.sequence());
            if (here.isPresent() && Stubs.shortHash(here.get()) != parent.shortHash()) {
                context.counters.count("entries.parent-differs");
            } else if (here.isPresent() && here.get().time() >= entry.time()) {
                return false;
            }
        }
        return true;
    }

    /** Records the effects of a stored entry: a new head, and any parents that are missing here. */
    void stored(Entry entry, GroupBody body) {
        if (entry.author().equals(context.self)) {
            unnamed.clear();
        } else if (feeds.of(entry.author()).held.last() == entry.sequence() && context.isFollowed(entry.time())) {
            unnamed.put(entry.author(), entry);
        }
        for (GroupBody.Parent parent : body.parents()) {
            if (peers.isAuthor(parent.author())) {
                name(feeds.of(parent.author()), parent.sequence(), entry);
            }
        }
    }

    private void name(AuthorFeed feed, long sequence, Entry by) {
        if (sequence > feed.known()) {
            Position at = ConversationItem.Group.positionOf(by);
            feed.named = sequence;
            feed.namedAt = at;
            context.outbox.write(new StoreWrite.HeadNamed(feed.author, sequence, at));
        }
    }

    /** The parents for this node's next entry: the newest entries that it has not referenced yet. */
    List<GroupBody.Parent> next() {
        List<Entry> newest = new ArrayList<>(unnamed.values());
        newest.sort(Comparator.comparingLong(Entry::time).reversed());
        return newest.subList(0, Math.min(newest.size(), ChatLimits.MAX_PARENTS)).stream()
                .map(entry -> new GroupBody.Parent(entry.author(), entry.sequence(), Stubs.shortHash(entry)))
                .toList();
    }
}
