package dev.weft.lab.observe;

import static dev.weft.lab.observe.Actions.ALL;
import static dev.weft.lab.observe.Actions.OTHERS;
import static dev.weft.lab.observe.Actions.THIRD;

import dev.weft.lab.LabCoordinator;
import dev.weft.lab.demo.RunningPing;
import dev.weft.lab.network.LabState;
import java.time.Duration;
import java.util.List;

/** Scenarios in a network that a coordinator leads. */
final class CoordinatorFailures {
    private static final Duration IS_NOTICED = Duration.ofSeconds(3);
    private static final List<Integer> COORDINATOR = List.of(LabState.COORDINATOR);

    private CoordinatorFailures() {}

    static void kill(Stage stage) {
        Actions.killThird(stage);
        stage.checkDetectionTime(Promise.COORDINATOR_NOTICES, IS_NOTICED, OTHERS, 3);
        stage.writeToAbsent(1, 3);
        Actions.start(stage, 3);
    }

    static void lostRoute(Stage stage) {
        String coordinator = stage.lab().node(LabState.COORDINATOR).address();
        List<RunningPing> pings = Actions.pings(stage);
        stage.step(
                "node3 loses its route to the coordinator",
                "loses the route",
                THIRD,
                () -> Actions.run(stage.lab(), 3, "ip", "route", "add", "unreachable", coordinator),
                () -> stage.mesh().allSee(OTHERS, 3, "dead") && stale(stage).equals(THIRD));
        stage.step(
                "The route is back",
                "route is back",
                THIRD,
                () -> Actions.run(stage.lab(), 3, "ip", "route", "delete", "unreachable", coordinator),
                () -> stage.mesh().allAlive(ALL) && stale(stage).isEmpty());
        stage.found(Promise.REPORTS_AGAIN, "node3 alone said so, and was alive again without a restart", true);
        Actions.checkTunnels(stage, Promise.TUNNELS_NEED_NO_COORDINATOR, pings);
    }

    static void lostCoordinator(Stage stage) {
        List<RunningPing> pings = Actions.pings(stage);
        stage.step(
                "The coordinator is killed",
                "the coordinator is killed",
                ALL,
                () -> stage.lab().end(COORDINATOR, true),
                () -> stale(stage).equals(ALL));
        stage.letters().deliver(1, 3, 0);
        stage.step(
                "The coordinator restarts",
                "the coordinator starts",
                ALL,
                () -> stage.lab().start(COORDINATOR),
                () -> stage.mesh().allAlive(ALL) && stale(stage).isEmpty());
        stage.found(Promise.REPORTS_AGAIN, "all five said so until the coordinator was back", true);
        stage.checkStayedAlive(Promise.NO_DEATH_WITHOUT_COORDINATOR, ALL);
        Actions.checkTunnels(stage, Promise.TUNNELS_NEED_NO_COORDINATOR, pings);
    }

    /** The nodes that say that their view may be old. */
    private static List<Integer> stale(Stage stage) {
        LabCoordinator coordinator = new LabCoordinator(stage.lab());
        return ALL.stream()
                .filter(node -> !coordinator.plane(node).trouble().isEmpty())
                .toList();
    }
}
