package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.ledger.Checkpoints;
import dev.weft.controlplane.nodeplane.step.RetentionConfig;
import dev.weft.simulator.mesh.SimulatedNode;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When an author says which of its entries still matter. */
@Tag("slow")
class RetentionTest {
    private static final int STARTS = 2 * RetentionConfig.DEFAULT.checkpointEntries();

    @Test
    void aCheckpointWithAClockFarAheadKeepsAnOpenInvite() {
        VirtualMesh mesh = new VirtualMesh(3, 1, 0);
        mesh.bootAll();
        SimulatedNode founder = mesh.nodes.get(0);
        mesh.command(founder, (core, at) -> core.invite(new InviteRequest(Duration.ofDays(1), 1, false), at));
        FeedSet feeds = founder.core().ledger().feeds();
        Entry invite = feeds.head(founder.id).orElseThrow();
        Topic<Map<String, String>> topic = new Topic<>("count", false, fields -> fields, (key, fields) -> fields);

        founder.clockOffsetMillis = Duration.ofDays(400).toMillis();
        while (Checkpoints.newest(feeds, founder.id) == 0) {
            mesh.command(
                    founder,
                    (core, at) -> core.sign(
                            new TrustChange.State<>(topic, "entries", Map.of("are", "" + core.lastEntry())), at));
            mesh.run(100);
        }

        assertThat(feeds.counting(founder.id)).contains(invite);
    }

    /** Each start writes an announcement, and no run lasts as long as the interval between two checks. */
    @Test
    void feedOfARepeatedlyRestartedNodeStaysBounded() {
        VirtualMesh mesh = new VirtualMesh(3, 2, 0);
        mesh.bootAll();
        SimulatedNode founder = mesh.nodes.get(0);
        SimulatedNode restless = mesh.nodes.get(1);
        for (int i = 0; i < STARTS; i++) {
            mesh.run(1_500);
            restless.halt();
            mesh.boot(restless);
        }
        mesh.run(3_000);
        FeedSet feeds = founder.core().ledger().feeds();
        assertThat(feeds.headSequence(restless.id)).isGreaterThan(STARTS);
        assertThat(Checkpoints.newest(feeds, restless.id)).isGreaterThan(STARTS / 2);
        assertThat(feeds.counting(restless.id)).hasSizeLessThanOrEqualTo(STARTS / 2 + 2);
    }
}
