package dev.weft.lab.observe;

import java.util.List;
import java.util.function.Consumer;

/**
 * A scenario for a network of five machines, each running a chat.
 *
 * @param title a heading
 * @param text describes the scenario in a sentence or two
 * @param play runs the scenario; must leave all nodes up and seeing each other
 */
record Scenario(String title, String text, Consumer<Stage> play) {
    /** Builds the network, so it comes first. */
    static final Scenario JOIN = new Scenario(
            "A machine joins",
            "node1 has founded a network, and node2 is in it. While node1 is down, node3 joins with an invite of node1.",
            Joining::play);

    static final List<Scenario> FAILURES = List.of(
            new Scenario(
                    "An agent is killed",
                    "The agent and the chat of node3 get SIGKILL. Pings to and from node3 go on through the tunnels.",
                    Crashes::kill),
            new Scenario(
                    "An agent is restarted",
                    "The agent of node3 is stopped, as for an upgrade, and started again. Its chat runs on. Programs see it as `dead`"
                            + " with the reason `stopped`, and people as [stopped](membership.md#planned-stops).",
                    Crashes::restart),
            new Scenario(
                    "The network splits and heals",
                    "For a while, nothing gets through between node1 and node2 on one side and the other three.",
                    Partitions::partition),
            new Scenario(
                    "A machine loses its link",
                    "node3 loses four members at once, which it records as an [outage](membership.md#outages). The others"
                            + " read that after the heal, and know better.",
                    Partitions::lostLink),
            new Scenario(
                    "A machine comes back with an old disk",
                    "A backup of node3 is made. The machine goes on, fails, and is restored from the backup. What was"
                            + " written to it alone in between is gone with its disk; nobody promises otherwise.",
                    Crashes::oldDisk),
            new Scenario(
                    "An agent is killed during a partition",
                    "node2 is killed while the network is split, and starts again when it is whole.",
                    Partitions::killDuringPartition),
            new Scenario(
                    "An agent is killed while it recovers",
                    "node3 was down and has much to catch up with. It is killed again as soon as its chat is connected.",
                    Crashes::killDuringRecovery));

    /** Leaves a former member in every list, so it comes last in its lab. */
    static final Scenario LEAVE = new Scenario(
            "A machine leaves and joins again",
            "node3 [leaves](membership.md#leaving) on purpose, and then joins with new keys. Its chat runs on.",
            Joining::leaveAndReturn);

    static final List<Scenario> UNDER_A_COORDINATOR = List.of(
            new Scenario(
                    "An agent is killed under the coordinator",
                    "From here on, a coordinator on a sixth machine leads. The agent and the chat of node3 get SIGKILL.",
                    CoordinatorFailures::kill),
            new Scenario(
                    "A member loses its route to the coordinator",
                    "node3 still reaches the other members. It keeps the view that it had.",
                    CoordinatorFailures::lostRoute),
            new Scenario(
                    "The coordinator is lost and comes back",
                    "The coordinator gets SIGKILL, and starts again from its disk.",
                    CoordinatorFailures::lostCoordinator));
}
