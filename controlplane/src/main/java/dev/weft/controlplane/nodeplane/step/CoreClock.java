package dev.weft.controlplane.nodeplane.step;

import dev.weft.controlplane.time.AgeClock;
import dev.weft.controlplane.time.Moment;

/** The time of the current step, set from outside and shared by the parts of one core. */
public final class CoreClock {
    private final AgeClock age = new AgeClock(RetentionConfig.DEFAULT.retentionMillis());
    private Moment now = new Moment(0, 0);

    public void set(Moment at) {
        now = at;
        age.see(at);
    }

    public AgeClock age() {
        return age;
    }

    /** Monotonic milliseconds. */
    public long millis() {
        return now.millis();
    }

    public long wallMillis() {
        return now.wallMillis();
    }
}
