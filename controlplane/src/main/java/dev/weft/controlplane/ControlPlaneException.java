package dev.weft.controlplane;

/** Thrown when a control plane cannot carry out a request. The message gives the cause and the remedy. */
public final class ControlPlaneException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ControlPlaneException(String message) {
        super(message);
    }

    public ControlPlaneException(String message, Throwable cause) {
        super(message, cause);
    }
}
