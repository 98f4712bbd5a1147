package dev.weft.simulator.mesh;

import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.simulator.engine.CollectionSizes;

/**
 * Checks that no map, list or queue in a core grows without bound. Only the ledger and its feeds, which hold all
 * entries, are exempt.
 */
final class MemoryOracle {
    private static final long PERIOD_MILLIS = 10_000;

    /** The largest named limit of a collection in a core (of the gossip queue, and of the relays). */
    private static final int MAX_ELEMENTS = 256;

    /** Some collections hold elements for every node ever seen. */
    private static final int MAX_ELEMENTS_PER_NODE = 4;

    private final World world;

    MemoryOracle(World world) {
        this.world = world;
    }

    void begin() {
        world.schedule.in(PERIOD_MILLIS, () -> {
            world.nodes.stream().filter(SimulatedNode::isRunning).forEach(this::check);
            begin();
        });
    }

    private void check(SimulatedNode node) {
        CollectionSizes.visit(node.core(), part -> part instanceof Ledger || part instanceof FeedSet, this::checkSize);
    }

    private void checkSize(String name, int size) {
        world.report.largestCollection = Math.max(world.report.largestCollection, size);
        if (size > MAX_ELEMENTS + MAX_ELEMENTS_PER_NODE * world.nodes.size()) {
            throw new AssertionError("a core's '" + name + "' holds " + size + " elements");
        }
    }
}
