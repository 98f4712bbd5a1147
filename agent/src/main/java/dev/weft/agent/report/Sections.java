package dev.weft.agent.report;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** The text of a report. A section that cannot be had says why, and costs no other. */
public final class Sections {
    /** A longer section loses its middle. */
    static final int MAX_LINES = 1_000;

    static final int MAX_LINE_CHARACTERS = 2_000;

    private final StringBuilder text = new StringBuilder();
    private final Function<Exception, String> wording;

    /** @param wording says what has failed */
    public Sections(Function<Exception, String> wording) {
        this.wording = wording;
    }

    /** Adds a section, and returns its whole content. */
    public String add(String title, Callable<String> source) {
        String content;
        try {
            content = source.call();
        } catch (Exception e) {
            content = "not available: " + wording.apply(e);
        }
        List<String> lines = new ArrayList<>(content.stripTrailing().lines().toList());
        int surplus = lines.size() - MAX_LINES;
        if (surplus > 0) {
            lines.subList(MAX_LINES / 2, MAX_LINES / 2 + surplus).clear();
            lines.add(MAX_LINES / 2, "… " + surplus + " lines are left out");
        }
        text.append("\n== ").append(title).append('\n');
        // The letter of a log's escape would join the next word, and hide a name from whoever looks for it.
        lines.forEach(line -> text.append(shortened(line).replaceAll("\\\\[nrt]|[\\p{Cc}&&[^\\t]]", " "))
                .append('\n'));
        return content;
    }

    /** Between words, since half of a secret no longer has its form. */
    private static String shortened(String line) {
        return line.length() <= MAX_LINE_CHARACTERS
                ? line
                : line.substring(0, line.lastIndexOf(' ', MAX_LINE_CHARACTERS) + 1) + "…";
    }

    public String text() {
        return text.toString();
    }
}
