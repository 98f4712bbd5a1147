package dev.weft.controlplane.feed;

import java.util.Collection;
import java.util.List;

/**
 * Counts an author's forks. Each additional entry that claims the same position in the feed is a branch.
 *
 * <p>Where an entry needs no predecessor, however, a malicious member can sign many entries with the same number, each
 * naming a different predecessor, so that no two claim the same position. A tree with n branches has at most n + 1
 * entries per number. An author that has signed more than {@link FeedSet#MAX_BRANCHES} entries with one number has
 * therefore forked too often, whatever else is held.
 *
 * @param count a lower bound on the number of branches besides the first
 * @param crowd entries with the same number that alone prove there are too many branches; empty if the other branches
 *     prove it
 */
record Branches(int count, List<Entry> crowd) {
    static final Branches NONE = new Branches(0, List.of());

    /** Counts the branches in one author's entries, which are grouped by number. */
    static Branches of(Collection<List<Entry>> byNumber) {
        int count = 0;
        List<Entry> crowd = List.of();
        for (List<Entry> same : byNumber) {
            if (same.size() > 1) {
                count += same.size()
                        - (int) same.stream().map(Entry::previous).distinct().count();
            }
            if (crowd.isEmpty() && same.size() > FeedSet.MAX_BRANCHES) {
                crowd = same.subList(0, FeedSet.MAX_BRANCHES + 1);
            }
        }
        return count >= FeedSet.MAX_BRANCHES || crowd.isEmpty()
                ? new Branches(count, List.of())
                : new Branches(FeedSet.MAX_BRANCHES, crowd);
    }
}
