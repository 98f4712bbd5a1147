package dev.weft.agent.finding;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * The one account of what is wrong on this machine. Each part of the agent sets and clears its own findings here, and
 * status, the page, the metrics and readiness read them. Safe for all threads.
 */
public final class Health {
    private final List<Part> parts = new CopyOnWriteArrayList<>();

    /** The findings of one part of the agent. */
    public static final class Part {
        private volatile List<Finding> findings = List.of();

        private Part() {}

        /** Replaces this part's findings, and returns those that are new. One without evidence counts as none. */
        public synchronized List<Finding> set(List<Finding> now) {
            List<Finding> before = findings;
            findings = now.stream()
                    .filter(finding -> !finding.evidence().isEmpty())
                    .toList();
            return findings.stream()
                    .filter(finding -> !before.contains(finding))
                    .toList();
        }

        public void clear() {
            set(List.of());
        }
    }

    public Part register() {
        Part part = new Part();
        parts.add(part);
        return part;
    }

    public List<Finding> findings() {
        return parts.stream().flatMap(part -> part.findings.stream()).toList();
    }

    /** What was observed of this kind; empty if nothing. */
    public String evidence(Code code) {
        return findings().stream()
                .filter(finding -> finding.code() == code)
                .map(Finding::evidence)
                .collect(Collectors.joining("; "));
    }
}
