package dev.weft.program.command;

/** A command that failed; the message names the cause, and the next step unless the remedy has it. */
public final class CliException extends RuntimeException implements Remedy.Known {
    private static final long serialVersionUID = 1L;

    private final transient Remedy remedy;

    public CliException(String message) {
        this(message, Remedy.PERSON);
    }

    public CliException(String message, Remedy remedy) {
        super(message);
        this.remedy = remedy;
    }

    public CliException(String message, Throwable cause) {
        super(message, cause);
        remedy = cause instanceof Remedy.Known known ? known.remedy() : Remedy.PERSON;
    }

    @Override
    public Remedy remedy() {
        return remedy;
    }
}
