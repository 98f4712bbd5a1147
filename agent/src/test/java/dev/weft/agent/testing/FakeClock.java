package dev.weft.agent.testing;

import dev.weft.controlplane.time.Clock;
import java.time.Instant;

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

    /** One that shows this time. */
    public static FakeClock at(Instant time) {
        FakeClock clock = new FakeClock();
        clock.nowMillis = time.toEpochMilli();
        return clock;
    }

    @Override
    public long monotonicMillis() {
        nowMillis += stepMillis;
        return nowMillis;
    }

    @Override
    public long wallMillis() {
        return nowMillis;
    }
}
