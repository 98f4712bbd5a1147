package dev.weft.lab.observe;

import static dev.weft.lab.observe.Actions.ALL;
import static dev.weft.lab.observe.Actions.PAIR;
import static dev.weft.lab.observe.Actions.THIRD;

import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.lab.Lab;
import dev.weft.lab.network.LabState;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Scenarios in which machines become members: five bare ones, and one that has left. */
final class Joining {
    private static final List<Integer> FOUNDER = List.of(1);
    private static final List<Integer> LATE = List.of(4, 5);

    private Joining() {}

    static void play(Stage stage) {
        Lab lab = stage.lab();
        stage.step(
                "node1 founds a network, and node2 joins it",
                "founds a network, node2 joins",
                FOUNDER,
                () -> {
                    Enrolment.found(state(lab, 1), "lab", Ipv4Range.DEFAULT);
                    lab.start(FOUNDER);
                    Enrolment.join(state(lab, 2), invite(lab));
                    lab.start(List.of(2));
                },
                () -> stage.mesh().allAlive(PAIR));
        // A token's contacts are the nodes that are members when it is issued.
        String token = invite(lab);
        stage.step(
                "The agent of node1 stops",
                "stops",
                FOUNDER,
                () -> lab.end(FOUNDER, false),
                () -> stage.mesh().status(2, 1).equals("dead"));
        stage.step(
                "node3 joins",
                "joins",
                THIRD,
                () -> {
                    Enrolment.join(state(lab, 3), token);
                    lab.start(THIRD);
                },
                () -> stage.mesh().allAlive(List.of(2, 3)));
        stage.found(Promise.ANY_MEMBER_ADMITS, "node2 let node3 in while node1 was down", true);
        stage.step(
                "node1 restarts",
                "starts",
                FOUNDER,
                () -> lab.start(FOUNDER),
                () -> stage.mesh().allAlive(List.of(1, 2, 3)));
        stage.step(
                "node4 and node5 join",
                "join",
                LATE,
                () -> {
                    LATE.forEach(node -> Enrolment.join(state(lab, node), invite(lab)));
                    lab.start(LATE);
                },
                () -> stage.mesh().allAlive(ALL));
        lab.startChats(ALL);
        stage.writeToPresent(1, 3);
    }

    static void leaveAndReturn(Stage stage) {
        String before = idOfThird(stage);
        stage.step(
                "node3 leaves",
                "leaves",
                THIRD,
                () -> stage.lab().leave(3),
                () -> stage.mesh().allSee(Actions.OTHERS, 3, "left"));
        stage.step(
                "node3 joins with a new invite",
                "joins",
                THIRD,
                () -> stage.lab().join(3),
                () -> stage.mesh().allAlive(ALL));
        stage.checkStayedAlive(Promise.LEAVING_IS_NO_FAILURE, ALL);
        boolean isAnother = !idOfThird(stage).equals(before);
        stage.found(Promise.RETURNS_AS_ANOTHER, "node3 has " + (isAnother ? "another id" : "its former id"), isAnother);
        stage.writeToPresent(1, 3);
    }

    private static String idOfThird(Stage stage) {
        return Objects.requireNonNull(stage.mesh().membersByName(1).get(LabState.nameOf(3)))
                .id();
    }

    private static Path state(Lab lab, int node) {
        return lab.folder().node(LabState.nameOf(node)).state();
    }

    private static String invite(Lab lab) {
        return Actions.run(lab, 1, "weft", "invite");
    }
}
