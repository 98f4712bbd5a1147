package dev.weft.simulator.sync;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedRules;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Feed rules with three kinds of entry: a checkpoint releases earlier transient ones and keeps durable ones. */
final class PlainRules implements FeedRules {
    static final int TRANSIENT = 4_711;
    static final int DURABLE = 4_712;
    static final int CHECKPOINT = 4_713;

    @Override
    public Optional<Set<Long>> keeps(Entry entry) {
        return entry.kind() == CHECKPOINT ? Optional.of(Set.of()) : Optional.empty();
    }

    @Override
    public Weight weightOf(Entry entry, List<Entry> first) {
        return entry.kind() == DURABLE ? Weight.FINAL : Weight.TRANSIENT;
    }

    @Override
    public long reach() {
        return Long.MAX_VALUE;
    }
}
