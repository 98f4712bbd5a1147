package dev.weft.simulator.mesh;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Checkpoints;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.nodeplane.step.RetentionConfig;
import java.util.List;
import java.util.Set;

/**
 * Checks that feeds stay bounded: every running node has a recent checkpoint, and no node keeps released entries longer
 * than it should. Applies only if clocks are correct.
 */
final class FeedOracle {
    /** Clocks are off by a little when a machine starts. */
    private static final long SLACK_MILLIS = 3_000;

    private final World world;
    private final RetentionConfig retention;

    FeedOracle(World world) {
        this.world = world;
        this.retention = world.plan.retention();
    }

    boolean holds() {
        return world.plan.hasShortMemory()
                && !world.plan.wrongClocks()
                && !world.plan.faults().contains(Fault.CLOCK_STEP);
    }

    /** The time within which all nodes must prune a released entry. */
    long settledAfterMillis() {
        return retention.retentionMillis() + 2 * retention.periodMillis() + SLACK_MILLIS;
    }

    void check(SimulatedNode node) {
        if (!node.isInRunningPhase()) {
            return;
        }
        Ledger ledger = node.core().ledger();
        FeedSet feeds = ledger.feeds();
        // Recent entries are left for the next period: a replayed datagram from a departed node may just have brought
        // news.
        long lastCheck = world.trueWallMillis() - 2 * retention.periodMillis();
        long unmarked = feeds.range(node.id, Checkpoints.newest(feeds, node.id) + 1, Long.MAX_VALUE).stream()
                .filter(entry -> HybridTime.wallMillis(entry.time()) < lastCheck)
                .mapToLong(Entry::sequence)
                .distinct() // the branches of a fork share their numbers
                .count();
        // A refused newcomer or the last member may have been in step with nobody, and then puts its checkpoints off.
        boolean hasCompany = ledger.view().members().stream()
                .anyMatch(other -> !other.id().equals(node.id) && other.status().isPresent());
        if (unmarked > retention.checkpointEntries() && hasCompany) {
            throw new AssertionError("node" + node.index + " has written no checkpoint for " + unmarked + " entries");
        }
        for (NodeId author : feeds.authors()) {
            boolean isWhole = ledger.overruledBy(author).isPresent();
            if (!isWhole && keepsTooMuch(feeds, author)) {
                throw new AssertionError("node" + node.index + " keeps of " + author.shortText() + " what it let go");
            }
        }
    }

    /** Whether the feed still holds an entry that was released long enough ago to have been pruned. */
    private boolean keepsTooMuch(FeedSet feeds, NodeId author) {
        long before = world.trueWallMillis() - settledAfterMillis();
        List<Entry> held = feeds.range(author, 1, Long.MAX_VALUE);
        Entry base = held.stream()
                .filter(entry ->
                        EventCodec.decode(entry) instanceof Checkpoint && HybridTime.wallMillis(entry.time()) < before)
                .reduce((earlier, later) -> later)
                .orElse(null);
        if (base == null || !(EventCodec.decode(base) instanceof Checkpoint checkpoint)) {
            return false;
        }
        Set<Entry> inEffect = Set.copyOf(feeds.inEffect(author));

        return held.stream()
                .anyMatch(entry -> entry.sequence() < base.sequence()
                        && !checkpoint.kept().contains(entry.sequence())
                        && !mayBeDecision(entry)
                        && !inEffect.contains(entry));
    }

    /** These are held for good, also where a traitor's checkpoint has released them. */
    private static boolean mayBeDecision(Entry entry) {
        return switch (EventCodec.decode(entry)) {
            case Event.Stated fact -> fact.byOwners();
            case Event.InviteIssued _, Event.AccessRules _, Event.Superseding _ -> true;
            default -> false;
        };
    }
}
