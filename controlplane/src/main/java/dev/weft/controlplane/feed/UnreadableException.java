package dev.weft.controlplane.feed;

/** A store could not be read at all, so nothing is known about its content. */
public final class UnreadableException extends StoreException {
    private static final long serialVersionUID = 1L;

    UnreadableException(String message, Throwable cause) {
        super(message, cause);
    }
}
