package dev.weft.simulator.chat;

import dev.weft.chat.store.MemoryChatStore;
import dev.weft.simulator.engine.CollectionSizes;

/** Checks that no map, list or queue in a core grows without bound. Only the store is exempt. */
final class ChatMemoryOracle {
    private static final long PERIOD_MILLIS = 7_000;

    /** Far more than a run has pending at once, and far less than it writes in total. */
    private static final int MAX_ELEMENTS = 400;

    private final ChatWorld world;

    ChatMemoryOracle(ChatWorld world) {
        this.world = world;
    }

    void begin() {
        world.schedule.in(PERIOD_MILLIS, () -> {
            world.machines.stream()
                    .filter(ChatMachine::isRunning)
                    .forEach(machine ->
                            CollectionSizes.visit(machine.core(), MemoryChatStore.class::isInstance, this::checkSize));
            begin();
        });
    }

    private void checkSize(String name, int size) {
        world.report.largestCollection = Math.max(world.report.largestCollection, size);
        if (size > MAX_ELEMENTS) {
            throw new AssertionError("a core's '" + name + "' holds " + size + " elements");
        }
    }
}
