package dev.weft.controlplane.rules;

/** Reports a name that stands for nothing of the wanted kind, or for several things. */
public final class NameException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final boolean ambiguous;

    public NameException(String message, boolean ambiguous) {
        super(message);
        this.ambiguous = ambiguous;
    }

    /** Whether several members have the name. */
    public boolean isAmbiguous() {
        return ambiguous;
    }
}
