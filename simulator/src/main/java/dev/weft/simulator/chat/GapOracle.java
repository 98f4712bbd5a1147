package dev.weft.simulator.chat;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.Gap;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.store.StoredState;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Checks, by recomputing gaps from the disk, that every gap shown is real and every real gap is shown. */
final class GapOracle {
    private final ChatWorld world;

    GapOracle(ChatWorld world) {
        this.world = world;
    }

    void check(ChatMachine machine) {
        Map<NodeId, Ranges> shown = new TreeMap<>();
        List<Gap> gaps = machine.core().view().gaps();
        for (Gap gap : gaps) {
            NodeId room = gap.with().peer();
            if (room == null) {
                shown.computeIfAbsent(gap.author(), author -> new Ranges()).add(gap.first(), gap.last());
            } else {
                ChatOracles.require(
                        LongStream.rangeClosed(gap.first(), gap.last())
                                .allMatch(number -> machine.disk
                                        .rooms()
                                        .message(room, gap.author(), number)
                                        .isEmpty()),
                        machine,
                        "shows a gap where it has messages",
                        gap);
            }
        }
        boolean hasBad = world.machines.stream().anyMatch(other -> other.isBad);
        for (StoredState.FeedState feed : machine.disk.load().feeds()) {
            Ranges here = shown.getOrDefault(feed.author(), new Ranges());
            for (Ranges.Range hole : feed.held().holes(feed.base(), feed.held().last())) {
                ChatOracles.require(
                        gaps.size() >= ChatLimits.MAX_GAPS || here.containsAll(hole.first(), hole.last()),
                        machine,
                        "hides that it lacks",
                        hole,
                        "of",
                        feed.author());
            }
            for (Ranges.Range gap : here.list()) {
                isReal(machine, feed, gap, hasBad);
            }
        }
    }

    private void isReal(ChatMachine machine, StoredState.FeedState feed, Ranges.Range gap, boolean hasBad) {
        ChatOracles.require(
                feed.held().within(gap.first(), gap.last()).isEmpty() && gap.first() >= feed.base(),
                machine,
                "shows a gap where it has messages",
                gap);
        // Parents named by malicious members need not exist.
        boolean isByOthers = gap.last() > feed.held().last();
        if (world.isGood(feed.author()) && !(hasBad && isByOthers)) {
            ChatOracles.require(
                    world.truth.written.containsKey(new dev.weft.controlplane.feed.EntryRef(feed.author(), gap.last())),
                    machine,
                    "shows a gap",
                    gap,
                    "that nobody ever wrote, of",
                    feed.author());
        }
    }
}
