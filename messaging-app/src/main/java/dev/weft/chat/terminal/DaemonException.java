package dev.weft.chat.terminal;

/** A request to the daemon failed; the message explains why to the user. */
public final class DaemonException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;

    DaemonException(int status, String message) {
        super(message);
        this.status = status;
    }

    /** The HTTP status; 0 if the daemon did not respond. */
    public int status() {
        return status;
    }
}
