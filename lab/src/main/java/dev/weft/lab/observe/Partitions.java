package dev.weft.lab.observe;

import static dev.weft.lab.observe.Actions.ALL;
import static dev.weft.lab.observe.Actions.PAIR;

import java.time.Duration;
import java.util.List;

/** Scenarios that split the network in two. */
final class Partitions {
    private static final Duration SILENCE_IS_NOTICED = Duration.ofSeconds(3);
    private static final List<Integer> TRIO = List.of(3, 4, 5);

    private Partitions() {}

    static void partition(Stage stage) {
        Actions.split(stage, PAIR, TRIO);
        stage.checkDetectionTime(Promise.SILENCE_IS_NOTICED, SILENCE_IS_NOTICED, PAIR, 3);

        stage.writeToAbsent(1, 3);
        stage.writeToAbsent(3, 2);
        Actions.heal(stage, ALL);
        stage.checkStayedAlive(Promise.HALVES_GO_ON, PAIR);
        stage.checkStayedAlive(Promise.HALVES_GO_ON, TRIO);
        stage.letters().alsoShow(Promise.PARTITIONS_CLOSE);
    }

    static void lostLink(Stage stage) {
        Actions.split(stage, Actions.THIRD, Actions.OTHERS);
        stage.checkDetectionTime(Promise.SILENCE_IS_NOTICED, SILENCE_IS_NOTICED, Actions.OTHERS, 3);
        boolean isOutage = stage.hasLoggedInScenario(3, "outage.written");
        stage.found(
                Promise.CUT_OFF_NOTICES,
                isOutage ? "node3 did, and wrote an outage for them" : "node3 did, but wrote no outage",
                isOutage);
        Actions.heal(stage, ALL);
        stage.checkStayedAlive(Promise.HALVES_GO_ON, Actions.OTHERS);
    }

    static void killDuringPartition(Stage stage) {
        Actions.split(stage, PAIR, TRIO);
        stage.step(
                "node2 is killed",
                "killed",
                List.of(2),
                () -> Actions.kill(stage, 2),
                () -> stage.mesh().status(1, 2).equals("dead"));
        stage.writeToAbsent(1, 2);
        Actions.heal(stage, List.of(1, 3, 4, 5));
        Actions.start(stage, 2);
    }
}
