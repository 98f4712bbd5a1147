package dev.weft.chat.agent;

/** The agent is unreachable or refuses a request; the message gives the cause and the fix. */
public class AgentException extends Exception {
    /** Stands for the problem until the first request has ended. */
    public static final String NOT_ASKED = "the agent has not been asked yet";

    private static final long serialVersionUID = 1L;

    AgentException(String message) {
        super(message);
    }

    AgentException(String message, Throwable cause) {
        super(message, cause);
    }
}
