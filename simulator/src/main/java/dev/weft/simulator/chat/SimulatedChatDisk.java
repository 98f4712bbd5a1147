package dev.weft.simulator.chat;

import dev.weft.chat.core.step.ChatStep;
import dev.weft.chat.store.MemoryChatStore;
import dev.weft.chat.store.StoreWrite;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Tracks which writes survive a power loss: all but the latest steps, whose sync could be deferred. */
final class SimulatedChatDisk {
    private final MemoryChatStore synced;
    private final List<List<StoreWrite>> waiting = new ArrayList<>();

    SimulatedChatDisk(MemoryChatStore disk) {
        this.synced = disk.copy();
    }

    void carriedOut(ChatStep step) {
        waiting.add(step.writes());
        if (!step.canWait()) {
            waiting.forEach(synced::write);
            waiting.clear();
        }
        if (!step.sends().isEmpty() && !waiting.isEmpty()) {
            throw new AssertionError("a frame is sent before the writes it depends on are synced");
        }
    }

    /** Returns the store after a power loss. Some unsynced writes may have survived. */
    MemoryChatStore left(RandomGenerator random) {
        waiting.subList(0, random.nextInt(waiting.size() + 1)).forEach(synced::write);
        return synced;
    }
}
