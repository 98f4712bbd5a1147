package dev.weft.controlplane.rules;

/** Reports an invalid file of access rules: the line, the problem, and how to fix it. */
public final class RuleException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** The 1-based line number; 0 for an error in the file as a whole. */
    private final int line;

    RuleException(int line, String reason) {
        super(reason);
        this.line = line;
    }

    /**
     * Formats the error for the user.
     *
     * @param file the file name to show
     */
    public String in(String file) {
        return (line == 0 ? file : file + ", line " + line) + ": " + getMessage();
    }
}
