package dev.weft.lab.process;

/** A lab operation failed; the message gives the cause and the remedy. */
public final class LabException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean wrongUsage;

    public LabException(String message) {
        this(message, false);
    }

    private LabException(String message, boolean wrongUsage) {
        super(message);
        this.wrongUsage = wrongUsage;
    }

    public LabException(String message, Throwable cause) {
        super(message, cause);
        wrongUsage = false;
    }

    /** For a request that would be invalid in any lab. */
    public static LabException wrongUsage(String message) {
        return new LabException(message, true);
    }

    public boolean isWrongUsage() {
        return wrongUsage;
    }
}
