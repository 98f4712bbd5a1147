package dev.weft.simulator.mesh;

import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Runs the nodes: boots them, wakes them, executes their steps, and delivers their datagrams. */
final class Machines {
    /** The number of datagrams that a socket buffers; any more are dropped. */
    private static final int SOCKET_BUFFER = 400;

    /** The limit on one node's wake-ups without virtual time advancing. */
    private static final int MAX_WAKES_AT_ONCE = 100;

    private static final int STEPS_BETWEEN_DEATHS = 300;
    private static final long REPLAY_CHECK_EVENTS = 2_000;

    /** The points in a step at which a machine can die. */
    private static final List<Detail> DEATHS = List.of(
            Detail.DIED_BETWEEN_WRITE_AND_SYNC, Detail.DIED_BETWEEN_SYNC_AND_SENDING, Detail.DIED_WHILE_SENDING);

    private final World world;
    private final Oracles oracles;
    private final ReachabilityOracle reachability;
    private final DatagramOracle datagrams = new DatagramOracle();
    private final CoreConfig config;
    final Traffic traffic;

    Machines(World world, Oracles oracles) {
        this.world = world;
        this.config = configOf(world);
        this.oracles = oracles;
        this.reachability = new ReachabilityOracle(world.network);
        this.traffic = new Traffic(world.schedule, world.plan.nodes());
    }

    private static CoreConfig configOf(World world) {
        CoreConfig usual = CoreConfig.DEFAULT;
        return new CoreConfig(
                usual.detector(),
                usual.gossipPeriodMillis(),
                usual.gossipPeers(),
                usual.gossipFactor(),
                usual.syncRetryMillis(),
                usual.syncQuietMillis(),
                usual.syncWindowPackets(),
                usual.recoveryMillis(),
                usual.introductionMillis(),
                world.plan.retention());
    }

    void boot(SimulatedNode node) {
        oracles.restarted(node);
        node.calmSince = world.now();
        node.bootedAt = world.now();
        node.boot(config, world.clock(node), new SplittableRandom(world.random.nextLong()));
        carryOut(node);
    }

    void restart(SimulatedNode node) {
        if (!node.isRunning() && !node.isScrapped) {
            world.note("node" + node.index + " restarts");
            world.report.restarts++;
            world.report.count(node.lastLoss);
            node.lastLoss = Detail.RESTART_WITH_INTACT_DISK;
            boot(node);
        }
    }

    /** The process dies. */
    void kill(SimulatedNode node) {
        world.note("node" + node.index + " is killed");
        world.report.count(Fault.KILL);
        node.hostIsUp = true;
        stop(node);
    }

    /** The machine dies. */
    void losePower(SimulatedNode node) {
        world.note("node" + node.index + " loses power");
        world.report.count(Fault.POWER_LOSS);
        int lost = node.disk.losePower(world.random);
        world.report.lostTransactions += lost;
        node.lastLoss = lost > 0 ? Detail.RESTART_WITH_TORN_TAIL : node.lastLoss;
        node.hostIsUp = world.random.nextInt(4) == 0;
        stop(node);
    }

    /** Stops the node and records its statistics, without counting a fault. */
    void stop(SimulatedNode node) {
        if (node.isRunning()) {
            world.report.ran(node, world.now());
            node.halt();
        }
    }

    private void die(SimulatedNode node) {
        world.report.diedInStep++;
        if (world.random.nextBoolean()) {
            kill(node);
        } else {
            losePower(node);
        }
        world.schedule.in(world.random.nextLong(1, 15_000), () -> restart(node));
    }

    /** Resumes a node that was paused or slow. */
    void resume(SimulatedNode node) {
        node.drainPlanned = false;
        node.wakePlannedAt = Long.MAX_VALUE;
        planWake(node);
        planDrain(node);
    }

    /** Executes the core's step now, or defers it to be batched with the next event. */
    void settle(SimulatedNode node) {
        if (node.slowMillis > 0) {
            node.busyUntil = world.now() + node.slowMillis;
        }
        if (world.plan.batching() && !node.stepPending && world.random.nextInt(4) == 0) {
            node.stepPending = true;
            int run = node.run;
            world.schedule.in(world.random.nextLong(4), () -> {
                if (node.isRunning() && node.run == run && node.stepPending) {
                    carryOut(node);
                }
            });
        } else {
            carryOut(node);
        }
    }

    /**
     * Writes, syncs, then sends, as the runtime does. During the fault phase the machine may die at any point in
     * between.
     */
    private void carryOut(SimulatedNode node) {
        node.stepPending = false;
        node.signDue(world.clock(node));
        Step step = node.core().takeStep();
        step.logs().forEach(line -> world.note("node" + node.index + " " + line));
        boolean dies = world.isHarmful() && step.sync() && world.random.nextInt(STEPS_BETWEEN_DEATHS) == 0;
        int place = dies ? world.random.nextInt(DEATHS.size()) : DEATHS.size();
        node.disk.write(step.store(), step.prunings(), step.sync() && place > 0);
        int sends = step.sends().size();
        if (place > 1) {
            for (Step.Send send : step.sends().subList(0, dies ? world.random.nextInt(sends + 1) : sends)) {
                send(node, send);
            }
        }
        if (dies) {
            world.report.count(DEATHS.get(place));
            die(node);
            return;
        }
        if (step.logs().stream().anyMatch(line -> line.name().equals("feed.outdated"))) {
            oracles.droppedUnsent(node);
        }
        oracles.check(node);
        world.trace.add(node.core().ledger().digest());
        if (world.plan.maxLoss() == 0) {
            reachability.check(node, world.nodes, world.now());
        }
        if (world.schedule.events() % REPLAY_CHECK_EVENTS == 0) {
            oracles.checkReplay(node);
        }
        planWake(node);
    }

