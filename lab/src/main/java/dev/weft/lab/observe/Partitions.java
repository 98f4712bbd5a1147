package dev.weft.lab.observe;

import static dev.weft.lab.observe.Actions.ALL;
import static dev.weft.lab.observe.Actions.PAIR;

import java.time.Duration;
import java.util.List;

/** Scenarios that split the network in two. */
final class Partitions {
    private static final Duration SILENCE_IS_NOTICED = Duration.ofSeconds(3);

    private Partitions() {}

    static void partition(Stage stage) {
        Actions.split(stage);
        stage.checkDetectionTime(Promise.SILENCE_IS_NOTICED, SILENCE_IS_NOTICED, PAIR, 3);
        boolean together = stage.mesh().allAlive(PAIR);
        stage.writeToAbsent(1, 3);
        stage.writeToAbsent(3, 2);
        Actions.heal(stage, ALL);
        stage.found(
                Promise.HALVES_GO_ON,
                together
                        ? "node1 and node2 went on showing each other as alive; then all three did"
                        : "node1 and node2 did not show each other as alive",
                together);
        stage.letters().alsoShow(Promise.PARTITIONS_CLOSE);
    }

    static void killDuringPartition(Stage stage) {
        Actions.split(stage);
        stage.step(
                "node2 is killed",
                "killed",
                List.of(2),
                () -> Actions.kill(stage, 2),
                () -> stage.mesh().status(1, 2).equals("dead"));
        stage.writeToAbsent(1, 2);
        Actions.heal(stage, List.of(1, 3));
        Actions.start(stage, 2);
    }
}
