package dev.weft.agent.http.connection;

/** The agent's socket cannot be created or used; the message gives the cause and the remedy. */
public class SocketException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public SocketException(String message) {
        super(message);
    }

    public SocketException(String message, Throwable cause) {
        super(message, cause);
    }
}
