package dev.weft.agent.testing;

import java.util.List;

/** Rules for tests that close one machine and go on using the others. */
public final class OpenRules {
    private OpenRules() {}

    /** These lines, with {@code default allow} after them if they allow something or are blank, and name no default. */
    public static String of(String... lines) {
        String text = String.join("\n", lines);
        List<String> all = text.lines().toList();
        boolean needsWord = text.isBlank() || all.stream().anyMatch(line -> line.startsWith("allow "));
        return needsWord && all.stream().noneMatch(line -> line.startsWith("default "))
                ? (text.stripTrailing() + "\ndefault allow").stripLeading()
                : text;
    }
}
