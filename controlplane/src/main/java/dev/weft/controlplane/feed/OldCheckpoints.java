package dev.weft.controlplane.feed;

import dev.weft.controlplane.feed.FeedRules.Release;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the checkpoints of agents up to version 0.8. They released decisions too, so one that could not name all that
 * mattered also named the one before it.
 *
 * @param links the newest, and then each that is linked to it
 * @param kept the numbers that these name
 */
record OldCheckpoints(List<Entry> links, Set<Long> kept) {
    static final int MAX_LINKS = 16;

    static OldCheckpoints of(NavigableMap<Long, List<Entry>> held, FeedRules rules, @Nullable Entry newest) {
        List<Entry> links = new ArrayList<>();
        Set<Long> kept = new HashSet<>();
        Entry link = newest;
        while (link != null && links.size() < MAX_LINKS) {
            long before = link.sequence();
            Set<Long> named = rules.release(link).orElseThrow().kept();
            links.add(link);
            kept.addAll(named);
            link = named.stream()
                    .filter(number -> number < before)
                    .flatMap(number -> held.getOrDefault(number, List.of()).stream())
                    .filter(entry -> isOne(entry, rules))
                    .max(Feed.ORDER)
                    .orElse(null);
        }
        return new OldCheckpoints(links, kept);
    }

    static boolean isOne(Entry entry, FeedRules rules) {
        return rules.release(entry).filter(Release::isOld).isPresent();
    }

    /** Whether the newest can have meant the entry. A restored machine signs later ones under earlier numbers. */
    boolean follow(Entry entry) {
        return !links.isEmpty()
                && entry.sequence() <= links.getFirst().sequence()
                && entry.time() <= links.getFirst().time();
    }

    /** Whether the entry is the newest of them, or would be. */
    boolean isNewest(Entry entry, FeedRules rules) {
        return isOne(entry, rules) && (links.isEmpty() || Feed.ORDER.compare(entry, links.getFirst()) >= 0);
    }
}
