package dev.weft.agent.report;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes whatever has the form of a secret. A report asks for none, but an error may quote what a user has pasted into
 * the wrong place.
 */
public final class Secrets {
    private static final String PROQUINT = "(?:[bdfghjklmnprstvz][aiou]){2}[bdfghjklmnprstvz]";

    /** A public key looks like a private one, so both go. */
    private static final Pattern KEY = Pattern.compile("(?<![A-Za-z0-9+/])[A-Za-z0-9+/]{43,}+=+");

    /** The first group of each stays. */
    private static final List<Pattern> FORMS = Stream.of(
                    // What the user's own program has printed.
                    "(hook\\.failed.*?exit code \\d+: ).*",
                    "()-----BEGIN (?s:.*?)(?:-----END [A-Z ]+-----|(?=\\n\\n)|\\z)",
                    "()weft\\d-[\\w-]{16,}",
                    "()" + PROQUINT + "(?:[^a-z]{1,6}" + PROQUINT + "){2,8}",
                    "(://)[^\\s/]+(?=@)",
                    "(^|[\\s='\"])[\\w.%-]+:[^\\s/\"]+(?=@)",
                    "((?:https?|wss?)://[^\\s/?#\"']++[/?#])[^\\s\"']+",
                    "((?:password|passwd|secret|token)(?: ?= ?|\": ?))(?:\"[^\"\\n]*\"|\\S+)",
                    "((?:authorization|cookie): |bearer ).*",
                    "()(?:[\\w-]{40,}|[0-9a-f]{32,})",
                    "()(?-i:(?<![A-Za-z0-9+/])(?=(?:[a-z0-9+/]*+[A-Z]){6})[A-Za-z0-9+/]{40,})")
            .map(form -> Pattern.compile(form, Pattern.CASE_INSENSITIVE | Pattern.MULTILINE))
            .toList();

    private Secrets() {}

    /** Returns the text without them. */
    public static String remove(String text) {
        Labels labels = new Labels();
        String rest = Labels.replace(KEY, text, key -> labels.of("key", key));
        for (Pattern form : FORMS) {
            rest = form.matcher(rest).replaceAll("$1<hidden>");
        }
        return rest;
    }
}
