package dev.weft.chat;

/** The chat cannot carry out a request; the message gives the cause and the fix. */
public class ChatException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ChatException(String message) {
        super(message);
    }

    public ChatException(String message, Throwable cause) {
        super(message, cause);
    }
}
