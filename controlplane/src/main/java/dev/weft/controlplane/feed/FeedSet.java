package dev.weft.controlplane.feed;

import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The feeds that a node holds, in memory. A plain object for one thread.
 *
 * <p>A feed may be cut: entries beyond the cut are held but do not count, and only a few methods, such as
 * {@link #heldSequence}, expose them. An author that signed several entries with the same number has forked: all its
 * branches are held, up to {@link #MAX_BRANCHES}.
 */
public final class FeedSet {
    /** The limit on a feed's branches besides the first. This many are proof enough against the author. */
    public static final int MAX_BRANCHES = 8;

    private final NavigableMap<NodeId, Feed> feeds = new TreeMap<>();
    /** Feeds with no visible entries. */
    private final NavigableMap<NodeId, Feed> hidden = new TreeMap<>();

    /** The authors by the kinds of their first entries, of which one that forked has several. */
    private final Map<Integer, SortedSet<NodeId>> byFirstKind = new HashMap<>();

    private final DigestTree digests = new DigestTree();
    private final FeedRules rules;
    private long entryCount;

    /** Creates an empty set whose feeds never release entries. */
    public FeedSet() {
        this(FeedRules.NONE);
    }

    /**
     * Creates an empty set.
     *
     * @param rules decides which entries release which others
     */
    public FeedSet(FeedRules rules) {
        this.rules = rules;
    }

    /**
     * A copy with the same cuts, which another thread may use.
     *
     * @param itsRules must weigh the entries as this set's rules do
     */
    public FeedSet copy(FeedRules itsRules) {
        FeedSet copy = new FeedSet(itsRules);
        feeds.forEach((author, feed) -> copy.feeds.put(author, feed.copy(itsRules)));
        hidden.forEach((author, feed) -> copy.hidden.put(author, feed.copy(itsRules)));
        byFirstKind.forEach((kind, authors) -> copy.byFirstKind.put(kind, new TreeSet<>(authors)));
        copy.feeds.forEach((author, feed) -> copy.digests.change(author, 0, feed.digest()));
        copy.entryCount = entryCount;
        return copy;
    }

    /** Classifies the entry without changing anything or verifying its signature. */
    public EntryFit check(Entry entry) {
        Feed feed = held(entry.author());
        if (feed == null) {
            return entry.sequence() == 1 ? EntryFit.NEXT : EntryFit.GAP;
        }
        Feed.Placement place = feed.placementOf(entry);
        if (place == Feed.Placement.HELD) {
            return EntryFit.DUPLICATE;
        }
        if (feed.isClosed()) {
            return EntryFit.TOO_MANY_BRANCHES;
        }
        // A conflicting first entry is proof against its author even if the original does not count.
        if (entry.sequence() > Math.max(1, feed.isSettled() ? 1 : feed.cut())) {
            return EntryFit.BEYOND_CUT;
        }
        return switch (place) {
            case HELD -> EntryFit.DUPLICATE;
            case IN_ORDER -> EntryFit.NEXT;
            case AHEAD -> EntryFit.AHEAD;
            // Entries that a cut names must be accepted despite others written in their place.
            case BESIDE ->
                feed.branchCount() < MAX_BRANCHES || feed.isNamed() ? EntryFit.FORK : EntryFit.TOO_MANY_BRANCHES;
            case RELEASED -> EntryFit.RELEASED;
            case TOO_FAR -> EntryFit.TOO_FAR;
            case GAP -> EntryFit.GAP;
            case DETACHED -> EntryFit.DETACHED;
        };
    }

    /**
     * Adds an entry for which {@link #check} returns {@link EntryFit#NEXT}, {@link EntryFit#AHEAD} or
     * {@link EntryFit#FORK}. The caller must have verified its signature.
     */
    public void add(Entry entry) {
        EntryFit offer = check(entry);
        if (offer != EntryFit.NEXT && offer != EntryFit.AHEAD && offer != EntryFit.FORK) {
            throw new IllegalArgumentException(entry + " cannot be added: " + offer);
        }
        restore(entry);
    }

    /** Adds a previously held entry or a proof of a fork, even if its predecessor is missing. */
    public void restore(Entry entry) {
        change(entry.author(), feed -> feed.add(entry));
        if (entry.sequence() == 1) {
            byFirstKind.computeIfAbsent(entry.kind(), kind -> new TreeSet<>()).add(entry.author());
        }
    }

    /** The same for many entries of one author, none of which is its first. */
    public void restoreAll(NodeId author, Collection<Entry> entries) {
        change(author, feed -> feed.addAll(entries));
    }

    /**
     * Stops counting the author's entries beyond the cut; with a cut at 0, none count.
     *
     * @param close whether only the first entry counts, because the author has forked too often
     */
    public void limit(NodeId author, Cut cut, boolean close) {
        if (held(author) != null) {
            change(author, feed -> feed.limit(cut, close));
        }
    }

    /** Drops a feed in which no entry counts. */
    public void forget(NodeId author) {
        if (hidden.remove(author) != null) {
            byFirstKind.values().forEach(authors -> authors.remove(author));
        }
    }

    /**
     * Drops the entries that one of the author's checkpoints has released, unless they still count.
     *
     * @param before number of the checkpoint
     * @return whether anything was dropped
     */
    public boolean prune(NodeId author, long before) {
        boolean[] dropped = new boolean[1];
        if (feeds.containsKey(author)) {
            change(author, feed -> dropped[0] = feed.prune(before));
        }
        return dropped[0];
    }

    /** Drops the entries of a held feed that have a higher number. */
    public void dropAfter(NodeId author, long sequence) {
        change(author, feed -> feed.dropAfter(sequence));
    }

    /** A copy without those entries. */
    public FeedSet upTo(NodeId author, long sequence) {
        FeedSet copy = copy(rules);
        copy.dropAfter(author, sequence);
        return copy;
    }

    /**
     * Returns the part of an incomplete feed that a store must keep.
     *
     * @param below the lowest number from which the feed may be complete
     */
    public Pruning remains(NodeId author, long below) {
        Feed feed = held(author);
        long base = feed == null ? 1 : Math.max(below, feed.wholeFrom());
        return new Pruning(author, base, feed == null ? Set.of() : feed.heldBelow(base));
    }

    /** The number of the author's newest checkpoint that counts; 1 when there is none. */
    public long base(NodeId author) {
        Feed feed = held(author);
        return feed == null ? 1 : feed.base();
    }

    /** How many of the author's entries no checkpoint can release. */
    public long lasting(NodeId author) {
        Feed feed = held(author);
        return feed == null ? 0 : feed.extent().lasting(Long.MAX_VALUE);
    }

    /** How many of the author's entries are visible. */
    public long size(NodeId author) {
        Feed feed = feeds.get(author);
        return feed == null ? 0 : feed.size();
    }

    /** How many of the author's entries are held, including those beyond the cut. */
    public long heldCount(NodeId author) {
        Feed feed = held(author);
        return feed == null ? 0 : feed.heldCount();
    }

    private @Nullable Feed held(NodeId author) {
        Feed feed = feeds.get(author);
        return feed == null ? hidden.get(author) : feed;
    }

    private void change(NodeId author, Consumer<Feed> change) {
        Feed known = held(author);
        Feed feed = known == null ? new Feed(rules) : known;
        long digestBefore = feed.digest();
        long sizeBefore = feed.size();
        change.accept(feed);
        digests.change(author, digestBefore, feed.digest());
        entryCount += feed.size() - sizeBefore;
        (feed.cut() == 0 ? feeds : hidden).remove(author);
        (feed.cut() == 0 ? hidden : feeds).put(author, feed);
    }

    /** Whether the entry is held, visible or not. */
    public boolean holds(Entry entry) {
        Feed feed = held(entry.author());
        return feed != null && feed.holds(entry);
    }

    /** The number of the author's last held entry, even if beyond the cut; 0 if there is none. */
    public long heldSequence(NodeId author) {
        Feed feed = held(author);
        return feed == null ? 0 : feed.heldSequence();
    }

    /** The author's first entry, even if beyond the cut; if there are several, every node picks the same one. */
    public Optional<Entry> first(NodeId author) {
        return Optional.ofNullable(held(author)).flatMap(Feed::first);
    }

    /** Whether the entry can be placed without its predecessor, which may be gone. */
    public boolean mayStandAlone(Entry entry) {
        Feed feed = held(entry.author());
        return feed != null && feed.mayStandAlone(entry.sequence());
    }

    /** The predecessor of {@code entry}, if it is held. */
    public Optional<Entry> before(Entry entry) {
        return range(entry.author(), entry.sequence() - 1, entry.sequence() - 1).stream()
                .filter(entry::follows)
                .findFirst();
    }

    /** The rank of the author's feed. The node with the higher rank has entries that the other lacks. */
    public long rank(NodeId author) {
        Feed feed = feeds.get(author);
        return feed == null ? 0 : feed.rank();
    }

    /** The number of the author's last entry; 0 when there is none. */
    public long headSequence(NodeId author) {
        Feed feed = feeds.get(author);
        return feed == null ? 0 : feed.headSequence();
    }

    /** The author's last entry; if several share that number, every node picks the same one. */
    public Optional<Entry> head(NodeId author) {
        return Optional.ofNullable(feeds.get(author)).flatMap(Feed::head);
    }

    /** The entry with that number; if there are several, every node picks the same one. */
    public Optional<Entry> get(EntryRef ref) {
        return Optional.ofNullable(feeds.get(ref.author())).flatMap(feed -> feed.get(ref.sequence()));
    }

    /** The author's held entries numbered {@code from} to {@code to}, inclusive, in dependency order. */
    public List<Entry> range(NodeId author, long from, long to) {
        Feed feed = feeds.get(author);
        return feed == null ? List.of() : feed.range(from, to);
    }

    /** The author's entries that count, in order; it has released the others. */
    public List<Entry> counting(NodeId author) {
        Feed feed = feeds.get(author);
        return feed == null ? List.of() : feed.counting();
    }

    /** Whether the author's newest checkpoint has arrived before some of the entries that it keeps. */
    public boolean isCatchingUp(NodeId author) {
        Feed feed = feeds.get(author);
        return feed != null && feed.isCatchingUp();
    }

    /** The author's entries that count, and those that an old checkpoint releases while what it names is missing. */
    public List<Entry> inEffect(NodeId author) {
        Feed feed = feeds.get(author);
        return feed == null ? List.of() : feed.inEffect();
    }

    /** The author's entries that count, and those that would if it wrote a checkpoint now that names them. */
    public List<Entry> countingAfterCheckpoint(NodeId author) {
        Feed feed = feeds.get(author);
        return feed == null ? List.of() : feed.countingAfterCheckpoint();
    }

    /** Whether the author must write a checkpoint before its entry of that number counts. */
    public boolean isTooFar(NodeId author, long sequence) {
        Feed feed = held(author);
        return feed != null && feed.extent().isTooFar(sequence);
    }

    /** The author's entries that would count under the given cut. */
    public List<Entry> counting(NodeId author, Cut cut) {
        Feed feed = held(author);
        return feed == null ? List.of() : feed.extent(cut).counting();
    }

    /** Whether all of the author's entries that would count under the given cut are held. */
    public boolean isWhole(NodeId author, Cut cut) {
        Feed feed = held(author);
        return feed != null && feed.extent(cut).isWhole();
    }

    /** Whether the entry could count under the given cut, judging by the held entries. */
    public boolean mayCount(Entry entry, Cut cut) {
        Feed feed = cut.isExact() ? held(entry.author()) : null;
        return feed == null ? entry.sequence() <= cut.last() : feed.mayCount(entry, cut);
    }

    /** Whether the author's cut is exact and all entries that it names are held. */
    public boolean isSettled(NodeId author) {
        Feed feed = held(author);
        return feed != null && feed.isSettled();
    }

    /**
     * Returns an exact cut that names the author's entries that count locally, up to a number.
     *
     * @param toName selects which older entries should count when the chain no longer reaches them
     * @return empty when nothing is held up to that number
     */
    public Optional<Cut> exactCut(NodeId author, long number, UnaryOperator<List<Entry>> toName) {
        return Optional.ofNullable(feeds.get(author)).flatMap(feed -> feed.exactCut(number, toName));
    }

    /**
     * The author's entries after that number, ordered for sending to a peer that lacks them. The newest checkpoint
     * comes first, because it lists the older entries.
     *
     * @param limit the maximum number of entries
     */
    public List<Entry> after(NodeId author, long sequence, int limit) {

        Feed feed = feeds.get(author);
        return feed == null ? List.of() : feed.after(sequence, limit);
    }

    /** Both sides of the author's conflicting entries, ordered by number; almost always empty. */
    public List<Entry> contradictions(NodeId author) {
        Feed feed = feeds.get(author);
        return feed == null ? List.of() : feed.contradictions();
    }

    /** The lowest number that the author has used twice. */
    public OptionalLong forkedAt(NodeId author) {
        return contradictions(author).stream().mapToLong(Entry::sequence).min();
    }

    /** Whether the author has forked so often, up to that number, that no more forks are accepted. */
    public boolean isFullOfForks(NodeId author, long upTo) {
        Feed feed = held(author);
        return feed != null && feed.branches(upTo).count() >= MAX_BRANCHES;
    }

    /** Whether further forks by this author are rejected. */
    public boolean isFullOfForks(NodeId author) {
        Feed feed = held(author);
        return feed != null && feed.branchCount() >= MAX_BRANCHES;
    }

    /** Whether these entries would make their author's feed {@linkplain #isFullOfForks full of forks}. */
    public boolean wouldFillWithForks(NodeId author, Collection<Entry> entries) {
        Feed feed = held(author);
        return feed != null && !feed.isNamed() && feed.branchesWith(entries).count() >= MAX_BRANCHES;
    }

    /** How many branches the author's feed has besides the first. */
    public int forks(NodeId author) {
        Feed feed = held(author);
        return feed == null ? 0 : feed.branchCount();
    }

    /** All authors in the order of their ids. */
    public Collection<NodeId> authors() {
        return Collections.unmodifiableSet(feeds.keySet());
    }

    /** The authors between two ids, inclusive, in order. */
    public Collection<NodeId> authors(NodeId from, NodeId to) {
        return Collections.unmodifiableSet(feeds.subMap(from, true, to, true).keySet());
    }

    /** The authors whose {@link #first} entry is of that kind, in order. */
    public List<NodeId> authorsBeginningWith(int kind) {
        return byFirstKind.getOrDefault(kind, Collections.emptySortedSet()).stream()
                .filter(feeds::containsKey)
                .filter(author ->
                        first(author).filter(first -> first.kind() == kind).isPresent())
                .toList();
    }

    /** Every visible entry, author by author. */
    public List<Entry> entries() {
        List<Entry> all = new ArrayList<>();
        feeds.values().forEach(feed -> all.addAll(feed.visible()));
        return Collections.unmodifiableList(all);
    }

    /** The author's held entries, visible or not. */
    public List<Entry> heldOf(NodeId author) {
        Feed feed = held(author);
        return feed == null ? List.of() : feed.held();
    }

    /** An object that is the same for as long as neither the author's held entries nor its cut change. */
    public Optional<Object> state(NodeId author) {
        return Optional.ofNullable(held(author)).map(Feed::state);
    }

    /** Every held entry, visible or not. */
    public List<Entry> held() {
        List<Entry> all = new ArrayList<>();
        Stream.concat(feeds.values().stream(), hidden.values().stream()).forEach(feed -> all.addAll(feed.held()));
        return Collections.unmodifiableList(all);
    }

    /** Like {@link #exactCut}, but among the wanted ones of all held entries, whatever the present cut. */
    public Optional<Cut> exactCutOfHeld(NodeId author, Predicate<Entry> wanted, UnaryOperator<List<Entry>> toName) {
        return Optional.ofNullable(held(author)).flatMap(feed -> feed.exactCutOfHeld(wanted, toName));
    }

    public long entryCount() {
        return entryCount;
    }

    /** The digest of the author's feed; 0 if there is no such feed. */
    public long digestOf(NodeId author) {
        Feed feed = feeds.get(author);
        return feed == null ? 0 : feed.digest();
    }

    /** Short digest of all entries that count. Equal sets have equal digests. */
    public long digest() {
        return digests.digest();
    }

    /** The digests of parts of the set: an author contributes {@link #digestOf} its feed. */
    public DigestTree digests() {
        return digests;
    }
}
