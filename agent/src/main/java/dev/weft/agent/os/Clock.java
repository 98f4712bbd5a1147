package dev.weft.agent.os;

import dev.weft.controlplane.surroundings.Surroundings;

/** The time source, injected so that tests can substitute their own. */
public interface Clock {
    /** Milliseconds since some fixed moment; never jumps. */
    long monotonicMillis();

    /** Seconds since 1970, the unit of WireGuard's handshake times; may jump. */
    long epochSeconds();

    /** The machine's clock. */
    static Clock system() {
        return new Clock() {
            @Override
            public long monotonicMillis() {
                return Surroundings.current().monotonicMillis();
            }

            @Override
            public long epochSeconds() {
                return Surroundings.current().wallMillis() / 1_000;
            }
        };
    }
}
