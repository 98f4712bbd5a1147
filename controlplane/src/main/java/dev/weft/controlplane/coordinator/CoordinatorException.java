package dev.weft.controlplane.coordinator;

/** Thrown when a coordinator cannot be used. The message gives the user the cause and the remedy. */
public final class CoordinatorException extends Exception {
    private static final long serialVersionUID = 1L;

    public CoordinatorException(String message) {
        super(message);
    }

    public CoordinatorException(String message, Throwable cause) {
        super(message, cause);
    }
}
