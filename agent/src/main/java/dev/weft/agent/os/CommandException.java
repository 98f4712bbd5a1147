package dev.weft.agent.os;

import java.util.List;

/** A program failed or timed out. Holds its error messages but no other output, which may contain a key. */
public final class CommandException extends MachineException {
    /** A command may name hundreds of peers. */
    private static final int MAX_COMMAND_SHOWN = 300;

    static final String NOT_STARTED = "could not be started";

    private final String errorOutput;
    private final boolean isNotStarted;

    public CommandException(List<String> command, String outcome, String errorOutput) {
        super("'" + shorten(String.join(" ", command)) + "' " + outcome
                + (errorOutput.isEmpty() ? "" : ": " + errorOutput));
        this.errorOutput = errorOutput;
        this.isNotStarted = outcome.equals(NOT_STARTED);
    }

    private static String shorten(String text) {
        return text.length() <= MAX_COMMAND_SHOWN ? text : text.substring(0, MAX_COMMAND_SHOWN) + "…";
    }

    /** Whether the program never ran. */
    public boolean isNotStarted() {
        return isNotStarted;
    }

    /** The program's stderr, without surrounding whitespace. */
    public String errorOutput() {
        return errorOutput;
    }
}
