package dev.weft.controlplane.ledger;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gaps in the feeds: entries that their authors released, and that were pruned here or never arrived. A checkpoint
 * lists the entries that still mattered when it was written, and those are held. So the state is complete from that
 * time on, but may be incomplete earlier.
 */
public final class Gaps {
    /**
     * The gap in one feed.
     *
     * @param next number of the first entry that is held without its predecessor
     * @param from when the last entry before the gap was written
     * @param over time of the checkpoint that released the missing entries
     */
    private record Gap(long next, Instant from, Instant over) {
        boolean isOpenAt(Instant time) {
            return !time.isBefore(from) && time.isBefore(over);
        }
    }

    private final Map<NodeId, Gap> gaps = new TreeMap<>();

    private Gaps() {}

    public static Gaps of(LedgerCopy ledger) {
        Gaps found = new Gaps();
        EntryTimes times = EntryTimes.of(ledger.entries());
        ledger.entries().stream()
                .collect(Collectors.groupingBy(Entry::author))
                .forEach((author, feed) -> gap(feed, times).ifPresent(gap -> found.gaps.put(author, gap)));
        return found;
    }

    /** Expects a sorted feed, in which an entry's predecessor comes shortly before it. */
    private static Optional<Gap> gap(List<Entry> feed, EntryTimes times) {
        int[] detached = IntStream.range(1, feed.size())
                .filter(at -> feed.get(at).sequence() > 1 && !isBeforeHeld(feed, at))
                .toArray();
        if (detached.length == 0) {
            return Optional.empty();
        }
        int first = detached[0];
        int last = detached[detached.length - 1];
        Entry next = feed.get(last);
        Instant over = feed.subList(last, feed.size()).stream()
                .filter(EventCodec::isCheckpoint)
                .findFirst()
                .map(times::at)
                .orElse(times.at(next));
        return Optional.of(new Gap(feed.get(first).sequence(), times.at(feed.get(first - 1)), over));
    }

    private static boolean isBeforeHeld(List<Entry> feed, int index) {
        Entry entry = feed.get(index);
        for (int i = index - 1; i >= 0 && feed.get(i).sequence() >= entry.sequence() - 1; i--) {
            if (entry.follows(feed.get(i))) {
                return true;
            }
        }
        return false;
    }

    /** The time from which all feeds are complete; empty if there are no gaps. */
    public Optional<Instant> over() {
        return latest(gaps.values().stream());
    }

    /** The latest end of the gaps open at that time; empty if every entry that counted then is held. */
    public Optional<Instant> overAt(Instant time) {
        return latest(gaps.values().stream().filter(gap -> gap.isOpenAt(time)));
    }

    /** Whether the author's feed has a gap before this entry. */
    boolean isBefore(Entry entry) {
        Gap gap = gaps.get(entry.author());
        return gap != null && gap.next() <= entry.sequence();
    }

    private static Optional<Instant> latest(Stream<Gap> some) {
        return some.map(Gap::over).max(Comparator.naturalOrder());
    }
}
