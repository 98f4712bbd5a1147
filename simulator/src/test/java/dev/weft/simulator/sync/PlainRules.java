package dev.weft.simulator.sync;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedRules;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Feed rules with three kinds of entries: a checkpoint releases the passing ones before it, and keeps the lasting. */
final class PlainRules implements FeedRules {
    static final int PASSING = 4_711;
    static final int LASTING = 4_712;
    static final int CHECKPOINT = 4_713;

    @Override
    public Optional<Set<Long>> keeps(Entry entry) {
        return entry.kind() == CHECKPOINT ? Optional.of(Set.of()) : Optional.empty();
    }

    @Override
    public Weight weightOf(Entry entry, List<Entry> first) {
        return entry.kind() == LASTING ? Weight.FINAL : Weight.PASSING;
    }

    @Override
    public long reach() {
        return Long.MAX_VALUE;
    }
}
