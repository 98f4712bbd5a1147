package dev.weft.controlplane.ledger;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.Event.AboutSelf;
import dev.weft.controlplane.ledger.event.Event.Accusation;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.Event.Left;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * All incarnations of one node, in feed order. A forked node may have two with the same number. Leaving ends the
 * history: nothing its keys sign afterwards affects its state.
 *
 * @param lives its incarnations; the first begins with its admission
 * @param contradictions groups of its entries that claim the same position in its feed; nearly always none
 * @param voidEntries how many entries about itself it wrote after it had left
 * @param times when all of these were written
 */
public record IncarnationHistory(
        List<IncarnationRecord> lives, List<List<Entry>> contradictions, int voidEntries, EntryTimes times) {
    public static IncarnationHistory of(LedgerCopy ledger, NodeId node, EntryTimes times) {
        List<Entry> own = ledger.feedOf(node);
        List<IncarnationRecord> lives = new ArrayList<>();
        int voidEntries = 0;
        boolean left = false;
        for (Entry entry : own) {
            if (EventCodec.decode(entry) instanceof AboutSelf event && isInItsPlace(entry, event, lives.isEmpty())) {
                if (left) {
                    voidEntries++;
                } else {
                    lives.add(new IncarnationRecord(entry, event, new Accusations(), new Accusations()));
                }
                left |= event instanceof Left;
            }
        }
        accuse(ledger, lives);
        return new IncarnationHistory(List.copyOf(lives), Contradictions.groups(own), voidEntries, times);
    }

    /** An admission counts only at the start of the feed; if there are two, the first counts. */
    private static boolean isInItsPlace(Entry entry, AboutSelf event, boolean first) {
        boolean isAdmission = event instanceof Genesis || event instanceof Admission;
        return isAdmission ? first : entry.sequence() > 1;
    }

    private static void accuse(LedgerCopy ledger, List<IncarnationRecord> lives) {
        Map<Incarnation, IncarnationRecord> byTarget = new HashMap<>();
        lives.forEach(life -> byTarget.put(life.incarnation(), life));
        for (Entry entry : ledger.entries()) {
            if (Accused.isAccusation(entry) && EventCodec.decode(entry) instanceof Accusation accusation) {
                Optional.ofNullable(byTarget.get(accusation.target()))
                        .ifPresent(life -> life.accuse(entry, accusation));
            }
        }
    }

    /** The previous incarnation, on any branch; null for the first. */
    @Nullable
    public IncarnationRecord before(int index) {
        long sequence = lives.get(index).beginning().sequence();
        for (int i = index - 1; i >= 0; i--) {
            if (lives.get(i).beginning().sequence() < sequence) {
                return lives.get(i);
            }
        }
        return null;
    }

    /**
     * Index of the first incarnation to report. Goes back to the last accused one if that is older than the last
     * {@code reportedLives}, because users ask why a node died even after it has come back.
     */
    public int firstReported(int reportedLives) {
        int first = Math.max(0, lives.size() - reportedLives);
        for (int i = lives.size() - 2; i >= 0; i--) {
            if (lives.get(i).isAccused()) {
                return Math.min(i, first);
            }
        }
        return first;
    }

    /**
     * The time from which all entries about the node are held; entries about an incarnation may be released once it has
     * ended. The admission is not counted as an incarnation, since an announcement follows immediately.
     *
     * @return null when nothing can be missing
     */
    @Nullable
    public Instant wholeSince(Gaps gaps) {
        return IntStream.range(1, lives.size())
                .filter(i -> i > 1 || gaps.isBefore(lives.get(i).beginning()))
                .mapToObj(i -> times.at(lives.get(i).beginning()))
                .flatMap(next -> gaps.overAt(next.minusMillis(1)).stream())
                .max(Comparator.naturalOrder())
                .orElse(null);
    }

    /** For an entry that contradicts others, a note saying how many there are; otherwise empty. */
    public String contradiction(Entry entry) {
        return contradictions.stream()
                .filter(group -> group.contains(entry))
                .findFirst()
                .map(group -> " (one of " + group.size() + " entries that it signed as number " + entry.sequence()
                        + ": it was cloned or rolled back)")
                .orElse("");
    }

    /** Entries that contradict others and do not begin an incarnation. */
    public List<Entry> otherContradictions() {
        return contradictions.stream()
                .flatMap(List::stream)
                .filter(entry ->
                        lives.stream().noneMatch(life -> life.beginning().equals(entry)))
                .toList();
    }
}
