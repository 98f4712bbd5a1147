package dev.weft.controlplane.feed;

import static dev.weft.controlplane.identity.Hashes.mix;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All locally held entries of one author. They almost always form one chain. If the author's state was cloned or rolled
 * back, several entries share a number, and the entries form a tree in which every path is a chain. Parts of the chain
 * that the author has released may be gone.
 *
 * <p>Only entries up to the cut are visible: later ones are held but ignored. The cut may move in either direction.
 * {@link Extent} decides which visible entries count. In a closed feed only the first entry counts, but the fork proofs
 * that caused it to be closed are shown too.
 */
final class Feed {
    static final long NO_CUT = Long.MAX_VALUE;

    /** The rank of a closed feed: higher than any other, and the same on every node that has closed it. */
    static final long CLOSED_RANK = Long.MAX_VALUE;

    /** The order in which an author's entries are always listed: each comes before those that build on it. */
    static final Comparator<Entry> ORDER =
            Comparator.comparingLong(Entry::sequence).thenComparing(Entry::shortHash, Long::compareUnsigned);

    /** How far back {@link #inEffect} looks. A member that catches up gets one chain of checkpoints at a time. */
    private static final int MAX_INCOMPLETE_CHECKPOINTS = 4 * OldCheckpoints.MAX_LINKS;

    private final FeedRules rules;
    /** Entries by number; those with the same number in {@link #ORDER}. */
    private NavigableMap<Long, List<Entry>> held = new TreeMap<>();

    /** Whether a copy has the same {@link #held}, which then must not change. */
    private boolean isShared;

    private Extent extent;
    private Cut end = Cut.NONE;
    private long cut = NO_CUT;
    private boolean closed;
    private Branches branches = Branches.NONE;
    private long size;
    private long digest;

    private Derived derived = new Derived();

    /** What is worked out on demand, and holds until the feed changes. */
    private static final class Derived {
        @Nullable
        List<Entry> visible;

        @Nullable
        List<Entry> counting;

        @Nullable
        Boolean hasHoles;
        /** The cut that {@link Feed#mayCount} has tried last. */
        @Nullable
        Trial trial;
    }

    private record Trial(Cut cut, Optional<Set<Entry>> named) {}

    /** Where an entry would go. */
    enum Placement {
        HELD,
        /** It follows a held entry, or needs no predecessor. */
        IN_ORDER,
        /** It releases the entries that would precede it. */
        AHEAD,
        /** It has the same predecessor as a held entry. */
        BESIDE,
        /** The author has released it. */
        RELEASED,
        /** It follows a held entry, but is too far past the author's newest checkpoint. */
        TOO_FAR,
        /** Not known yet, because its predecessor is missing. */
        GAP,
        /** Its predecessor is missing and conflicts with a held entry. */
        DETACHED
    }

    Feed(FeedRules rules) {
        this.rules = rules;
        this.extent = new Extent(held, rules, end);
    }

    /** A copy that shares nothing that can change. */
    Feed copy(FeedRules itsRules) {
        Feed copy = new Feed(itsRules);
        isShared = true;
        copy.isShared = true;
        copy.held = held;
        copy.derived.visible = derived.visible;
        copy.derived.counting = derived.counting;
        copy.extent = extent.over(held, itsRules);
        copy.end = end;
        copy.cut = cut;
        copy.closed = closed;
        copy.branches = branches;
        copy.size = size;
        copy.digest = digest;
        if (extent.isTooFar(heldSequence())) {
            // Its rules may reach further.
            copy.recount();
        }
        return copy;
    }

    Placement placementOf(Entry entry) {
        long sequence = entry.sequence();
        if (holds(entry)) {
            return Placement.HELD;
        }
        if (held.isEmpty()) {
            return sequence == 1 ? Placement.IN_ORDER : Placement.GAP;
        }
        if (extent.isContested(entry) || at(sequence).size() >= FeedSet.MAX_BRANCHES) {
            return Placement.BESIDE;
        }
        boolean tooFar = extent.isTooFar(entry);
        if (!extent.wouldCount(entry) && !tooFar && sequence <= cut) {
            return Placement.RELEASED;
        }
        if (mayStandAlone(sequence) || at(sequence - 1).stream().anyMatch(entry::follows)) {
            return tooFar ? Placement.TOO_FAR : Placement.IN_ORDER;
        }
        if (rules.release(entry).isPresent()) {
            return Placement.AHEAD;
        }
        return sequence > heldSequence() + 1 ? Placement.GAP : Placement.DETACHED;
    }

    /** Whether an entry with that number needs no predecessor, because the predecessor may be gone. */
    boolean mayStandAlone(long sequence) {
        return cut != NO_CUT || (extent.base() > 1 && sequence <= extent.base() + 1);
    }

