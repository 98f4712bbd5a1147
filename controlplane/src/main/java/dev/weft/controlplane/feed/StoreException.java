package dev.weft.controlplane.feed;

/** Thrown when a store cannot be read or written. The message names the file and the remedy. */
public class StoreException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StoreException(String message) {
        super(message);
    }

    public StoreException(String message, Throwable cause) {
        super(message, cause);
    }
}
