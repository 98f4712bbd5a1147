package dev.weft.agent.cli.text;

import dev.weft.agent.os.TerminalSize;
import dev.weft.program.command.Terminal;
import java.io.PrintWriter;
import java.util.Map;

/**
 * Where a page is printed.
 *
 * @param out receives the page
 * @param colour whether colours are supported
 * @param width in characters; {@link #UNBOUNDED} if not a terminal, so output to programs and files is never truncated
 * @param height in lines, likewise
 */
public record Screen(PrintWriter out, boolean colour, int width, int height) {
    public static final int UNBOUNDED = Integer.MAX_VALUE;
    /** Nothing useful fits in a narrower screen. */
    public static final int MIN_WIDTH = 20;

    static final int MIN_HEIGHT = 5;

    /** The screen for standard output; the launcher passes the terminal size in the environment. */
    public static Screen of(PrintWriter out, boolean noColour, Map<String, String> environment) {
        boolean colour = Terminal.wantsColour(noColour, environment);
        boolean terminal = Terminal.is(Terminal.OUTPUT);
        return new Screen(
                out,
                colour,
                terminal ? size(environment.get("COLUMNS"), MIN_WIDTH) : UNBOUNDED,
                terminal ? size(environment.get("LINES"), MIN_HEIGHT) : UNBOUNDED);
    }

    public static int size(@org.jspecify.annotations.Nullable String text, int minimum) {
        try {
            return text == null ? UNBOUNDED : Math.max(minimum, Integer.parseInt(text));
        } catch (NumberFormatException e) {
            return UNBOUNDED;
        }
    }

    /** This screen with the terminal's current size; unchanged if it is not a terminal. */
    public Screen withCurrentSize() {
        return height == UNBOUNDED
                ? this
                : TerminalSize.now()
                        .map(size -> new Screen(
                                out, colour, Math.max(MIN_WIDTH, size.columns()), Math.max(MIN_HEIGHT, size.lines())))
                        .orElse(this);
    }

    /** This screen without a limit to its width. */
    public Screen wide() {
        return new Screen(out, colour, UNBOUNDED, height);
    }

    /** This screen with its output redirected to another writer. */
    public Screen into(PrintWriter other) {
        return new Screen(other, colour, width, height);
    }
}
