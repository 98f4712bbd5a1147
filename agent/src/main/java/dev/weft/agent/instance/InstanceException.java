package dev.weft.agent.instance;

/** A network's folders or service are in the wrong state; the message says how to fix it. */
public final class InstanceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InstanceException(String message) {
        super(message);
    }

    public InstanceException(String message, Throwable cause) {
        super(message, cause);
    }
}
