package dev.weft.chat.conversation;

/** A message was rejected; nothing was stored. */
public final class ChatRefusedException extends Exception {
    private static final long serialVersionUID = 1;

    private final Reason reason;

    /** Why a message is rejected. */
    public enum Reason {
        /** This node's feed is not yet known to be complete; retry in a moment. */
        STARTING,
        EMPTY,
        TOO_LONG,
        UNKNOWN_RECEIVER,
        /** A reply to a private message was addressed to another conversation. */
        MISDIRECTED,
        /** The receiver left, was revoked, or now has a different key. */
        RECEIVER_GONE,
        /** This machine has left or was revoked, so nobody would receive the message. */
        NO_MEMBER,
        QUEUE_FULL,
        /** The request conflicts with the existing state. */
        CONFLICT
    }

    public ChatRefusedException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
