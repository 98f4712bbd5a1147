package dev.weft.agent.os;

import dev.weft.controlplane.time.Clock;

/**
 * Epoch seconds that are immune to clock changes: the system time at agent start plus the elapsed time. Ages are
 * measured on this clock. WireGuard reports handshakes by the system clock, and {@code HandshakeTimes} converts them.
 */
public final class SteadyTime implements Clock {
    private final Clock machine;
    private final long startMillis;
    private final long startSeconds;
    /** The highest value that the system clock has shown. */
    private long latestSeconds;

    public SteadyTime(Clock machine) {
        this.machine = machine;
        startMillis = machine.monotonicMillis();
        startSeconds = machine.epochSeconds();
        latestSeconds = startSeconds;
    }

    @Override
    public long monotonicMillis() {
        return machine.monotonicMillis();
    }

    @Override
    public long wallMillis() {
        return 1_000 * startSeconds + machine.monotonicMillis() - startMillis;
    }

    /** The system clock itself, by which the kernel ends trials of access rules. */
    public long systemSeconds() {
        return machine.epochSeconds();
    }

    /** How far the system clock has been set ahead since the agent started, ignoring rounding errors. */
    public synchronized long clockOffsetSeconds() {
        long ahead = readSystemClock() - epochSeconds();
        return Math.abs(ahead) <= 1 ? 0 : ahead;
    }

    /**
     * Whether the system clock was set back and has not caught up yet. Until it does, peers ignore this machine's
     * handshake initiations as replays.
     */
    public synchronized boolean isCatchingUp() {
        // The offset cannot tell, since it is 0 again once a clock that was ahead has been put right.
        return readSystemClock() < latestSeconds;
    }

    private long readSystemClock() {
        long now = machine.epochSeconds();
        latestSeconds = Math.max(latestSeconds, now);
        return now;
    }
}
