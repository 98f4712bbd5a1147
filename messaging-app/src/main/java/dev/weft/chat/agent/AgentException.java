package dev.weft.chat.agent;

/** The agent is unreachable or refuses a request; the message gives the cause and the fix. */
public class AgentException extends Exception {
    private static final long serialVersionUID = 1L;

    AgentException(String message) {
        super(message);
    }

    AgentException(String message, Throwable cause) {
        super(message, cause);
    }
}
