package dev.weft.agent.finding;

import dev.weft.controlplane.ControlPlaneStatus;
import dev.weft.controlplane.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one account of what is wrong on this machine. Each part of the agent sets and clears its own findings here, or
 * registers a check. Status, the page, the metrics and readiness read them. Safe for all threads.
 */
public final class Health {
    /** Further findings with the same code are only counted. */
    public static final int MAX_PER_CODE = 20;

    private final List<Part> parts = new CopyOnWriteArrayList<>();
    private final List<Check> checks = new CopyOnWriteArrayList<>();
    private volatile BiFunction<Snapshot, List<Finding>, List<Finding>> tracing = (snapshot, found) -> found;

    /** Judges facts that change without an event, such as the age of a handshake, and so runs for each report. */
    public interface Check {
        List<Finding> run(Snapshot snapshot, ControlPlaneStatus status);
    }

    /** The findings of one part of the agent, which sets them from one thread at a time. */
    public static final class Part {
        private volatile List<Finding> findings = List.of();

        private Part() {}

        /** Replaces this part's findings, and returns those that are new. */
        public List<Finding> set(List<Finding> now) {
            List<Finding> before = findings;
            findings = now.stream().filter(Health::counts).toList();
            return findings.stream()
                    .filter(finding -> !before.contains(finding))
                    .toList();
        }

        public void clear() {
            set(List.of());
        }
    }

    /** A part that has nothing to report leaves the text empty. */
    private static boolean counts(Finding finding) {
        return !finding.observed().isEmpty();
    }

    public Part register() {
        Part part = new Part();
        parts.add(part);
        return part;
    }

    public void register(Check check) {
        checks.add(check);
    }

    /** Sets what sees the findings of all parts together, and traces them to their causes. */
    public void traceWith(BiFunction<Snapshot, List<Finding>, List<Finding>> causes) {
        tracing = causes;
    }

    /** Everything that is wrong: the most severe first, and otherwise in the order in which the codes came up. */
    public List<Finding> report(Snapshot snapshot, ControlPlaneStatus status) {
        List<Finding> found = Stream.concat(
                        findings().stream(), checks.stream().flatMap(check -> check.run(snapshot, status).stream()))
                .filter(Health::counts)
                .toList();
        Map<Code, List<Finding>> byCode = tracing.apply(snapshot, found).stream()
                .collect(Collectors.groupingBy(Finding::code, LinkedHashMap::new, Collectors.toList()));
        List<Finding> report = new ArrayList<>();
        byCode.forEach((code, all) -> {
            report.addAll(all.subList(0, Math.min(MAX_PER_CODE, all.size())));
            if (all.size() > MAX_PER_CODE) {
                report.add(code.found((all.size() - MAX_PER_CODE) + " more of this kind"));
            }
        });
        report.sort(Comparator.comparing(finding -> finding.code().severity()));
        return report;
    }

    /** What the parts have set. Runs no check, so a check may call it. */
    public List<Finding> findings() {
        return parts.stream().flatMap(part -> part.findings.stream()).toList();
    }

    /** What the parts have observed of this kind; empty if nothing. */
    public String evidence(Code code) {
        return findings().stream()
                .filter(finding -> finding.code() == code)
                .map(Finding::evidence)
                .collect(Collectors.joining("; "));
    }
}
