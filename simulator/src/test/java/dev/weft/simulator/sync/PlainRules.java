package dev.weft.simulator.sync;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedRules;
import dev.weft.controlplane.feed.FeedRules.Release;
import dev.weft.controlplane.feed.FeedRules.Weight;
import java.util.Optional;
import java.util.Set;

/** Feed rules with three kinds of entry: a checkpoint releases earlier transient ones and keeps durable ones. */
final class PlainRules implements FeedRules {
    static final int TRANSIENT = 4_711;
    static final int DURABLE = 4_712;
    static final int CHECKPOINT = 4_713;

    @Override
    public Optional<Release> release(Entry entry) {
        return entry.kind() == CHECKPOINT ? Optional.of(new Release(Set.of(), false, 0, 0)) : Optional.empty();
    }

    @Override
    public Weight weightOf(Entry entry, boolean isTrusted) {
        return entry.kind() == DURABLE ? Weight.FINAL : Weight.TRANSIENT;
    }
}