    private void send(SimulatedNode from, Step.Send send) {
        world.trace.addSend(from.index, send);
        traffic.sent(from, send.datagram().length);
        if (send.datagram().length > SealedDatagrams.MAX_DATAGRAM_BYTES) {
            throw new AssertionError("node" + from.index + " sends a datagram that nobody takes");
        }
        oracles.sent(from);
        transmit(from, send);
    }

    /** Puts a datagram on the network, whether from a core or a traitor. */
    void transmit(SimulatedNode from, Step.Send send) {
        SimulatedNode to = world.holderOf(send.address());
        if (to == null) {
            return;
        }
        long[] deliveries = world.network.deliveries(from.index, to.index, world.now());
        DatagramOracle.Delivery delivery = new DatagramOracle.Delivery(send, from.address, deliveries.length);
        for (long delay : deliveries) {
            world.schedule.in(delay, () -> arrive(from, delivery));
        }
        if (send.probe() != null && world.now() < to.deniedUntil) {
            refuse(from, to, send.probe());
        }
    }

    private void arrive(SimulatedNode from, DatagramOracle.Delivery delivery) {
        SimulatedNode to = world.holderOf(delivery.send().address());
        if (to == null) {
            return;
        }
        if (to.isRunning()) {
            enqueue(to, () -> {
                datagrams.receive(to, delivery, world.clock(to));
                afterEvent(to);
            });
        } else if (to.traitor != null) {
            to.traitor.receive(delivery.send().datagram());
        } else if (delivery.send().probe() != null && to.hostIsUp) {
            // The process is gone but its host is up, so the host refuses the probe.
            refuse(from, to, delivery.send().probe());
        }
    }

    private void refuse(SimulatedNode prober, SimulatedNode refuser, Step.Probe probe) {
        for (long delay : world.network.deliveries(refuser.index, prober.index, world.now())) {
            world.schedule.in(delay, () -> {
                if (prober.isRunning()) {
                    enqueue(prober, () -> {
                        prober.core().refused(probe.target(), probe.id(), world.clock(prober));
                        afterEvent(prober);
                    });
                }
            });
        }
    }

    private void afterEvent(SimulatedNode node) {
        if (world.now() >= node.core().nextWakeMillis()) {
            node.core().wake(world.clock(node));
        }
        settle(node);
    }

    private void enqueue(SimulatedNode node, Runnable event) {
        if (node.waiting.isEmpty() && world.now() >= node.busyUntil) {
            event.run();
        } else if (node.waiting.size() < SOCKET_BUFFER) {
            node.waiting.add(event);
            planDrain(node);
        } else {
            world.report.overflowed++;
        }
    }

    private void planDrain(SimulatedNode node) {
        if (!node.drainPlanned && !node.waiting.isEmpty()) {
            node.drainPlanned = true;
            world.schedule.in(Math.max(0, node.busyUntil - world.now()), () -> drain(node));
        }
    }

    private void drain(SimulatedNode node) {
        node.drainPlanned = false;
        if (world.now() >= node.busyUntil) {
            Runnable next = node.waiting.poll();
            if (next != null) {
                next.run();
            }
        }
        planDrain(node);
    }

    private void planWake(SimulatedNode node) {
        long wakeAt = Math.max(node.core().nextWakeMillis(), Math.max(world.now(), node.busyUntil));
        if (wakeAt >= node.wakePlannedAt || wakeAt == Long.MAX_VALUE) {
            return;
        }
        node.wakePlannedAt = wakeAt;
        long token = ++node.wakeToken;
        world.schedule.in(wakeAt - world.now(), () -> wake(node, token));
    }

    private void wake(SimulatedNode node, long token) {
        if (!node.isRunning() || token != node.wakeToken) {
            return;
        }
        node.wakePlannedAt = Long.MAX_VALUE;
        if (world.now() < node.busyUntil || world.now() < node.core().nextWakeMillis()) {
            planWake(node);
        } else {
            node.core().wake(world.clock(node));
            boolean spins = node.lastWakeAt == world.now() && ++node.wakesAtOnce > MAX_WAKES_AT_ONCE;
            if (spins) {
                throw new AssertionError("node" + node.index + " wants to be woken again and again, and does nothing");
            }
            node.wakesAtOnce = node.lastWakeAt == world.now() ? node.wakesAtOnce : 0;
            node.lastWakeAt = world.now();
            settle(node);
        }
    }

    /** Runs a user or agent command on a running node. */
    void command(SimulatedNode node, Consumer<NodeCore> command) {
        command.accept(node.core());
        settle(node);
    }
}
