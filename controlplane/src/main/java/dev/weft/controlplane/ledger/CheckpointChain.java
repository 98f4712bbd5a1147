package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.ledger.KeptEntries.Kept;
import dev.weft.controlplane.ledger.KeptEntries.Rank;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.trust.Limits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Spreads an author's entries over checkpoints so that none is released between two of them.
 *
 * <p>Each checkpoint names the one before it, and readers follow {@link FeedSet#MAX_LINKS} of them, so a new one pushes
 * the oldest out. An entry is <i>due</i> if it would stop counting unless the next checkpoint names it. The author
 * writes that checkpoint before more entries are due than it can hold. Once the chain is full, spare places go to those
 * that will be due soonest.
 */
final class CheckpointChain {
    /** Every checkpoint repeats the rules, so that they also hold on a member that has missed the ones before it. */
    private final int placesForRules;

    /** One further place names the checkpoint before. */
    private final int places;

    /** At least this many decisions can follow a checkpoint before the next is needed. */
    private final int minRoom;

    /** The depth of the last link that readers follow; the newest has 0. */
    private static final int OLDEST = FeedSet.MAX_LINKS - 1;

    private final List<Kept> entries;

    /** For each number, the depth of the newest link that names it. */
    private final Map<Long, Integer> depths = new HashMap<>();

    private int length;

    /**
     * @param ranked what matters, the most important first; those beyond the capacity are released
     * @param links the checkpoints to build on, the newest first
     */
    CheckpointChain(List<Kept> ranked, List<FeedSet.Link> links, Limits limits) {
        this.placesForRules = Math.max(1, limits.checkpointPlaces() * 12 / Checkpoint.MAX_KEPT);
        this.minRoom = Math.max(1, limits.checkpointPlaces() * 32 / Checkpoint.MAX_KEPT);
        this.places = limits.checkpointPlaces() - 1 - placesForRules;
        this.length = links.size();
        this.entries = ranked.subList(0, Math.min(ranked.size(), capacity()));
        for (int depth = links.size() - 1; depth >= 0; depth--) {
            for (long number : links.get(depth).kept()) {
                depths.put(number, depth);
            }
        }
    }

    /** How many entries a chain can keep. */
    int capacity() {
        return FeedSet.MAX_LINKS * places - minRoom;
    }

    /** How many further essential entries the next checkpoint could take; negative if too many are due already. */
    int room() {
        return places
                - (int) entries.stream()
                        .filter(entry -> entry.isEssential() && depth(entry) >= OLDEST)
                        .count();
    }

    /** Whether one checkpoint is enough to keep everything. */
    boolean needsOnlyOne() {
        return entries.stream().filter(entry -> depth(entry) >= OLDEST).count() <= places && extend().size() == 1;
    }

    /** Plans the next checkpoints, and returns the numbers that each names besides its predecessor. */
    List<List<Long>> extend() {
        List<List<Long>> parts = new ArrayList<>();
        do {
            List<Long> part = nextPart();
            depths.replaceAll((number, depth) -> depth + 1);
            part.forEach(number -> depths.put(number, 0));
            length++;
            parts.add(part);
        } while (parts.size() < FeedSet.MAX_LINKS
                && (room() < minRoom || entries.stream().anyMatch(entry -> depth(entry) > OLDEST)));
        return parts;
    }

    private List<Long> nextPart() {
        // The sort is stable, so entries that are equally urgent stay in the order of their ranks.
        List<Kept> urgentFirst = entries.stream()
                .sorted(Comparator.comparingInt(entry -> -Math.min(depth(entry), OLDEST)))
                .toList();
        List<Long> part = new ArrayList<>();
        int rules = 0;
        int others = 0;
        for (Kept entry : urgentFirst) {
            boolean needsPlace = depth(entry) >= OLDEST || length >= OLDEST;
            if ((entry.rank() == Rank.RULES && rules++ < placesForRules) || (needsPlace && others++ < places)) {
                part.add(entry.number());
            }
        }
        part.sort(null);
        return part;
    }

    private int depth(Kept entry) {
        return depths.getOrDefault(entry.number(), OLDEST + 1);
    }
}
