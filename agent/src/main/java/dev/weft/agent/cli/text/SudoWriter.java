package dev.weft.agent.cli.text;

import java.io.PrintWriter;
import java.util.regex.Pattern;

/**
 * Puts sudo before the commands that sentences mention. Most of those sentences come from the agent, which cannot know
 * who reads them.
 */
public final class SudoWriter extends PrintWriter {
    /** A comment belongs to a file of rules, which is shown as it is. A browser must not run as root. */
    private static final Pattern COMMENT_OR_COMMAND =
            Pattern.compile("((?<!\\S)# .*)|(?<=['`(]|[:;] |with )weft (?=[a-z-])(?![^'\\n]*page --open)");

    public SudoWriter(PrintWriter terminal) {
        super(terminal, true);
    }

    static String withSudo(String text) {
        return COMMENT_OR_COMMAND.matcher(text).replaceAll(found -> found.group(1) == null ? "sudo $0" : "$0");
    }

    @Override
    public void write(String text) {
        super.write(withSudo(text));
    }
}
