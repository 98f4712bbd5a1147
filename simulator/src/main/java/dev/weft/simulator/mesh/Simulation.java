package dev.weft.simulator.mesh;

import dev.weft.controlplane.identity.Crypto;

/**
 * Runs many nodes in one process in virtual time, driven by one seed. The first phase injects faults and checks safety
 * after every event. Then all faults heal, and the views must converge within a bound.
 */
final class Simulation {
    private final World world;
    private final Oracles oracles;
    private final MemoryOracle memory;
    private final Machines machines;
    private final Joins joins;

    private Simulation(World world, long seed) {
        this.world = world;
        this.oracles = new Oracles(world, seed);
        this.memory = new MemoryOracle(world);
        this.machines = new Machines(world, oracles);
        this.joins = new Joins(world, machines);
    }

    /**
     * Runs one seed.
     *
     * @throws AssertionError when an oracle does not hold; the message has the seed and the virtual time
     */
    static SimulationReport run(long seed, Crypto crypto) {
        World world = new World(seed, crypto);
        try {
            new Simulation(world, seed).run();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "seed " + seed + " after " + world.now() + " ms of virtual time: " + e.getMessage()
                            + "\n  repeat with: ./run simulate mesh --verbose --seed " + seed
                            + "\n  " + world.plan,
                    e);
        }
        world.report.worstSeed = seed;
        return world.report;
    }

    private void checkFeeds() {
        FeedOracle feeds = new FeedOracle(world);
        if (feeds.holds()) {
            world.schedule.runUntil(world.now() + feeds.settledAfterMillis());
            world.nodes.forEach(feeds::check);
        }
    }

    private void run() {
        Faults faults = new Faults(world, machines, joins);
        joins.begin();
        faults.begin();
        memory.begin();
        if (world.isGoverned) {
            new OwnerFaults(world, machines).begin();
        }
        world.schedule.runUntil(world.plan.harmMillis());
        faults.heal();
        Convergence convergence = new Convergence(world, machines, joins);
        SimulationReport report = world.report;
        report.worstConvergenceMillis = convergence.await();
        report.worstQuietMillis = convergence.rest();
        world.nodes.stream().filter(SimulatedNode::isRunning).forEach(oracles::checkAtTheEnd);
        world.nodes.stream()
                .filter(convergence::mustAgree)
                .forEach(node -> world.rights.checkAtTheEnd(node, node.core().ledgerView()));
        checkFeeds();
        world.nodes.stream().filter(SimulatedNode::isRunning).forEach(node -> report.ran(node, world.now()));
        report.runs = 1;
        report.events = world.schedule.events();
        report.lost = world.network.lost;
        report.duplicated = world.network.duplicated;
        report.replayed = world.network.replayed;
        report.blocked = world.network.blocked;
        report.peakBytesPerSecond = machines.traffic.peak();
        report.trace = world.trace.value();
        report.largestLoss = world.network.largestLoss();
        report.largestRepetition = world.plan.duplication() + world.plan.replay();
    }
}