    private List<Entry> at(long sequence) {
        return held.getOrDefault(sequence, List.of());
    }

    boolean holds(Entry entry) {
        return at(entry.sequence()).contains(entry);
    }

    /** Adds an entry regardless of its place; does nothing if it is already held. */
    void add(Entry entry) {
        if (holds(entry)) {
            return;
        }
        // An owner's history arrives by the thousand, and after its newest checkpoint.
        boolean fillsHole = at(entry.sequence()).isEmpty() && size + 1 < end.minEntries() && extent.standsApart(entry);
        boolean simple = entry.sequence() > Math.max(1, heldSequence())
                && entry.sequence() <= cut
                && !(end.isExact() && entry.sequence() == cut)
                && !extent.isTooFar(entry)
                && rules.release(entry).isEmpty();
        put(entry);
        if (simple || fillsHole) {
            Optional<Entry> overtaken = extent.latest();
            extent = extent.with(entry);
            digest ^= entry.shortHash();
            digest ^= overtaken
                    .filter(latest -> !extent.counts(latest))
                    .map(Entry::shortHash)
                    .orElse(0L);
        } else if (!extent.isTooFar(entry) || at(entry.sequence()).size() > 1) {
            recount();
        }
    }

    /** The same for many entries, of which it works out only once which count. */
    void addAll(Collection<Entry> entries) {
        entries.forEach(this::put);
        recount();
    }

    /** Call this before {@link #held} changes. */
    private void change() {
        derived = new Derived();
        if (isShared) {
            isShared = false;
            held = new TreeMap<>(held);
            extent = extent.over(held, rules);
        }
    }

    private void put(Entry entry) {
        change();
        List<Entry> others = held.putIfAbsent(entry.sequence(), List.of(entry));
        if (others == null) {
            size++;
        } else if (!others.contains(entry)) {
            held.put(
                    entry.sequence(),
                    Stream.concat(others.stream(), Stream.of(entry))
                            .sorted(ORDER)
                            .toList());
            size++;
        }
    }

    private void recount() {
        derived = new Derived();
        extent = new Extent(held, rules, end);
        digest = extent.counting().stream().mapToLong(Entry::shortHash).reduce(0, (a, b) -> a ^ b);
        branches = extent.isSettled() ? Branches.NONE : branches(cut);
    }

    Extent extent() {
        return extent;
    }

    /** The number from which no entries are released; 1 if none have been. */
    long base() {
        return extent.base();
    }

    /**
     * Drops the entries that the checkpoint with this number has released, and that do not count. A thief can release
     * decisions by an old checkpoint, so those of a trusted author are held for the cut that voids it.
     *
     * @return whether anything was dropped
     */
    boolean prune(long before) {
        // A cut may make that checkpoint the newest again.
        Extent then = new Extent(held, rules, Cut.at(before));
        Set<Entry> needed = awaitsOldKept()
                ? inEffect().stream()
                        .filter(entry -> extent.weightOf(entry) == FeedRules.Weight.DECISION
                                || rules.release(entry).isPresent())
                        .collect(Collectors.toSet())
                : Set.of();
        List<Entry> gone = select(
                held.headMap(before, false),
                entry -> !then.alwaysCounts(entry)
                        && !needed.contains(entry)
                        && !extent.counts(entry)
                        && !(extent.isTrusted() && extent.weightOf(entry) == FeedRules.Weight.DECISION));
        gone.forEach(entry -> {
            change();
            List<Entry> left = at(entry.sequence()).stream()
                    .filter(other -> !other.equals(entry))
                    .toList();
            if (left.isEmpty()) {
                held.remove(entry.sequence());
            } else {
                held.put(entry.sequence(), left);
            }
        });
        size -= gone.size();
        return !gone.isEmpty();
    }

    void dropAfter(long sequence) {
        change();
        Map<Long, List<Entry>> tail = held.tailMap(sequence, false);
        size -= tail.values().stream().mapToLong(List::size).sum();
        tail.clear();
        recount();
    }

    /** The number after which every entry follows a held one. */
    long wholeFrom() {
        for (Map.Entry<Long, List<Entry>> each : held.descendingMap().entrySet()) {
            List<Entry> before = at(each.getKey() - 1);
            boolean follow =
                    each.getValue().stream().allMatch(entry -> before.stream().anyMatch(entry::follows));
            if (each.getKey() > 1 && !follow) {
                return each.getKey();
            }
        }
        return 1;
    }

    /** The numbers of the held entries below {@code sequence}. */
    Set<Long> heldBelow(long sequence) {
        return held.headMap(sequence, false).keySet();
    }

    long heldSequence() {
        return held.isEmpty() ? 0 : held.lastKey();
    }

    /** The first entry, visible or not; if there are several, the lowest in {@link #ORDER}. */
    Optional<Entry> first() {
        return at(1).stream().findFirst();
    }

