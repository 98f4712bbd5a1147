package dev.weft.chat.terminal.drawing;

/** The symbols to draw. */
final class Glyphs {
    static final String STORED = "✓";
    static final String PARTLY = "◔";
    static final String QUEUED = "◷";
    static final String SENT = "↑";
    static final String UNKNOWN = "?";
    static final String EXPIRED = "✕";
    static final String GAP = "⋯";
    static final String THERE = "●";
    static final String DOUBTFUL = "◐";
    static final String ABSENT = "✕";
    static final String GONE = "○";
    static final String RULE = "╌";
    static final String BAR = "╎";
    static final String ARROW = "→";
    static final String CUT = "…";
    static final String LINE_BREAK = "⏎";
    static final String PROMPT = "❯";

    private Glyphs() {}

    static String direct(String state) {
        return switch (state) {
            case "queued" -> QUEUED;
            case "sent" -> SENT;
            case "delivered" -> STORED;
            case "expired" -> EXPIRED;
            default -> UNKNOWN;
        };
    }
}
