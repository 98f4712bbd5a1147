package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/** Years of an owner's feed: more decisions than one answer holds, checkpoints, and up to two restores. */
public final class LongHistory {
    private final RandomGenerator random;

    /** The feed as each run has left it. */
    private final List<List<Entry>> runs = new ArrayList<>();

    public LongHistory(Author owner, RandomGenerator random) {
        this.random = random;
        int backedUp = owner.feed.size();
        for (int run = random.nextInt(3); run >= 0; run--) {
            owner.feed
                    .subList(random.nextInt(backedUp, owner.feed.size() + 1), owner.feed.size())
                    .clear();
            for (int entries = random.nextInt(1, random.nextBoolean() ? 30 : 900); entries > 0; entries--) {
                write(owner);
            }
            runs.add(List.copyOf(owner.feed));
        }
    }

    private void write(Author owner) {
        if (random.nextInt(200) == 0) {
            owner.write(new Event.Checkpoint(
                    List.of(), 0, decisionsAmong(owner.feed).size()));
        } else if (random.nextBoolean()) {
            owner.write(new Event.Revoked(new NodeId(1, random.nextLong()), 0));
        } else {
            owner.announce("owner");
        }
    }

    /** What a member holds that has followed one run, to its end or for a while. */
    public List<Entry> anyPart() {
        List<Entry> run = runs.get(random.nextInt(runs.size()));
        return random.nextBoolean() ? run : run.subList(0, 1 + random.nextInt(run.size()));
    }

    public static List<Entry> decisionsAmong(List<Entry> entries) {
        return entries.stream()
                .filter(entry -> entry.kind() == EventCodec.REVOKED)
                .toList();
    }

    /** {@code -Dhistory.seeds} says how many, and {@code -Dhistory.from} names the first. */
    public static LongStream seeds() {
        long from = Long.getLong("history.from", 1);
        return LongStream.range(from, from + Long.getLong("history.seeds", 20));
    }
}
