package dev.weft.simulator.scale;

import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.simulator.scale.network.LinkConditions;
import dev.weft.simulator.scale.network.Mesh;
import dev.weft.simulator.scale.swim.SwimPeer;
import dev.weft.simulator.scale.swim.SwimRules;
import dev.weft.simulator.scale.weft.Feeds;
import dev.weft.simulator.scale.weft.Population;
import dev.weft.simulator.scale.weft.WeftPeer;
import java.util.Locale;
import java.util.SplittableRandom;

/** The protocol that the nodes follow. */
public enum RuleSet {
    WEFT,
    SWIM,
    MEMBERLIST;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Creates a mesh that follows these rules, without starting it. */
    Mesh mesh(int nodes, LinkConditions conditions, long seed) {
        return switch (this) {
            case WEFT -> {
                Feeds feeds = new Feeds(new Population(nodes, new SplittableRandom(seed)));
                yield new Mesh(
                        nodes,
                        conditions,
                        seed,
                        (index, mesh, random) -> new WeftPeer(index, CoreConfig.DEFAULT, mesh, feeds, random));
            }
            case SWIM ->
                new Mesh(
                        nodes,
                        conditions,
                        seed,
                        (index, mesh, random) -> new SwimPeer(index, SwimRules.PLAIN, mesh, random));
            case MEMBERLIST ->
                new Mesh(
                        nodes,
                        conditions,
                        seed,
                        (index, mesh, random) -> new SwimPeer(index, SwimRules.MEMBERLIST, mesh, random));
        };
    }
}
