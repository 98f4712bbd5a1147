package dev.weft.agent.world;

import java.util.ArrayList;
import java.util.List;

/** Tells those who wait for a socket or a queue to look again. */
final class Bell {
    final List<Runnable> listeners = new ArrayList<>();

    void ring() {
        List.copyOf(listeners).forEach(Runnable::run);
    }
}
