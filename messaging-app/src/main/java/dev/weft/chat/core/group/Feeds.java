package dev.weft.chat.core.group;

import dev.weft.chat.conversation.GroupBody;
import dev.weft.chat.conversation.Original;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.store.ChatStore;
import dev.weft.chat.store.StoredState;
import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** All local group messages: their numbers in memory, their entries in the store. */
public final class Feeds {
    /**
     * Each new message references the ones its author saw last, so recent entries are read repeatedly. When many
     * members write at once, a parent can be a few hundred entries back.
     */
    private static final int MAX_RECENT = 384;

    private final ChatStore store;
    private final NavigableMap<NodeId, AuthorFeed> byAuthor = new TreeMap<>();

    /** Entries from the current step, which are not in the store yet. */
    private final NavigableMap<EntryRef, Entry> fresh = new TreeMap<>();

    /** A cache of the most recently added entries, including stored ones. */
    private final Map<EntryRef, Entry> recent = new LruMap<>(MAX_RECENT);

    public Feeds(ChatStore store, StoredState state) {
        this.store = store;
        for (StoredState.FeedState stored : state.feeds()) {
            AuthorFeed feed =
                    new AuthorFeed(stored.author(), stored.base(), stored.held().copy());
            feed.isForked = stored.isForked();
            feed.named = stored.named();
            feed.namedAt = stored.namedAt();
            byAuthor.put(stored.author(), feed);
            if (feed.isForked) {
                loadCopies(feed);
            }
        }
    }

    private void loadCopies(AuthorFeed feed) {
        for (long next = feed.held.first(); next > 0; next = feed.held.above(next + MAX_RECENT - 1)) {
            store.entries(feed.author, next, next + MAX_RECENT - 1, MAX_RECENT).forEach(entry -> noteCopy(feed, entry));
        }
    }

    private static void noteCopy(AuthorFeed feed, Entry entry) {
        Original.ofCopy(entry, GroupBody.ofStored(entry))
                .ifPresent(original -> feed.copies.put(entry.sequence(), original));
    }

    /**
     * The numbers under which a message is held: its original and its copies.
     *
     * @param sequence one of its numbers, which need not be held
     * @param shortHash that of its original
     */
    public NavigableSet<Long> carriers(NodeId author, long sequence, long shortHash) {
        NavigableSet<Long> found = new TreeSet<>();
        long first = sequence;
        for (Map.Entry<Long, Original> copy : copiesBy(author).entrySet()) {
            if (copy.getValue().shortHash() == shortHash) {
                found.add(copy.getKey());
                first = copy.getValue().sequence();
            }
        }
        get(author, first)
                .filter(entry -> Original.of(entry).shortHash() == shortHash)
                .ifPresent(entry -> found.add(entry.sequence()));
        return found;
    }

    /** Whether a copy shows that its author may have used this number twice. */
    public boolean isAmbiguous(NodeId author, long sequence) {
        return copiesBy(author).values().stream().anyMatch(original -> original.sequence() == sequence);
    }

    private Map<Long, Original> copiesBy(NodeId author) {
        return isForked(author) ? of(author).copies : Map.of();
    }

    /** Called when the step is taken; its entries are in the store from then on. */
    public void settle() {
        fresh.clear();
    }

    AuthorFeed of(NodeId author) {
        return byAuthor.computeIfAbsent(author, key -> new AuthorFeed(key, 1, new Ranges()));
    }

    Collection<AuthorFeed> all() {
        return byAuthor.values();
    }

    void add(Entry entry) {
        AuthorFeed feed = of(entry.author());
        if (entry.sequence() > feed.held.last()) {
            feed.head = entry;
        }
        feed.held.add(entry.sequence());
        feed.unbacked.remove(entry.sequence(), entry.sequence());
        fresh.put(entry.ref(), entry);
        recent.put(entry.ref(), entry);
        if (feed.isForked) {
            noteCopy(feed, entry);
        }
    }

    /** Puts a stub in the place of its entry. */
    public void replace(Entry stub) {
        recent.replace(stub.ref(), stub);
        fresh.replace(stub.ref(), stub);
        AuthorFeed feed = of(stub.author());
        if (stub.sequence() == feed.held.last()) {
            feed.head = stub;
        }
    }

    public boolean isForked(NodeId author) {
        AuthorFeed feed = byAuthor.get(author);
        return feed != null && feed.isForked;
    }

    boolean holds(NodeId author, long sequence) {
        AuthorFeed feed = byAuthor.get(author);
        return feed != null && feed.held.contains(sequence);
    }

    Optional<Entry> get(NodeId author, long sequence) {
        if (!holds(author, sequence)) {
            return Optional.empty();
        }
        AuthorFeed feed = of(author);
        if (sequence == feed.held.last()) {
            return head(feed);
        }
        EntryRef ref = new EntryRef(author, sequence);
        Entry found = recent.getOrDefault(ref, fresh.get(ref));
        return found != null ? Optional.of(found) : store.entry(author, sequence);
    }

    /** The entry with the highest number. */
    Optional<Entry> head(AuthorFeed feed) {
        if (feed.head == null && !feed.held.isEmpty()) {
            feed.head = store.entry(feed.author, feed.held.last()).orElse(null);
        }
        return Optional.ofNullable(feed.head);
    }

    /** Entries between two numbers, in order. */
    List<Entry> range(NodeId author, long first, long last, int maximum) {
        if (first > last) {
            return List.of();
        }
        List<Entry> stored = store.entries(author, first, last, maximum);
        Map<EntryRef, Entry> added = fresh.subMap(new EntryRef(author, first), true, new EntryRef(author, last), true);
        return added.isEmpty()
                ? stored
                : Stream.concat(stored.stream(), added.values().stream())
                        .sorted(java.util.Comparator.comparingLong(Entry::sequence))
                        .limit(maximum)
                        .toList();
    }

    void drop(AuthorFeed feed, long base) {
        feed.base = base;
        feed.held.remove(0, base - 1);
        feed.conflicts.remove(0, base - 1);
        feed.unbacked.remove(0, base - 1);
        feed.copies.headMap(base).clear();
        fresh.keySet().removeIf(ref -> ref.author().equals(feed.author) && ref.sequence() < base);
    }
}