    /** How often the author has forked up to the cut. */
    int branchCount() {
        return branches.count();
    }

    Branches branches(long upTo) {
        return size == held.size()
                ? Branches.NONE
                : Branches.of(held.headMap(upTo, true).values());
    }

    /** The same up to the cut, if these entries were held too. */
    Branches branchesWith(Collection<Entry> added) {
        return Branches.of(Stream.concat(visible().stream(), added.stream())
                .distinct()
                .collect(Collectors.groupingBy(Entry::sequence))
                .values());
    }

    void limit(Cut newEnd, boolean close) {
        end = newEnd;
        cut = newEnd.last();
        closed = close;
        recount();
    }

    long cut() {
        return cut;
    }

    boolean isClosed() {
        return closed;
    }

    /** Whether the cut is exact and all entries that it names are held, so that no others are accepted. */
    boolean isSettled() {
        return extent.isSettled();
    }

    /** Whether the cut is exact, even if some entries that it names are missing. */
    boolean isNamed() {
        return end.isExact();
    }

    /** Returns the exact cut that keeps only the visible entries that would count with a cut at that number. */
    Optional<Cut> exactCut(long number, UnaryOperator<List<Entry>> toName) {
        return exactCut(range(1, number), number, toName);
    }

    /** The same among all held entries, up to the last one that is wanted. */
    Optional<Cut> exactCutOfHeld(Predicate<Entry> wanted, UnaryOperator<List<Entry>> toName) {
        List<Entry> entries = held().stream().filter(wanted).toList();
        return exactCut(entries, entries.isEmpty() ? 0 : entries.getLast().sequence(), toName);
    }

    /** All held entries, visible or not, in {@link #ORDER}. */
    List<Entry> held() {
        return select(held, entry -> true);
    }

    private Optional<Cut> exactCut(List<Entry> entries, long number, UnaryOperator<List<Entry>> toName) {
        NavigableMap<Long, List<Entry>> visible = new TreeMap<>();
        entries.forEach(entry -> visible.computeIfAbsent(entry.sequence(), same -> new ArrayList<>())
                .add(entry));
        Extent then = new Extent(visible, rules, Cut.at(number));
        return visible.isEmpty() ? Optional.empty() : Optional.of(Cut.of(then.counting(), toName));
    }

    /** The number of the last visible entry; 0 when there is none. */
    long headSequence() {
        return Math.min(heldSequence(), closed ? 1 : cut);
    }

    /** The value that two nodes compare: the node with the higher rank has entries that the other lacks. */
    long rank() {
        if (closed) {
            return CLOSED_RANK;
        }
        Map.Entry<Long, List<Entry>> last = cut == NO_CUT ? held.lastEntry() : held.floorEntry(cut);
        return last == null ? 0 : last.getKey();
    }

    /** The last visible entry; if several share that number, every node picks the same one. */
    Optional<Entry> head() {
        Map.Entry<Long, List<Entry>> last = held.floorEntry(headSequence());
        List<Entry> same = last == null ? List.of() : range(last.getKey(), last.getKey());
        return same.isEmpty() ? Optional.empty() : Optional.of(same.getLast());
    }

    /** The visible entry with that number; if there are several, every node picks the same one. */
    Optional<Entry> get(long sequence) {
        return range(sequence, sequence).stream().findFirst();
    }

    /** The visible entries, in {@link #ORDER}. */
    List<Entry> visible() {
        if (derived.visible == null) {
            derived.visible = range(1, NO_CUT);
        }
        return derived.visible;
    }

    /** Those in the inclusive range. */
    List<Entry> range(long from, long to) {
        long last = Math.min(to, cut);
        return from > last
                ? List.of()
                : select(
                        held.subMap(from, true, last, true),
                        entry -> closed ? isProofOfClosure(entry) : !isSettled() || extent.counts(entry));
    }

    /** Every pass over a ledger comes through here, and a stream of streams takes several times as long. */
    static List<Entry> select(Map<Long, List<Entry>> byNumber, Predicate<Entry> wanted) {
        List<Entry> selected = new ArrayList<>();
        for (List<Entry> same : byNumber.values()) {
            for (int i = 0; i < same.size(); i++) {
                if (wanted.test(same.get(i))) {
                    selected.add(same.get(i));
                }
            }
        }
        return Collections.unmodifiableList(selected);
    }

    /** Includes the newest checkpoint: a node with only the first entry could not use proofs far past it. */
    private boolean isProofOfClosure(Entry entry) {
        return entry.sequence() == 1 || isProof(entry) || extent.isBase(entry);
    }

    private boolean isProof(Entry entry) {
        return (branches.crowd().isEmpty() || entry.sequence() == 1)
                ? extent.isContested(entry)
                : branches.crowd().contains(entry);
    }

