package dev.weft.agent.announcement;

import java.util.function.LongSupplier;

/**
 * Estimates from the agent's startup time how slow this machine is. Until the JVM has warmed up, a Raspberry Pi or an
 * emulated machine may stall long enough for others to declare it dead, so it announces the expected stall.
 */
public final class SlowStart {
    /** A typical machine starts in one second. */
    static final long SLOW_MILLIS = 5_000;

    static final long WARM_UP_MILLIS = 90_000;

    /** For a fast machine. */
    static final SlowStart NONE = new SlowStart(() -> 0);

    private final LongSupplier uptimeMillis;
    private final long startMillis;

    /**
     * Created just before the agent contacts its peers.
     *
     * @param uptimeMillis how long the process has been running
     */
    public SlowStart(LongSupplier uptimeMillis) {
        this.uptimeMillis = uptimeMillis;
        this.startMillis = uptimeMillis.getAsLong();
    }

    /** How long the agent may currently stall: half its startup time, or 0 if it is fast or has warmed up. */
    long standstillMillis() {
        boolean isSlow = startMillis >= SLOW_MILLIS;
        return isSlow && uptimeMillis.getAsLong() - startMillis < WARM_UP_MILLIS ? startMillis / 2 : 0;
    }
}
