package dev.weft.chat.text;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Simplifies the agent's reason for a membership change by removing ledger details. Chat users who want more can open
 * the event, which says where to look.
 */
public final class PlainReason {
    private static final List<Pattern> BOOKKEEPING = List.of(
            // "its entries count up to number 7", "contradicts entry 3": in parentheses, or after a comma or semicolon.
            Pattern.compile(" ?\\([^()]*\\b(entry|entries|incarnation|feed)\\b[^()]*\\)"),
            Pattern.compile("(alive again|announced itself) as incarnation \\d+"),
            Pattern.compile("^it (came back online|answered, which cleared the suspicion|announced itself(?= \\(|$))"),
            Pattern.compile(", (based|resting) on .*"),
            Pattern.compile("[,;] [^,;]*\\b(entry|entries|incarnation|feed)\\b[^,;]*"),
            // Text that only repeats the event.
            Pattern.compile("^it (joined, |is back: |answered: )"));

    private PlainReason() {}

    public static String of(String reason) {
        String plain = reason;
        for (Pattern pattern : BOOKKEEPING) {
            plain = pattern.matcher(plain).replaceAll("");
        }
        return plain.strip().replaceFirst("^\\((.*)\\)$", "$1");
    }
}
