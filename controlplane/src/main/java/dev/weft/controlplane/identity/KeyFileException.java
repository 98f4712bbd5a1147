package dev.weft.controlplane.identity;

/** Thrown when a key file is missing, damaged, or readable by others. The message names the file and the remedy. */
public final class KeyFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public KeyFileException(String message) {
        super(message);
    }

    public KeyFileException(String message, Throwable cause) {
        super(message, cause);
    }
}
