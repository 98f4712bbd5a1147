package dev.weft.agent.daemon;

import dev.weft.program.command.Remedy;

/** The daemon cannot start or continue; the message gives the cause and the remedy. */
public final class AgentException extends RuntimeException implements Remedy.Known {
    private static final long serialVersionUID = 1L;

    private final transient Remedy remedy;

    public AgentException(String message) {
        this(message, Remedy.PERSON);
    }

    public AgentException(String message, Throwable cause) {
        super(message, cause);
        remedy = Remedy.PERSON;
    }

    /** A failure that lasts until the user has run these commands. */
    AgentException(String message, Remedy remedy) {
        super(message);
        this.remedy = remedy;
    }

    public boolean isPermanent() {
        return !remedy.equals(Remedy.PERSON);
    }

    @Override
    public Remedy remedy() {
        return remedy;
    }
}
