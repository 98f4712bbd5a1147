package dev.weft.lab.process;

/**
 * Identifies a process even if the kernel later reuses its PID.
 *
 * @param pid the process id
 * @param startTicks when it started, in clock ticks since boot: field 22 of {@code /proc/PID/stat}
 */
public record ProcessMark(long pid, long startTicks) {}
