package dev.weft.lab.observe;

import dev.weft.lab.network.Faults;
import dev.weft.lab.network.LabState;
import java.util.List;

/** Steps that several scenarios share, each with the state that the nodes must reach afterwards. */
final class Actions {
    static final List<Integer> ALL = List.of(1, 2, 3);
    static final List<Integer> PAIR = List.of(1, 2);
    static final List<Integer> THIRD = List.of(3);

    private Actions() {}

    static void killThird(Stage stage) {
        stage.step(
                "node3 is killed",
                "killed",
                THIRD,
                () -> kill(stage, 3),
                () -> stage.mesh().allSee(PAIR, 3, "dead"));
    }

    static void kill(Stage stage, int node) {
        stage.lab().endChats(List.of(node), true);
        stage.lab().end(List.of(node), true);
    }

    static void start(Stage stage, int node) {
        stage.step(
                "%s restarts".formatted(LabState.nameOf(node)),
                "starts",
                List.of(node),
                () -> stage.lab().start(List.of(node)),
                () -> stage.mesh().allAlive(ALL));
    }

    static void split(Stage stage) {
        stage.step(
                "node3 is cut off",
                "node3 is cut off",
                ALL,
                () -> stage.lab().changeFaults(faults -> faults.withGroups(List.of(PAIR, THIRD))),
                () -> stage.mesh().allSee(PAIR, 3, "dead")
                        && PAIR.stream()
                                .allMatch(node -> stage.mesh().status(3, node).equals("dead")));
    }

    static void heal(Stage stage, List<Integer> running) {
        stage.step(
                "The partition heals",
                "partition heals",
                ALL,
                () -> stage.lab().changeFaults(faults -> Faults.NONE),
                () -> stage.mesh().allAlive(running));
    }
}
