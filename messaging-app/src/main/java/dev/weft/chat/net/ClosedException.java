package dev.weft.chat.net;

/** Signals that received data requires closing the connection. */
final class ClosedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final CloseReason closure;

    ClosedException(CloseReason closure) {
        super(closure.word());
        this.closure = closure;
    }

    CloseReason closure() {
        return closure;
    }
}
