package dev.weft.agent.http.view;

import dev.weft.controlplane.Snapshot;
import java.util.ArrayList;
import java.util.List;

/** Problems that keep an agent from working, grouped by what a supervisor can do about them. */
public final class Readiness {
    private Readiness() {}

    /** Problems that restarting the agent might fix. */
    public static List<String> failures(AgentNode agent) {
        List<String> reasons = new ArrayList<>();
        String note = agent.controlPlane().status().note();
        // Once a node has joined, a note always means a failure.
        if (!isJoining(agent) && !note.isEmpty()) {
            reasons.add(note);
        }
        reasons.addAll(agent.failures());
        return reasons;
    }

    /** The reasons why the mesh does not carry packets yet, or does not carry them correctly. */
    public static List<String> unreadiness(AgentNode agent) {
        List<String> reasons = new ArrayList<>(failures(agent));
        Snapshot.Standing standing = agent.snapshot().standing();
        String note = agent.controlPlane().status().note();
        if (isJoining(agent)) {
            reasons.add(note.isEmpty() ? "joining: no member has answered yet" : note);
        } else if (standing != Snapshot.Standing.MEMBER) {
            reasons.add("this machine is no longer a member (" + standing.word() + ")");
        }
        if (!agent.interfaceProblem().isEmpty()) {
            reasons.add("interface " + agent.interfaceName() + ": " + agent.interfaceProblem());
        }
        return reasons;
    }

    private static boolean isJoining(AgentNode agent) {
        return agent.snapshot().standing() == Snapshot.Standing.JOINING;
    }
}
