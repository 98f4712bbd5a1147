package dev.weft.lab.observe;

import java.util.List;
import java.util.Map;

/**
 * The results of all scenarios, as printed by {@code --json}.
 *
 * @param command the command that repeats the run
 * @param version the Weft version
 * @param machine describes the host
 * @param tookMillis the total duration
 * @param scenarios in the order they ran
 */
public record Observation(
        String command, String version, String machine, long tookMillis, List<ScenarioReport> scenarios) {
    /**
     * One scenario.
     *
     * @param title a heading
     * @param text describes the scenario in a sentence or two
     * @param steps each action, and the nodes' views after it
     * @param messages the chat messages sent during the scenario, and their outcomes
     * @param findings the documented guarantees, compared with the observed behaviour
     * @param log the relevant log lines of all nodes, sorted by time
     */
    public record ScenarioReport(
            String title,
            String text,
            List<StepReport> steps,
            List<MessageReport> messages,
            List<Finding> findings,
            List<LogLine> log) {}

    /**
     * One step.
     *
     * @param what describes the action
     * @param label a short description for the diagram
     * @param nodes the nodes acted on
     * @param tookMillis the time until all nodes showed the expected result
     * @param changes the status changes during the step
     * @param views each node's view of the others at the end; omits nodes whose agent was not running
     * @param restarted the nodes whose agent started during the step
     */
    public record StepReport(
            String what,
            String label,
            List<String> nodes,
            long tookMillis,
            List<Change> changes,
            Map<String, Map<String, String>> views,
            List<String> restarted) {}

    /** A change in the status that one node shows for another, timed from the start of the step. */
    public record Change(String observer, String subject, String status, long afterMillis) {}

    /**
     * One chat message.
     *
     * @param from its author
     * @param to {@code all} or one node
     * @param step the zero-based index of the step after which it was written
     * @param first its initial state, as seen by its author
     * @param last its final state
     */
    public record MessageReport(String from, String to, int step, String first, String last) {}

    /** One guarantee, quoted from the manual, and the observed behaviour. */
    public record Finding(String promise, String seen, boolean kept) {}

    /** One line of a node's log, timed from the start of the scenario. */
    public record LogLine(long afterMillis, String node, String text) {}

    /** Returns the findings that contradict a guarantee. */
    public List<Finding> differences() {
        return scenarios.stream()
                .flatMap(scenario -> scenario.findings().stream())
                .filter(finding -> !finding.kept())
                .toList();
    }
}
