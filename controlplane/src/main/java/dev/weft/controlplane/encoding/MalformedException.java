package dev.weft.controlplane.encoding;

/** Thrown when external bytes or text are malformed. The input has changed nothing. */
public final class MalformedException extends Exception {
    private static final long serialVersionUID = 1L;

    public MalformedException(String message) {
        super(message);
    }

    public MalformedException(String message, Throwable cause) {
        super(message, cause);
    }
}
