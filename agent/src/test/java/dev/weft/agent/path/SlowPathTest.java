package dev.weft.agent.path;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Round trips that are longer than the pauses between the quick tries. */
class SlowPathTest extends PathScenario {
    SlowPathTest(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void relayedPairHasAPathWithinAMinuteOfAFreshStart() {
        Node hub = add("hub", Kind.PUBLIC, HUB);
        Node one = add("one", Kind.SYMMETRIC);
        Node two = add("two", Kind.EASY);
        List<Node> nodes = List.of(hub, one, two);
        world.setRoundTrip(ofMillis(1_600));
        for (int gapMillis : List.of(0, 370, 740)) {
            nodes.forEach(Node::cutPower);
            nodes.forEach(node -> node.place().rebootRouter(false));
            for (Node node : nodes) {
                world.run(ofMillis(gapMillis));
                node.powerOn();
            }
            long start = world.millis();
            assertThat(world.reaches(one, two, ofSeconds(60))).isTrue();
            measured("a slow relay", start);
        }
    }

    /** The pairs are direct, punched, relayed and carried by TCP. Walks have found such networks without a path. */
    @ParameterizedTest
    @ValueSource(ints = {1_200, 1_900})
    void eachKindOfPairFindsItsPathAndHasItAgainAfterAFreshStart(int roundTripMillis) {
        world.setRoundTrip(ofMillis(roundTripMillis));
        join("hub", world.place(Kind.DUAL_STACK), HUB);
        for (Kind kind : List.of(Kind.TRANSLATING, Kind.EASY, Kind.SYMMETRIC, Kind.NO_UDP)) {
            add("m" + members.size(), kind);
        }
        PathJudge judge = new PathJudge(world, members);
        judge.pathsAreFound();
        judge.freshStartIsNoBetter();
    }
}