    /** The entries that count, in {@link #ORDER}. */
    List<Entry> counting() {
        if (derived.counting == null) {
            derived.counting = closed ? at(1) : extent.counting();
        }
        return derived.counting;
    }

    /** See {@link FeedSet#isCatchingUp}. */
    boolean isCatchingUp() {
        if (derived.hasHoles == null) {
            derived.hasHoles = !closed && !isSettled() && extent.hasHoles();
        }
        return derived.hasHoles;
    }

    private boolean awaitsOldKept() {
        return extent.lacksOldKept() && isCatchingUp();
    }

    /** See {@link FeedSet#inEffect}. */
    List<Entry> inEffect() {
        if (!awaitsOldKept()) {
            return counting();
        }
        List<Extent> extents = new ArrayList<>(List.of(extent));
        for (Extent before = extent; extents.size() <= MAX_INCOMPLETE_CHECKPOINTS && before.lacksOldKept(); ) {
            before = new Extent(
                    held, rules, Cut.at(before.oldCheckpoints().getFirst().sequence() - 1));
            extents.add(before);
        }
        return visible().stream()
                .filter(entry -> extents.stream().anyMatch(each -> each.counts(entry)))
                .toList();
    }

    /** The entries that count, plus those that would after another checkpoint. */
    List<Entry> countingAfterCheckpoint() {
        return visible().stream()
                .filter(entry -> extent.counts(entry) || extent.isTooFar(entry))
                .toList();
    }

    /** The extent that the given cut would produce. */
    Extent extent(Cut withCut) {
        return withCut.equals(end) ? extent : new Extent(held, rules, withCut);
    }

    /**
     * See {@link Extent#mayCount}. Settling who the owners are asks this thousands of times about cuts that it only
     * tries, so it avoids computing their extents, which decodes the feed.
     */
    boolean mayCount(Entry entry, Cut withCut) {
        if (withCut.equals(end)) {
            return extent.mayCount(entry);
        }
        Trial known = derived.trial;
        if (known == null || !known.cut().equals(withCut)) {
            known = new Trial(withCut, withCut.named(held));
            derived.trial = known;
        }
        return known.named().map(named -> named.contains(entry)).orElse(entry.sequence() <= withCut.last());
    }

    /**
     * Returns the entries after a number to send to peers: those that count, with the checkpoints first. For a closed
     * feed, returns the proofs regardless of the number.
     */
    List<Entry> after(long sequence, int limit) {
        if (closed) {
            return visible().stream()
                    .sorted(Comparator.comparing(entry -> entry.sequence() > 1 && !extent.isBase(entry)))
                    .limit(limit)
                    .toList();
        }
        long base = extent.base();
        if (base == 1 || sequence >= base) {
            return sequence == Long.MAX_VALUE ? List.of() : counting(sequence + 1, limit);
        }
        // A peer that lacks even the first entry needs it before it can use a checkpoint.
        Set<Entry> all = new LinkedHashSet<>(sequence == 0 ? at(1) : List.of());
        all.addAll(at(base));
        // A peer accepts each only after the one that names it, but many would crowd out the rest of each response.
        List<Entry> links = extent.oldCheckpoints();
        all.addAll(sequence == 0 || links.size() <= OldCheckpoints.MAX_LINKS / 2 ? links : links.subList(0, 1));
        all.removeIf(entry -> !extent.counts(entry));
        all.addAll(counting(sequence + 1, limit));
        return all.stream().limit(limit).toList();
    }

    private List<Entry> counting(long from, int limit) {
        List<Entry> counting = new ArrayList<>();
        for (List<Entry> same : held.tailMap(from, true).values()) {
            for (Entry entry : same) {
                if (entry.sequence() > cut || counting.size() == limit) {
                    return counting;
                }
                if (extent.counts(entry)) {
                    counting.add(entry);
                }
            }
        }
        return counting;
    }

    /** An object that is the same for as long as the feed does not change. */
    Object state() {
        return derived;
    }

    /** How many entries are held, visible or not. */
    long heldCount() {
        return size;
    }

    /** How many entries are visible. */
    long size() {
        return cut == NO_CUT && !closed ? size : visible().size();
    }

    /** The conflicting entries that prove a fork and show where it is. */
    List<Entry> contradictions() {
        return branches.count() == 0
                ? List.of()
                : visible().stream().filter(this::isProof).toList();
    }

    /**
     * A digest that is equal for two feeds of one author exactly when the same entries count: the XOR of the first 8
     * bytes of their hashes.
     */
    long digest() {
        if (closed) {
            Entry first = at(1).get(0);
            return mix(first.author().high() ^ mix(first.author().low()));
        }
        return cut == 0 ? 0 : digest;
    }
}
