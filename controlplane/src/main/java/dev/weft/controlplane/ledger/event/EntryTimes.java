package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.ClockWasAhead;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Entry times as shown to users. Times in a feed never go back, so an author whose clock ran ahead continues from there
 * and publishes the offset ({@link ClockWasAhead}). The corrected times are used for display and for pruning, and never
 * decide what counts.
 */
public final class EntryTimes {
    private final Map<NodeId, NavigableMap<Long, Correction>> byAuthor = new HashMap<>();

    /**
     * The correction made by one entry.
     *
     * @param aheadMillis how far ahead the times are from that entry on
     * @param writtenMillis when it was written, by the corrected clock
     */
    private record Correction(long aheadMillis, long writtenMillis) {}

    /** Collects the corrections in these entries. */
    public static EntryTimes of(Collection<Entry> entries) {
        EntryTimes times = new EntryTimes();
        entries.forEach(times::add);
        return times;
    }

    /** Records the entry if it corrects its author's times, and returns whether it does. */
    public boolean add(Entry entry) {
        if (entry.kind() != EventCodec.CLOCK_WAS_AHEAD || !(EventCodec.decode(entry) instanceof ClockWasAhead event)) {
            return false;
        }
        long written = HybridTime.wallMillis(entry.time()) - event.aheadMillis();
        byAuthor.computeIfAbsent(entry.author(), author -> new TreeMap<>())
                .put(entry.sequence(), new Correction(event.aheadMillis(), written));
        return true;
    }

    public void clear() {
        byAuthor.clear();
    }

    /** How far ahead the times of the author's next entries are, according to its own correction. */
    public long aheadMillis(NodeId author) {
        NavigableMap<Long, Correction> corrections = byAuthor.get(author);
        return corrections == null ? 0 : corrections.lastEntry().getValue().aheadMillis();
    }

    /** When the entry was written. */
    public Instant at(Entry entry) {
        return HybridTime.toInstant(hybrid(entry));
    }

    /** When the entry was written, as a {@link HybridTime}. */
    public long hybrid(Entry entry) {
        NavigableMap<Long, Correction> corrections = byAuthor.get(entry.author());
        if (corrections == null) {
            return entry.time();
        }
        var before = corrections.floorEntry(entry.sequence());
        var next = corrections.higherEntry(entry.sequence());
        long written = HybridTime.wallMillis(entry.time());
        long ahead = before == null ? 0 : before.getValue().aheadMillis();
        if (next != null && written - ahead > next.getValue().writtenMillis()) {
            // Dated later than an entry written after it, so the clock was already ahead.
            ahead = next.getValue().aheadMillis();
        }
        return entry.time() - HybridTime.of(Math.min(ahead, written));
    }

    /** The earliest first. */
    public Comparator<Entry> order() {
        return Comparator.<Entry>comparingLong(this::hybrid).thenComparing(Entry::ref);
    }

    /** Whether the entry was written at or before {@code end}. */
    public boolean isUntil(Entry entry, Instant end) {
        return !at(entry).isAfter(end);
    }
}
