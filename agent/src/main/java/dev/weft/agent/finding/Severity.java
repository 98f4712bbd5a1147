package dev.weft.agent.finding;

import java.util.Locale;

/** How much a finding matters, the worst first. */
public enum Severity {
    /** Security or this machine's identity is at stake. */
    ERROR,
    /** Something does not work. */
    WARNING,
    /** Worth knowing, but it may be as intended. */
    NOTE,
    /** Nothing is wrong now, but a precaution is missing. */
    ADVICE;

    /** The name in text, JSON and metrics. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
