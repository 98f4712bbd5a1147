package dev.weft.agent.path;

import dev.weft.agent.world.Node;
import dev.weft.agent.world.World;
import java.util.SplittableRandom;

/** Packets from one machine to another without a pause, so that some are always under way. */
final class SteadyTraffic {
    private final World world;
    private final SplittableRandom random;
    private boolean isOver;
    private long arrivedMillis;
    private long longestGapMillis;

    SteadyTraffic(World world, Node from, Node to) {
        this.world = world;
        random = world.random();
        arrivedMillis = world.millis();
        send(from, to);
    }

    private void send(Node from, Node to) {
        if (!isOver) {
            from.stream(to, this::arrived);
            long gapMillis = Math.max(10, world.roundTrip().toMillis() / 10);
            world.after(random.nextLong(gapMillis / 2, gapMillis), () -> send(from, to));
        }
    }

    private void arrived() {
        longestGapMillis = Math.max(longestGapMillis, world.millis() - arrivedMillis);
        arrivedMillis = world.millis();
    }

    /** The longest time without an arrival since the last call. */
    long takeLongestGapMillis() {
        long longest = Math.max(longestGapMillis, world.millis() - arrivedMillis);
        longestGapMillis = 0;
        return longest;
    }

    void stop() {
        isOver = true;
    }
}
