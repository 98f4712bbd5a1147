package dev.weft.simulator.scale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.simulator.scale.network.LinkConditions;
import dev.weft.simulator.scale.network.Mesh;
import dev.weft.simulator.scale.weft.Feeds;
import dev.weft.simulator.scale.weft.Population;
import dev.weft.simulator.scale.weft.WeftPeer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How soon the last of a thousand members has the access rules that one has signed. */
@Tag("slow")
class RulesSpreadTest {
    private static final int MEMBERS = 1_000;
    private static final int AUTHOR = 7;
    private static final int RULES = 1_000;
    private static final long SETTLED_MILLIS = 5_000;
    private static final long STEP_MILLIS = 10;
    /** Signature, numbers and the hash of the entry before. */
    private static final int ENTRY_BYTES = 140;

    @Test
    void smallAndLargeRuleSetsReachAllMembersInTime() {
        List<Integer> few = parts("allow " + id(1) + " to " + id(2) + " port 22\n");
        List<Integer> many = parts(IntStream.range(0, RULES)
                .mapToObj(rule ->
                        "allow " + id(rule % 500) + " to " + id(rule * 7 % 500) + " port " + (1_000 + rule % 40) + "\n")
                .collect(Collectors.joining()));
        assertThat(few).hasSize(1);
        for (int lossPercent : new int[] {0, 20}) {
            for (List<Integer> sizes : List.of(few, many)) {
                long millis = spread(sizes, lossPercent);
                System.out.println("measured: access rules in " + sizes.size() + " entries, " + lossPercent
                        + " % loss: the last of " + MEMBERS + " members has them after " + millis + " ms");
                assertThat(millis).isLessThan(lossPercent == 0 ? 3_000 : 15_000);
            }
        }
    }

    private static NodeId id(int number) {
        SplittableRandom random = new SplittableRandom(number);
        return new NodeId(random.nextLong(), random.nextLong());
    }

    private static List<Integer> parts(String text) {
        return RulesText.split(text, 0).stream()
                .map(part -> part.piece().length + ENTRY_BYTES)
                .toList();
    }

    private static long spread(List<Integer> sizes, int lossPercent) {
        Feeds feeds = new Feeds(new Population(MEMBERS, new SplittableRandom(1)));
        List<WeftPeer> peers = new ArrayList<>();
        Mesh mesh = new Mesh(MEMBERS, LinkConditions.withLoss(lossPercent), 1, (index, whole, random) -> {
            WeftPeer peer = new WeftPeer(index, CoreConfig.DEFAULT, whole, feeds, random);
            peers.add(peer);
            return peer;
        });
        mesh.startAll(1_000);
        mesh.runUntil(SETTLED_MILLIS);
        int last = peers.get(AUTHOR).head(AUTHOR) + sizes.size();
        mesh.scheduleOn(AUTHOR, now -> peers.get(AUTHOR).signRules(sizes, now));
        while (peers.stream().anyMatch(peer -> peer.head(AUTHOR) < last) && mesh.now() < 10 * SETTLED_MILLIS) {
            mesh.runUntil(mesh.now() + STEP_MILLIS);
        }
        return mesh.now() - SETTLED_MILLIS;
    }
}
