package dev.weft.controlplane.time;

import dev.weft.controlplane.surroundings.Surroundings;
import java.time.Instant;

/** The source of time, which a class is given so that its tests can set it. A core gets a {@link Moment} instead. */
public interface Clock {
    /** Milliseconds since some fixed moment; never jumps. */
    long monotonicMillis();

    /** Milliseconds since 1970; may jump. */
    long wallMillis();

    /** The wall clock in the unit of WireGuard's handshake times. */
    default long epochSeconds() {
        return wallMillis() / 1_000;
    }

    default Instant instant() {
        return Instant.ofEpochMilli(wallMillis());
    }

    default Moment now() {
        return new Moment(monotonicMillis(), wallMillis());
    }

    /** That of the surroundings of whichever thread reads it. */
    static Clock system() {
        return new Clock() {
            @Override
            public long monotonicMillis() {
                return Surroundings.current().monotonicMillis();
            }

            @Override
            public long wallMillis() {
                return Surroundings.current().wallMillis();
            }
        };
    }
}
