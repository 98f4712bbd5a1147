package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.simulator.mesh.SimulatedNode;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The work of a heal among eight, who share half a processor and so are about as slow as agents that are still cold.
 */
class HealCostTest {
    private static final int NODES = 8;

    /** The mean of only six can be a tenth off. */
    private static final int SEEDS = 30;

    private static final long COUNTED_MILLIS = 4_000;

    private final Map<Work, Double> means = new EnumMap<>(Work.class);

    /** The limits are for one member, and leave about a tenth of room. */
    private enum Work {
        ENTRIES_RECEIVED(67),
        DATAGRAMS(61),
        SIGNATURES_VERIFIED(14),
        COMMITS(6.8),
        /** The steps that ask for one. The runtime lets those that come close together share it. */
        SNAPSHOTS(6.8);

        final double limit;

        Work(double limit) {
            this.limit = limit;
        }
    }

    @Test
    void aHealAmongEightStaysWithinItsCounts() {
        for (int seed = 1; seed <= SEEDS; seed++) {
            splitAndHeal(seed);
        }

        System.out.println("a heal among eight, per member, seeds 1 to " + SEEDS + ": " + means);
        for (Work work : Work.values()) {
            assertThat(means.get(work)).as("%s", work).isBetween(1.0, work.limit);
        }
    }

    private void splitAndHeal(long seed) {
        StandInCrypto crypto = new StandInCrypto();
        VirtualMesh mesh = new VirtualMesh(seed, NODES, 0, Ipv4Range.DEFAULT, crypto);
        mesh.nodes.forEach(node -> node.announcesLevel = true);
        mesh.bootAll();
        mesh.run(4_000);
        List<SimulatedNode> far = mesh.nodes.subList(NODES / 2, NODES);
        mesh.nodes.subList(0, NODES / 2).forEach(one -> far.forEach(other -> mesh.breakLink(one, other)));
        mesh.run(10_000);
        assertThat(mesh.allShowAlive(NODES / 2)).as("apart, seed %d", seed).isTrue();
        // Nothing is lost, so what is sent is received.
        long entries = mesh.counted("entries.sent");
        long verifications = crypto.verifications();
        mesh.watch(step -> {
            add(Work.DATAGRAMS, step.sends().size());
            add(Work.COMMITS, step.store().isEmpty() ? 0 : 1);
            add(Work.SNAPSHOTS, step.viewChanged() ? 1 : 0);
        });

        mesh.runOn(new SharedProcessors(0.5));
        mesh.heal();
        mesh.run(COUNTED_MILLIS);

        assertThat(mesh.allShowAlive(NODES)).as("healed, seed %d", seed).isTrue();
        add(Work.ENTRIES_RECEIVED, mesh.counted("entries.sent") - entries);
        add(Work.SIGNATURES_VERIFIED, crypto.verifications() - verifications);
    }

    private void add(Work work, long count) {
        means.merge(work, count / (double) (NODES * SEEDS), Double::sum);
    }
}
