package dev.weft.agent.path.simulated;

/** Packets from one machine to another without a pause, so that some are always under way. */
public final class SteadyTraffic {
    private final World world;
    private boolean isOver;
    private long arrivedMillis;
    private long longestGapMillis;

    public SteadyTraffic(Node from, Node to) {
        world = from.host.world;
        arrivedMillis = world.millis();
        send(from, to);
    }

    private void send(Node from, Node to) {
        if (!isOver) {
            to.host.meshAddresses().stream().limit(1).forEach(own -> from.host.stream(own.address(), this::arrived));
            long gapMillis = Math.max(10, world.internet.delayMillis / 5);
            world.time.after(world.random.nextLong(gapMillis / 2, gapMillis), () -> send(from, to));
        }
    }

    private void arrived() {
        longestGapMillis = Math.max(longestGapMillis, world.millis() - arrivedMillis);
        arrivedMillis = world.millis();
    }

    /** The longest time without an arrival since the last call. */
    public long takeLongestGapMillis() {
        long longest = Math.max(longestGapMillis, world.millis() - arrivedMillis);
        longestGapMillis = 0;
        return longest;
    }

    public void stop() {
        isOver = true;
    }
}
