package dev.weft.agent.testing;

import dev.weft.agent.os.Clock;

/** A clock that advances when the test sets it, or by a fixed step on each monotonic reading. */
public final class FakeClock implements Clock {
    public long nowMillis = 1_700_000_000_000L;
    private final long stepMillis;

    public FakeClock() {
        this(0);
    }

    public FakeClock(long stepMillis) {
        this.stepMillis = stepMillis;
    }

    @Override
    public long monotonicMillis() {
        nowMillis += stepMillis;
        return nowMillis;
    }

    @Override
    public long epochSeconds() {
        return nowMillis / 1_000;
    }
}
