package dev.weft.agent.access.virtual;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** What the product draws its keys from, so that a seed gives the same ids in the same order. */
public final class SeededEntropy implements RandomGenerator {
    static volatile SplittableRandom source = new SplittableRandom(0);

    private final SplittableRandom own = source.split();

    @Override
    public long nextLong() {
        return own.nextLong();
    }
}
