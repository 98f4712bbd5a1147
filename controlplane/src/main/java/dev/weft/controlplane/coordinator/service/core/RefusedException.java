package dev.weft.controlplane.coordinator.service.core;

import dev.weft.controlplane.coordinator.protocol.Reason;

/** Thrown when a request is refused. The request has changed nothing. */
public final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final long number;

    /**
     * Creates a refusal with a message for the user.
     *
     * @param number an additional number for the response; see
     *     {@link dev.weft.controlplane.coordinator.protocol.Bodies.Problem}
     */
    RefusedException(Reason reason, String message, long number) {
        super(message);
        this.reason = reason;
        this.number = number;
    }

    public RefusedException(Reason reason, String message) {
        this(reason, message, 0);
    }

    public Reason reason() {
        return reason;
    }

    public long number() {
        return number;
    }
}
