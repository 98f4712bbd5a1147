package dev.weft.controlplane.nodeplane.step;

import dev.weft.controlplane.time.Moment;

/** The time of the current step, set from outside and shared by the parts of one core. */
public final class CoreClock {
    private Moment now = new Moment(0, 0);

    public void set(Moment at) {
        now = at;
    }

    /** Monotonic milliseconds. */
    public long millis() {
        return now.millis();
    }

    public long wallMillis() {
        return now.wallMillis();
    }
}
