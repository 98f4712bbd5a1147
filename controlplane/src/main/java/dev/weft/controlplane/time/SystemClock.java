package dev.weft.controlplane.time;

import dev.weft.controlplane.surroundings.Surroundings;

/** See {@link Clock#system}. */
enum SystemClock implements Clock {
    INSTANCE;

    @Override
    public long monotonicMillis() {
        return Surroundings.current().monotonicMillis();
    }

    @Override
    public long wallMillis() {
        return Surroundings.current().wallMillis();
    }
}
