package dev.weft.agent.daemon;

/** The daemon cannot start or continue; the message gives the cause and the remedy. */
public final class AgentException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean permanent;

    public AgentException(String message) {
        this(message, false);
    }

    public AgentException(String message, Throwable cause) {
        super(message, cause);
        permanent = false;
    }

    private AgentException(String message, boolean permanent) {
        super(message);
        this.permanent = permanent;
    }

    /** A failure that needs user action; retrying will not help. */
    static AgentException permanent(String message) {
        return new AgentException(message, true);
    }

    public boolean isPermanent() {
        return permanent;
    }
}
