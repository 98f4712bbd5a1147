package dev.weft.controlplane.feed;

/** A store cannot be written, though nothing shows that it is damaged. */
final class UnwritableException extends StoreException {
    private static final long serialVersionUID = 1L;

    UnwritableException(String message, Throwable cause) {
        super(message, cause);
    }
}
