package dev.weft.controlplane.identity;

import dev.weft.controlplane.surroundings.Surroundings;
import java.util.random.RandomGenerator;

/** The machine's secure random source, for keys and for the runtimes that drive the cores. */
public final class Entropy {
    private Entropy() {}

    public static RandomGenerator secure() {
        return Surroundings.current().random();
    }
}
