package dev.weft.controlplane.time;

import dev.weft.controlplane.surroundings.Surroundings;

/** Reads the machine's clocks, for the runtimes that drive the cores. */
public final class SystemTime {
    private SystemTime() {}

    public static Moment now() {
        Surroundings machine = Surroundings.current();
        return new Moment(machine.monotonicMillis(), machine.wallMillis());
    }
}
