package dev.weft.agent.config;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The source text of one setting, up to the next one. A file that is not valid TOML is split into statements so that
 * all its errors can be reported at once.
 *
 * @param line the first line's number
 * @param key empty for a table heading and for text before the first setting
 * @param value without a trailing comment; empty if there is no value
 * @param text the full source text
 */
record Statement(int line, String key, String value, String text) {
    /** Also matches a colon, a common mistake of YAML users. */
    private static final Pattern SETTING =
            Pattern.compile("[ \\t]*([\"']?)([A-Za-z0-9_-]+)\\1[ \\t]*[=:][ \\t]*(.*)", Pattern.DOTALL);

    private static final Pattern HEADING = Pattern.compile("[ \\t]*\\[\\[?([A-Za-z0-9_. -]+)\\]\\]?[ \\t]*(#.*)?");
    private static final Pattern COMMENT = Pattern.compile("(?m)(^|[ \\t])[ \\t]*#.*$");

    static List<Statement> all(String text) {
        List<Statement> all = new ArrayList<>();
        StringBuilder lines = new StringBuilder();
        int first = 1;
        int number = 0;
        for (String line : text.split("\n", -1)) {
            number++;
            if (begins(line) && !lines.isEmpty()) {
                all.add(of(first, lines.toString()));
                lines.setLength(0);
            }
            if (lines.isEmpty()) {
                first = number;
            }
            lines.append(line).append('\n');
        }
        all.add(of(first, lines.toString()));
        return all;
    }

    private static boolean begins(String line) {
        return SETTING.matcher(line).matches() || HEADING.matcher(line).matches();
    }

    private static Statement of(int line, String text) {
        Matcher setting = SETTING.matcher(text);
        return setting.matches()
                ? new Statement(line, setting.group(2), withoutComments(setting.group(3)), text)
                : new Statement(line, "", "", text);
    }

    private static String withoutComments(String text) {
        return COMMENT.matcher(text).replaceAll("").strip();
    }

    /** Whether this is a table heading; the settings below it belong to that table. */
    boolean isHeading() {
        return key.isEmpty() && HEADING.matcher(text.split("\n", 2)[0]).matches();
    }

    /** Whether this statement defines the setting, as a key or as a table heading. */
    boolean says(String wanted) {
        if (key.equals(wanted)) {
            return true;
        }
        Matcher heading = HEADING.matcher(text.split("\n", 2)[0]);
        return heading.matches() && heading.group(1).split("\\.", 2)[0].strip().equals(wanted);
    }
}
