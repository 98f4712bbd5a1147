package dev.weft.simulator.mesh;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.core.Phase;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import dev.weft.controlplane.time.Moment;
import java.net.InetSocketAddress;
import java.util.Arrays;

/** Checks that a node never accepts a sealed datagram twice in one run, or from a revoked node. */
final class DatagramOracle {
    /** One datagram in flight; several copies may arrive. */
    static final class Delivery {
        private final Step.Send send;
        private final InetSocketAddress from;
        private final int copies;
        private int takenBy = -1;
        private int takenInRun = -1;

        Delivery(Step.Send send, InetSocketAddress from, int copies) {
            this.send = send;
            this.from = from;
            this.copies = copies;
        }

        Step.Send send() {
            return send;
        }
    }

    void receive(SimulatedNode to, Delivery delivery, Moment clock) {
        byte[] sent = delivery.send.datagram();
        byte[] datagram = to.unmask(sent);
        boolean listens = to.core().phase() != Phase.GONE;
        if (listens && isOfRevoked(to, datagram)) {
            long before = dropped(to);
            to.core().receive(sent, delivery.from, clock);
            // The datagram may have brought the recovery that restores its sender.
            if (dropped(to) == before && isOfRevoked(to, datagram)) {
                throw new AssertionError("node" + to.index + " listens to somebody whom it knows to be revoked");
            }
            return;
        }
        if (delivery.copies == 1 || datagram[1] != SealedDatagrams.SEALED || !listens) {
            to.core().receive(sent, delivery.from, clock);
            return;
        }
        long before = dropped(to);
        to.core().receive(sent, delivery.from, clock);
        boolean taken = dropped(to) == before;
        if (taken && delivery.takenBy == to.index && delivery.takenInRun == to.run) {
            throw new AssertionError("node" + to.index + " takes one datagram twice");
        }
        if (taken) {
            delivery.takenBy = to.index;
            delivery.takenInRun = to.run;
        }
    }

    private static boolean isOfRevoked(SimulatedNode to, byte[] datagram) {
        return datagram[1] == SealedDatagrams.SEALED
                && to.core()
                        .ledger()
                        .overruledBy(NodeId.fromBytes(Arrays.copyOfRange(datagram, 2, 2 + NodeId.BYTES)))
                        .isPresent();
    }

    private static long dropped(SimulatedNode node) {
        return node.core().counters().entrySet().stream()
                .filter(counter -> counter.getKey().startsWith("dropped."))
                .mapToLong(java.util.Map.Entry::getValue)
                .sum();
    }
}
