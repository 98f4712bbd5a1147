package dev.weft.controlplane.coordinator.service.core;

/**
 * The timeouts for silent machines.
 *
 * @param heartbeatMillis how often machines report
 * @param suspectMillis how long a machine may be silent before it is suspected
 * @param deadMillis how long it may be silent before it is declared dead
 * @param graceMillis how long the coordinator waits after startup for previously known machines
 */
public record HeartbeatTimes(long heartbeatMillis, long suspectMillis, long deadMillis, long graceMillis) {
    public static final HeartbeatTimes DEFAULT = new HeartbeatTimes(1_000, 1_500, 2_500, 15_000);

    private static final long MIN_HEARTBEAT_MILLIS = 100;
    private static final long MAX_MILLIS = 3_600_000;

    public HeartbeatTimes {
        if (heartbeatMillis < MIN_HEARTBEAT_MILLIS || deadMillis > MAX_MILLIS || graceMillis > MAX_MILLIS) {
            throw new IllegalArgumentException(
                    "the heartbeat interval must be at least 100 ms, and timeouts at most one hour");
        }
        if (suspectMillis * 2 < heartbeatMillis * 3
                || deadMillis * 2 < heartbeatMillis * 5
                || deadMillis < suspectMillis) {
            throw new IllegalArgumentException("a machine is suspect after 1.5 heartbeats at least ("
                    + heartbeatMillis * 3 / 2 + " ms), and dead after 2.5 (" + heartbeatMillis * 5 / 2
                    + " ms), not before it is suspect");
        }
    }

    /** If others keep reporting for this long while one machine is silent, the fault lies with that machine. */
    long evidenceMillis() {
        return heartbeatMillis * 5 / 4;
    }
}
