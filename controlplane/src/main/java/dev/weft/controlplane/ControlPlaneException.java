package dev.weft.controlplane;

import org.jspecify.annotations.Nullable;

/** Thrown when a control plane cannot carry out a request. The message gives the cause and the remedy. */
public final class ControlPlaneException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private @Nullable String field;

    public ControlPlaneException(String message) {
        super(message);
    }

    public ControlPlaneException(String message, Throwable cause) {
        super(message, cause);
    }

    /** A refusal that a value in this field of the request would end. Each interface has its own name for that. */
    public static ControlPlaneException lacking(String field, String message) {
        ControlPlaneException refusal = new ControlPlaneException(message);
        refusal.field = field;
        return refusal;
    }

    /** Null unless it was made by {@link #lacking}. */
    public @Nullable String field() {
        return field;
    }
}
