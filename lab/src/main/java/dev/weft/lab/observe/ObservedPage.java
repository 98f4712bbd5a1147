package dev.weft.lab.observe;

import dev.weft.lab.observe.Observation.Finding;
import dev.weft.lab.observe.Observation.LogLine;
import dev.weft.lab.observe.Observation.MessageReport;
import dev.weft.lab.observe.Observation.ScenarioReport;
import dev.weft.lab.observe.Observation.StepReport;
import java.util.List;
import java.util.regex.Pattern;

/** Renders an observation as {@code docs/6-understand/observed.md}, with text, tables and diagrams. */
public final class ObservedPage {
    private static final Pattern LOG = Pattern.compile("<details>.*?</details>\n", Pattern.DOTALL);
    private static final Pattern ORIGIN = Pattern.compile("^`.*` wrote this page .*\n(.+\n)*", Pattern.MULTILINE);
    private static final Pattern TIME = Pattern.compile("[0-9]+\\.[0-9]+ s");

    private final Observation observation;
    private final List<String> nodes;
    /** Findings that are the same in every scenario, and so are listed only once. */
    private final List<Finding> common;

    private final StringBuilder page = new StringBuilder();

    private ObservedPage(Observation observation, List<String> nodes) {
        this.observation = observation;
        this.nodes = nodes;
        this.common = common(observation.scenarios());
    }

    private static List<Finding> common(List<ScenarioReport> scenarios) {
        return scenarios.size() < 2
                ? List.of()
                : scenarios.get(0).findings().stream()
                        .filter(finding -> finding.kept()
                                && scenarios.stream()
                                        .allMatch(
                                                scenario -> scenario.findings().contains(finding)))
                        .toList();
    }

    /** The whole page. */
    public static String of(Observation observation) {
        List<String> nodes = observation.scenarios().stream()
                .flatMap(scenario -> scenario.steps().stream())
                .flatMap(step -> step.views().keySet().stream())
                .distinct()
                .sorted()
                .toList();
        ObservedPage written = new ObservedPage(observation, nodes);
        written.head();
        observation.scenarios().forEach(written::add);
        return written.page.toString();
    }

    /** Returns the part of the page that is the same in every successful run, without timings and logs. */
    public static String story(String page) {
        String without = LOG.matcher(page).replaceAll("");
        return TIME.matcher(ORIGIN.matcher(without).replaceAll("")).replaceAll("… s");
    }

    private void head() {
        List<Finding> differences = observation.differences();
        long judged = observation.scenarios().stream()
                .mapToLong(scenario -> scenario.findings().size())
                .sum();
        page.append("""
                # Observed behaviour

                Five nodes with real agents, WireGuard and chats go through failures. This page compares their logs with the
                [guarantees](../1-decide/guarantees.md).

                `%s` wrote this page with Weft %s, in %d s.
                All nodes shared one machine (%s).

                """.formatted(
                observation.command(), observation.version(), observation.tookMillis() / 1_000, observation.machine()));
        page.append(
                differences.isEmpty()
                        ? "All %d comparisons agree.".formatted(judged)
                        : "**%d of %d comparisons differ**; the tables mark them."
                                .formatted(differences.size(), judged));
        page.append("""
                 Times count from the beginning of a step. Where a promise names a time, up to %s that time
                passes, as the nodes share their processors.
                """.formatted(Promise.TOLERANCE == 2 ? "twice" : Promise.TOLERANCE + " times"));
        if (!common.isEmpty()) {
            page.append("\n## In each of the failures\n");
            findings(common);
        }
    }

    private void add(ScenarioReport scenario) {
        page.append("\n## %s\n\n%s\n\n".formatted(scenario.title(), scenario.text()));
        page.append("```mermaid\n%s\n```\n\n".formatted(SequenceDiagram.of(scenario, nodes)));
        row("step", nodes);
        row("---", nodes.stream().map(node -> "---").toList());
        for (int i = 0; i < scenario.steps().size(); i++) {
            StepReport step = scenario.steps().get(i);
            row(
                    "%d. %s".formatted(i + 1, step.what()),
                    nodes.stream().map(node -> ViewText.of(step, node)).toList());
        }
        messages(scenario.messages());
        findings(scenario.findings().stream()
                .filter(finding -> !common.contains(finding))
                .toList());
        log(scenario.log());
    }

    private void findings(List<Finding> findings) {
        if (findings.isEmpty()) {
            return;
        }
        page.append("\n| promised | seen |\n| --- | --- |\n");
        for (Finding finding : findings) {
            row(
                    "\"" + finding.promise() + "\"",
                    List.of((finding.kept() ? "" : "**differs:** ") + cell(finding.seen())));
        }
    }

    private void messages(List<MessageReport> messages) {
        if (messages.isEmpty()) {
            return;
        }
        page.append("\nMessages:\n\n");
        for (MessageReport message : messages) {
            String states = message.last().startsWith(message.first())
                    ? message.last()
                    : message.first() + ", then " + message.last();
            page.append(
                    "- %s to %s, step %d: %s\n".formatted(message.from(), message.to(), message.step() + 1, states));
        }
    }

    private void log(List<LogLine> lines) {
        page.append("\n<details>\n<summary>Merged logs</summary>\n\n```text\n");
        page.append(Timeline.of(lines));
        page.append("```\n\n</details>\n");
    }

    private void row(String first, List<String> others) {
        page.append("| ")
                .append(first)
                .append(" | ")
                .append(String.join(" | ", others))
                .append(" |\n");
    }

    /** A failure message may span several lines. */
    private static String cell(String text) {
        return text.replace("|", "\\|").replaceAll("\\s*\n\\s*", " ");
    }
}
