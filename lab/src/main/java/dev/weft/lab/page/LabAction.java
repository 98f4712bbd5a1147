package dev.weft.lab.page;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.weft.lab.Lab;
import dev.weft.lab.network.Faults;
import dev.weft.lab.network.LabState;
import dev.weft.lab.network.Uplink;
import dev.weft.program.http.Problem;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An action requested on a lab.
 *
 * @param kind the type of action
 * @param nodes the numbers of the target nodes; none for {@link Kind#HEAL}
 * @param amount milliseconds for {@link Kind#DELAY}, percent for {@link Kind#LOSS}; otherwise null
 * @param uplink for {@link Kind#NAT}; otherwise null
 */
record LabAction(
        Kind kind,
        @Nullable List<Integer> nodes,
        @Nullable Integer amount,
        @Nullable Uplink uplink) {
    enum Kind {
        /** Partitions these nodes from all others. */
        @JsonProperty("cut")
        CUT,
        /** Clears all network faults. */
        @JsonProperty("heal")
        HEAL,
        /** Kills the nodes' agents. */
        @JsonProperty("kill")
        KILL,
        /** Ends the nodes' agents cleanly, so that they give notice. */
        @JsonProperty("stop")
        STOP,
        @JsonProperty("start")
        START,
        @JsonProperty("leave")
        LEAVE,
        /** Makes new members of nodes that have left. */
        @JsonProperty("join")
        JOIN,
        /** Delays the nodes' incoming packets. */
        @JsonProperty("delay")
        DELAY,
        /** Drops some of the nodes' packets in both directions. */
        @JsonProperty("loss")
        LOSS,
        /** Connects the nodes to the bridge in another way. */
        @JsonProperty("nat")
        NAT
    }

    /** Performs the action and blocks until it is done. */
    void applyTo(Lab lab) {
        switch (required(kind, "kind")) {
            case CUT -> {
                List<Integer> some = some(lab);
                if (some.size() == lab.state().hosts().size()) {
                    throw new Problem(
                            400, "choose some of the nodes: with all of them there is nobody to be cut off from");
                }
                lab.changeFaults(faults -> faults.withCutOff(some));
            }
            case HEAL -> lab.changeFaults(faults -> Faults.NONE);
            case KILL, STOP -> lab.end(running(lab), kind == Kind.KILL);
            case START ->
                lab.start(those(
                        lab,
                        node -> !lab.agents().runs(node) && !node.left(),
                        "their agents are already running, or they have left"));
            case LEAVE -> running(lab).forEach(lab::leave);
            case JOIN ->
                those(lab, LabState.Node::left, "only a node that has left can join")
                        .forEach(lab::join);
            case NAT -> {
                Uplink wanted = required(uplink, "uplink");
                some(lab).forEach(node -> lab.connect(node, wanted));
            }
            case DELAY -> {
                int millis = within(Faults.MAX_DELAY_MILLIS);
                List<Integer> some = some(lab);
                lab.changeFaults(faults -> faults.withDelay(some, millis));
            }
            case LOSS -> {
                int percent = within(100);
                List<Integer> some = some(lab);
                lab.changeFaults(faults -> {
                    Faults changed = faults;
                    for (int node : some) {
                        changed = changed.withLoss(node, percent);
                    }
                    return changed;
                });
            }
        }
    }

    private List<Integer> some(Lab lab) {
        LabState state = lab.state();
        List<Integer> some = required(nodes, "nodes").stream().distinct().toList();
        if (some.isEmpty()) {
            throw Problem.ofField("nodes", "choose at least one node");
        }
        for (int number : some) {
            if (state.find(number).isEmpty()) {
                throw Problem.ofField("nodes", "there is no node " + number);
            }
        }
        return some;
    }

    private List<Integer> running(Lab lab) {
        return those(lab, lab.agents()::runs, "their agents are not running");
    }

    /** The target nodes that the action fits. The others need no change. */
    private List<Integer> those(Lab lab, Predicate<LabState.Node> fits, String ifNone) {
        List<Integer> found =
                some(lab).stream().filter(number -> fits.test(lab.node(number))).toList();
        if (found.isEmpty()) {
            throw new Problem(409, ifNone);
        }
        return found;
    }

    private int within(int maximum) {
        int value = required(amount, "amount");
        if (value < 0 || value > maximum) {
            throw Problem.ofField("amount", "0 to " + maximum);
        }
        return value;
    }

    private static <T> T required(@Nullable T value, String field) {
        if (value == null) {
            throw Problem.ofField(field, "'" + field + "' is missing");
        }
        return value;
    }
}
