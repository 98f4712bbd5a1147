package dev.weft.lab.observe;

import dev.weft.lab.Lab;
import dev.weft.lab.demo.RunningPing;
import dev.weft.lab.network.Faults;
import dev.weft.lab.network.LabState;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabTool;
import java.util.List;

/** Steps that several scenarios share, each with the state that the nodes must reach afterwards. */
final class Actions {
    static final List<Integer> ALL = List.of(1, 2, 3, 4, 5);
    static final List<Integer> OTHERS = List.of(1, 2, 4, 5);
    static final List<Integer> PAIR = List.of(1, 2);
    static final List<Integer> THIRD = List.of(3);

    private Actions() {}

    static void killThird(Stage stage) {
        stage.step(
                "node3 is killed",
                "killed",
                THIRD,
                () -> kill(stage, 3),
                () -> stage.mesh().allSee(OTHERS, 3, "dead"));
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

    static List<RunningPing> pings(Stage stage) {
        return List.of(
                RunningPing.start(stage.lab(), 1, stage.mesh().addresses(3).get(0)),
                RunningPing.start(stage.lab(), 3, stage.mesh().addresses(2).get(0)));
    }

    static void checkTunnels(Stage stage, Promise promise, List<RunningPing> pings) {
        List<RunningPing.Result> results = pings.stream().map(RunningPing::stop).toList();
        int lost = results.stream().mapToInt(RunningPing.Result::lost).sum();
        boolean answered = results.stream().allMatch(result -> result.answered() > 0);
        stage.found(
                promise,
                lost == 0 && answered ? "no ping to or from node3 was lost" : "pings to and from node3: " + results,
                lost == 0 && answered);
    }

    static String run(Lab lab, int node, String... command) {
        LabTool.Outcome outcome = lab.attempt(node, List.of(command));
        if (outcome.exitCode() != 0) {
            throw new LabException("'%s' in node%d: %s"
                    .formatted(String.join(" ", command), node, outcome.errors().strip()));
        }
        return outcome.output().strip();
    }

    static void split(Stage stage, List<Integer> side, List<Integer> rest) {
        stage.step(
                Words.nodes(side) + (side.size() == 1 ? " is" : " are") + " cut off",
                "cut off",
                side,
                () -> stage.lab().changeFaults(faults -> faults.withGroups(List.of(side, rest))),
                () -> side.stream().allMatch(node -> stage.mesh().allSee(rest, node, "dead"))
                        && rest.stream().allMatch(node -> stage.mesh().allSee(side, node, "dead")));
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
